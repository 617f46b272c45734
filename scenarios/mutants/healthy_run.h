// The history that a plan would record on a flawless system, simulated without a cell. Every operation is answered at
// once, each fault is proven, and roles move when their holder is lost. The load always has its longest tail, so that a
// mutant can be down for as long as a real run would watch it.
#pragma once

#include <string>
#include <vector>

#include "harness/history/history.h"
#include "scenarios/words/check_word.h"

namespace chamber::mutants {

struct HealthyRun {
  const language::Plan& plan;
  language::NamedBudgets budgets;  // from the stack's settings, where a cell has them from its live configuration
  History history;                 // the load begins at its origin
};

// kInput when the plan has more operations than can be simulated. The plan must outlive the result.
[[nodiscard]] Result<HealthyRun> simulate(const language::Plan& plan);

// The faults after which the role must move to another node.
[[nodiscard]] std::vector<const language::FaultEntry*> failovers_of(const language::Plan& plan,
                                                                    const std::string& role);

// The roles of the plan's stack.
[[nodiscard]] std::vector<std::string> roles_of(const language::Plan& plan);

}  // namespace chamber::mutants
