// The safety checks that a plan has without listing them. Each workload declares them (WorkloadSpec::invariants). This
// file gives them their parameters, and decides whether the stack guarantees them under the plan's faults.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/plan.h"

namespace chamber::language {

struct Invariant {
  CheckEntry check;
  std::string not_guaranteed = {};  // why the stack does not guarantee it; empty when it does
  bool needs_replication = false;   // it holds only if PostgreSQL's commits survive a failover
  std::string rollback = {};        // a kind of fault that takes back writes by design: harness/check/safety/rollback.h
};

// Without those for which the plan lists a check that is at least as strict.
[[nodiscard]] std::vector<Invariant> invariants_of(const Plan& plan);

}  // namespace chamber::language
