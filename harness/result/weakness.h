// The part of a warning about a platform that can explain a failure: which one, by which evidence, and how to cure it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/document/shape.h"

namespace chamber {

struct Weakness {
  // A run must show this before the weakness is named as its cause.
  enum class Evidence : std::uint8_t {
    kLossInFailover,  // acknowledged writes were lost, and another node took over
    kStaleEndpoint,   // after the takeover, a share of the new connections failed while the old leader was away
    kLongShutdown,    // a server took `timer_s` to shut down
    kSealed,          // too many nodes stayed sealed
  };

  std::vector<std::string> failures = {};  // of `chamber assess`, as patterns: "vault-*"
  Evidence evidence = Evidence::kLossInFailover;
  std::string cause = {};  // it follows "because": "the dead leader stays in `vault-active`"
  double timer_s = 0;

  // The cure, in the object that the warning is about. Both are empty if there is no value that chamber can try.
  std::string field = {};  // "spec.smartShutdownTimeout"
  std::string value = {};  // as YAML in one line: "0"

  // The same in the team's files. It is known only for sources that chamber has rendered.
  struct Edit {
    std::string key = {};      // the chart's value, or else the field: "server.service.publishNotReadyAddresses"
    std::string place = {};    // "values.yaml:7:5", or without a line if the key is not there
    std::string advice = {};   // a sentence that names both
    bool is_patch = false;     // no chart has a value for it
    std::string snippet = {};  // the values or the patch, as YAML; empty if there is nothing to try
    std::string set = {};      // the same for --set
    // The object that has the field.
    std::string api_version = {};
    std::string kind = {};
    std::string name_space = {};
    std::string name = {};
  };
  Edit edit = {};
};

[[nodiscard]] const document::Shape<Weakness>& weakness_shape();

}  // namespace chamber
