// Targets that name nodes by what has happened in the run. Like all targets, they begin with their component.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "harness/document/scalars.h"

namespace chamber::language {

struct RelativeTarget {
  enum class Kind : std::uint8_t {
    kEventNode,   // vault.event_node
    kEventPeers,  // vault.event_peers, vault.event_peers.one
    kHitBy,       // vault.hit_by.NAME, vault.hit_by.NAME.one
  };

  Kind kind;
  std::string component;
  std::string fault = {};  // the NAME
};

// What follows the component, for the JSON Schema.
inline constexpr std::string_view kRelativeTargetPattern = R"(\.(event_node|event_peers|hit_by\.[\w -]+)(\.one)?)";

// The name of a fault or a step. It has no punctuation, because it may stand in a target and in a list of targets.
[[nodiscard]] document::Shape<std::string> fault_name_shape();

// Nothing for any other text.
[[nodiscard]] std::optional<RelativeTarget> relative_target(std::string_view target);

}  // namespace chamber::language
