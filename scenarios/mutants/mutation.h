// Mutation testing of a scenario: its checks must pass a simulated healthy history, and fail each mutant of it.
#pragma once

#include <string>
#include <vector>

#include "harness/check/verdict.h"
#include "scenarios/language/plan.h"

namespace chamber::mutants {

struct Mutant {
  std::string name;     // "stale value"
  std::string subject;  // a load or a role
  std::string about;
  std::string advice;
  Judgement verdict = Judgement::kPass;
  std::vector<std::string> failed_checks;

  // An inconclusive verdict does not kill a mutant.
  [[nodiscard]] bool killed() const { return verdict == Judgement::kFail; }
};

struct UnappliedMutant {
  std::string name;
  std::string subject;
  std::string reason;
};

struct MutationResult {
  std::vector<Mutant> applied;
  std::vector<UnappliedMutant> not_applied;
};

// kInput when the plan's checks do not pass the healthy history: then a failed mutant would prove nothing.
[[nodiscard]] Result<MutationResult> test_mutants(const language::Plan& written);

}  // namespace chamber::mutants
