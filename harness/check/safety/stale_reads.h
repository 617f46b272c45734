// Whether every read shows each write that was acknowledged before the read began. A primary guarantees this at every
// isolation level, so it finds a lost commit, or reads from a former primary, that `isolation` must allow.
#pragma once

#include <string>
#include <string_view>

#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

// The error class of a read that was told that an acknowledged object does not exist.
inline constexpr std::string_view kDeniedObject = "denied object";

// check_staleness() with a limit of zero. A denied object fails it too, unless a fault was on in the 20 s before. Each
// step of a transaction counts as an operation with the times and the outcome of the transaction.
[[nodiscard]] CheckResult check_no_stale_reads(const History& history, const std::string& workload);

}  // namespace chamber
