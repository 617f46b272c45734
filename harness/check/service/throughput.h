// How much was served in the worst stretch of the load: what a share of all operations hides.
#pragma once

#include <string>

#include "harness/check/verdict.h"
#include "harness/check/windows.h"
#include "harness/history/history.h"

namespace chamber {

struct ThroughputOptions {
  std::string workload = {};
  double at_least = 0;                      // served operations a second
  Duration over = std::chrono::seconds(5);  // length of a stretch
  Which which = Which::kAll;
};

// Every stretch of that length between the load's start and its end is looked at, whenever it begins. Inconclusive when
// the load was shorter than one.
[[nodiscard]] CheckResult check_throughput(const History& history, const ThroughputOptions& options);

}  // namespace chamber
