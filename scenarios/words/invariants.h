// The safety checks that a plan has without listing them. Each workload declares them (WorkloadSpec::invariants). This
// file gives them their parameters, and decides whether the stack guarantees them under the plan's faults.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/invariant.h"

namespace chamber::language {

// Without those for which the plan lists a check that is at least as strict.
[[nodiscard]] std::vector<Invariant> invariants_of(const Plan& plan);

// Whether the stack's settings let any read be stale, also without a fault. Then only the final reads prove a loss.
[[nodiscard]] bool stack_allows_stale_reads(const Plan& plan, const std::string& load);

// How long after the last fault some of the load's keys may still fail, for `service restored`. It is the longer of the
// workload's own grace and the plan's `one_key_within`.
[[nodiscard]] Duration locks_expire_in(const Plan& plan, const LoadEntry& load);

// The kind of the plan's action that takes back writes of the workload. Empty if it has none.
[[nodiscard]] std::string rollback_of(const Plan& plan, const WorkloadSpec& workload);

}  // namespace chamber::language
