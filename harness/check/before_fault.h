// Finds out whether a failed check had already failed before a fault, which then cannot be the cause.
#pragma once

#include <string>
#include <vector>

#include "harness/check/run_checks.h"

namespace chamber {

// A check that fails is run again on the history up to the first fault of one of these kinds; "" is any kind. If it
// fails there too, or if a named kind was never injected, its result says so.
[[nodiscard]] Check noting_failure_before(const std::vector<std::string>& kinds, Check check);

}  // namespace chamber
