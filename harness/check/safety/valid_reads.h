// Whether every read returns only what was written under its key. This holds even where reads may be stale or
// acknowledged writes may be lost.
#pragma once

#include <string>
#include <string_view>

#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

// The error classes of a read whose answer was no value that anybody could have written.
inline constexpr std::string_view kTornObject = "torn object";
inline constexpr std::string_view kNoNumber = "no number";
// Of a read of a list that is recorded in parts. Its payload has two elements of different parts, in the wrong order.
inline constexpr std::string_view kListOutOfOrder = "list out of order";

// fail: a read is corrupt (see above); it shows a value that was not written under its key, whose write failed, or
// whose write began later; a list has an element twice, or before one that was acknowledged before its append began;
// two reads order a list differently. Transactions are judged by their steps.
// inconclusive: nothing was read.
[[nodiscard]] CheckResult check_valid_reads(const History& history, const std::string& workload);

}  // namespace chamber
