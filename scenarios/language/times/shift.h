// A cell comes up the same way each time, so a fault at a fixed time hits the same moment of a server's loop. The key
// `shift` delays the faults and the end of the load by a share of that loop.
#pragma once

#include "scenarios/language/plan.h"

namespace chamber::language {

// For Plan::cycles: of the components that the faults hit, and of those that their failover involves.
[[nodiscard]] std::map<std::string, DetectionCycle> disturbed_cycles(const Plan& plan, const Vocabulary& vocabulary);

// The longest period in Plan::cycles. It is at least a second, the usual interval of health checks.
[[nodiscard]] Duration shift_period(const Plan& plan);

// Applies Plan::shift in place of any earlier shift.
[[nodiscard]] Plan shifted(Plan plan);
[[nodiscard]] Plan unshifted(Plan plan);

}  // namespace chamber::language
