// Registers that hold something before anybody writes: a history doesn't say so, but shows it.
#pragma once

#include <string>
#include <vector>

#include "harness/history/history.h"

namespace chamber {

// For each key where a value was seen that nobody can have written by then, and that nothing had surely replaced, adds
// a write of it before all others: it takes the time from `at` to the next nanosecond. All operations are on registers,
// or all are transactions on them. Returns what is assumed, in words.
std::vector<std::string> assume_first_values(History& history, Instant at);

}  // namespace chamber
