// Mutators change a healthy history into that of a system with one defect.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "scenarios/mutants/healthy_run.h"

namespace chamber::mutants {

struct Mutator {
  std::string name;     // "stale value", "write stalled"
  std::string subject;  // a load or a role
  std::string about;    // the defect, in one line
  std::string advice;   // how a scenario can detect it
  // False when the history has no place for the defect, such as a load without reads.
  std::function<bool(History&)> apply;
  // Reported when `apply` is false or not given.
  std::string why_not_applied = "the load has no operations that could show it; it needs more reads or writes";
};

// Values that are lost, stale, foreign, duplicated, reordered, torn or invisible for a while, as far as the load's data
// can be.
[[nodiscard]] Result<std::vector<Mutator>> data_mutators(const HealthyRun& run, const language::LoadEntry& load);

// One kind of operation stalls or is always refused; service returns late, flaps or never returns. An outage is a
// quarter and a second longer than the plan's limits allow, or 10 s where it has none. The mutant "down for the whole
// fault" is sized by the fault instead: clients that never move to the remaining nodes.
[[nodiscard]] Result<std::vector<Mutator>> service_mutators(const HealthyRun& run, const language::LoadEntry& load);

// No node takes over a role until the fault that took its holder has ended, and `within` or the load is over.
[[nodiscard]] Result<std::vector<Mutator>> failover_mutators(const HealthyRun& run);

}  // namespace chamber::mutants
