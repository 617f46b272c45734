// Finds the moment at which a node took over a role, and the log lines around it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reports/outage/run_evidence.h"

namespace chamber {

// A log line can follow the first request that it made possible, and an outage can begin with a request that was
// under way before the fault.
inline constexpr double kOrderSlackS = 0.25;

struct Milestone {
  double at_s = 0;
  std::string node;
  std::string evidence;
};

// The lines of the period that contain one of the texts, by time. An empty `node` means any.
[[nodiscard]] std::vector<Milestone> logged_milestones(const RunEvidence& run, const std::vector<std::string>& texts,
                                                       const std::string& node, double from_s, double until_s);

// The last node other than `except` that had the role alone before then; may be empty.
[[nodiscard]] std::string holder_before(const RunEvidence& run, const std::string& role, double at_s,
                                        const std::string& except = "");

// The last takeover of the period: from the logs, or else from the recorded role changes.
[[nodiscard]] std::optional<Milestone> find_takeover(const RunEvidence& run, const FailoverSteps& steps, double from_s,
                                                     double until_s);

}  // namespace chamber
