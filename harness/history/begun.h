// Operations that were intended and never began, because no client was free for them. Open loop means that who could
// not even ask was not served: such an operation stands in the history like any other, with the outcome kFail
// (certainly not done), this class of error, and the moment at which it was given up as its start and its end.
#pragma once

#include <string_view>

#include "harness/history/history.h"

namespace chamber {

inline constexpr std::string_view kNotBegun = "not begun";
// A client took the operation, but no connection of its pool became free in time, so nothing was sent. The outcome is
// kFail, and the wait lasted from the operation's start to its end.
inline constexpr std::string_view kPoolExhausted = "pool exhausted";

// False if it only waited inside chamber.
[[nodiscard]] inline bool has_begun(const History& history, const Operation& operation) {
  if (operation.outcome != Outcome::kFail) return true;
  const std::string_view error = history.name(operation.error);
  return error != kNotBegun && error != kPoolExhausted;
}

}  // namespace chamber
