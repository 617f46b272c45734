// The data loss that a plan accepts: a component's `rpo`, and the limit of a `lost_since` check.
#pragma once

#include "harness/check/allowed_loss/lost_since.h"
#include "scenarios/words/check_word.h"

namespace chamber::language {

// Of a `lost_since` check.
[[nodiscard]] Result<LossLimit> loss_limit(const CheckRequest& request);
// For the load that the request is about.
[[nodiscard]] Result<LossRules> loss_rules(const CheckRequest& request);
// The steps that take back writes of the load.
[[nodiscard]] std::vector<StepRollback> step_rollbacks(const Plan& plan, const LoadEntry& load);

// Lets a check of a load's data accept that loss, unless the user has listed it. Its failure says what would.
[[nodiscard]] Result<Check> accepting_loss(Check check, const CheckRequest& request, bool is_invariant);

}  // namespace chamber::language
