// Exact percentiles of the time for which clients waited, from the intended start. What was refused in time has no
// latency worth the name: availability and outages judge that.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/check/verdict.h"
#include "harness/check/windows.h"
#include "harness/history/history.h"

namespace chamber {

struct LatencyOptions {
  std::string workload = {};
  double quantile = 0.99;  // 1: the longest
  Duration at_most = {};
  std::string source = "scenario";
  When when = When::kAlways;
  Which which = Which::kAll;
  Duration margin = {};                  // see operations_of()
  std::uint64_t least_operations = 100;  // fewer in those windows: inconclusive
  Duration warm_up = {};                 // from the start of the load; its operations do not count
};

// How long a client waited for its answer. For one that did not come in its time, or that it had no chance to ask for:
// until it was given up. Nothing where the system, or the way to it, said no within `quick`.
[[nodiscard]] std::optional<Duration> waited(const History& history, const Operation& operation,
                                             Duration quick = Duration::max());

// The smallest of `values` that `quantile` of them don't exceed (nearest rank); zero when there are none. Reorders.
[[nodiscard]] Duration exact_quantile(std::vector<Duration>& values, double quantile);

// Whether so few of the operations lie above the quantile that one burst decides it.
[[nodiscard]] bool rests_on_few(double quantile, std::uint64_t operations);
// " (it rests on the slowest 2 requests)" if so, to follow the figure; otherwise empty.
[[nodiscard]] std::string few_requests_remark(double quantile, std::uint64_t operations);

// The final reads do not count: they come all at once, and not at the load's rate.
[[nodiscard]] CheckResult check_latency(const History& history, const LatencyOptions& options);

}  // namespace chamber
