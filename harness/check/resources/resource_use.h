// Limits on the CPU, memory, open files and log output of each node of a component.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "harness/check/verdict.h"
#include "harness/check/windows.h"
#include "harness/history/resources/samples.h"

namespace chamber {

// Rates are averaged over this time, so that one garbage collection is no violation.
inline constexpr Duration kRateAveragedOver = std::chrono::seconds(5);

struct ResourcePeak {
  double amount = 0;
  Instant from;
  Instant to;
};

// The highest level in consecutive samples, or the highest rate over kRateAveragedOver. If they are shorter than that,
// the rate over all of them. None if there is no sample, or one lacks the amount.
[[nodiscard]] std::optional<ResourcePeak> peak_use(std::span<const ResourceSample> samples, const std::string& user,
                                                   Resource resource);

struct ResourceUseOptions {
  std::string component;
  Resource resource = Resource::kCpu;
  double at_most = 0;  // for each node, in the resource's unit
  When when = When::kAlways;
};

// A sample belongs to a fault if its middle lies in the fault or in the kRecoveryMargin after it.
[[nodiscard]] CheckResult check_resource_use(const History& history, const ResourceUseOptions& options);

}  // namespace chamber
