// What a scenario asks of a component that can't be done to just any node: stepping down, rekeying, rotating. Its
// definition makes of it a Fault, so that an action has a start, an end, a proof and a place in the history like any
// harm.
#pragma once

#include <cstdint>
#include <map>
#include <stop_token>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "harness/base/clock.h"
#include "harness/base/result.h"

namespace chamber {

// A percentage comes as its share (0 to 1), a size in bytes, a rate per second.
using ActionValue = std::variant<bool, std::int64_t, double, Duration, std::string>;

struct ActionRequest {
  std::string name;                                             // "vault.rekey"
  std::vector<std::string> targets = {};                        // nodes; none where the action takes no target
  std::map<std::string, ActionValue, std::less<>> values = {};  // parameters, with their defaults
  Duration length{};                                            // of a lasting one
  std::uint64_t seed = 0;                                       // of whatever it draws
  std::stop_token stop = {};                                    // ends its waits
  std::vector<std::string> others = {};                         // the nodes of a network fault's `to`
  Duration time_to_live{};  // a fault ends by itself after this, whatever becomes of chamber

  // kHarness when it isn't there or is of another type: then the vocabulary and the component disagree.
  template <typename T>
  [[nodiscard]] Result<T> get(std::string_view parameter) const {
    const auto found = values.find(parameter);
    if (found == values.end()) return fail(ErrorKind::kHarness, "{} came without its '{}'", name, parameter);
    if (const T* const typed = std::get_if<T>(&found->second)) return *typed;
    return fail(ErrorKind::kHarness, "{}: '{}' is of another type", name, parameter);
  }
  // For a parameter that may be missing.
  template <typename T>
  [[nodiscard]] T get_or(std::string_view parameter, const T& otherwise) const {
    const auto found = values.find(parameter);
    return found == values.end() ? otherwise : std::get<T>(found->second);
  }
};

}  // namespace chamber
