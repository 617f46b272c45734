#pragma once
// The team's alert rules in an assessment: those of the environment, or else those of the platform file.

#include "matrix/assess/assessment.h"
#include "matrix/plan/stack_overrides.h"

namespace chamber::matrix {

inline constexpr const char* kMonitor = "metrics";  // house: it has the team's alert rules

// Empty if alerts are tested.
[[nodiscard]] std::string why_no_alert_is_tested(const AssessRequest& request, const StackSetup& setup);

// No standard failure names the monitor, so it is added to each. Returns the seconds that this adds to a run.
double add_monitor(const AssessRequest& request, const StackSetup& setup, Axes& axes);

}  // namespace chamber::matrix
