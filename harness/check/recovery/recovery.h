// What a fault still costs after it is over: queues, reconnects, cold caches, elections that come late.
#pragma once

#include <cstdint>
#include <string>

#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

struct RecoveryOptions {
  std::string workload = {};
  Duration slower_than = {};             // a request that takes longer is not well served
  double share = 0.95;                   // of the requests of one window that must be served within that
  Duration at_most = {};                 // from when the last undoing of a fault began to the end of the last downtime
  std::string source = "scenario";       // where `at_most` comes from
  std::uint64_t least_operations = 100;  // fewer after the fault: inconclusive
};

// The periods are those of service/downtime.h, without bursts of one kind that are shorter than a
// window. Each kind must also meet the share after the limit.
[[nodiscard]] CheckResult check_recovery(const History& history, const RecoveryOptions& options);

}  // namespace chamber
