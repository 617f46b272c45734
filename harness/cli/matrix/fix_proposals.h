#pragma once
// The candidates that fit an assessment of built-in servers, with the commands that a trial runs and the report prints.

#include "matrix/assess/assessment.h"
#include "reports/assess/fix_trial.h"

namespace chamber {

// For the gravest findings first. `fitting` has all failures that fit the request, also those that did not run.
[[nodiscard]] Result<std::vector<FixProposal>> proposals_for(const std::vector<FailureOutcome>& outcomes,
                                                             const matrix::AssessRequest& request,
                                                             const std::vector<std::string>& fitting = {});

}  // namespace chamber
