// The safety checks that a plan has without listing them. Each workload declares them (WorkloadSpec::invariants). This
// file gives them their parameters, and decides whether the stack guarantees them under the plan's faults.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/invariant.h"

namespace chamber::language {

// Without those for which the plan lists a check that is at least as strict.
[[nodiscard]] std::vector<Invariant> invariants_of(const Plan& plan);

}  // namespace chamber::language
