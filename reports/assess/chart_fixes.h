// The fixes that `chamber assess --try-fixes` tries on a team's platform: the cures of the weaknesses that it found.
#pragma once

#include <string>
#include <vector>

#include "reports/assess/fix_trial.h"
#include "reports/assess/trial_loop.h"

namespace chamber {

// For the gravest findings first. `fitting` has all failures that fit the platform, also those that did not run.
[[nodiscard]] std::vector<FixProposal> chart_fixes(const std::vector<FailureOutcome>& assessed,
                                                   const std::vector<std::string>& fitting);

// Takes the verdict from a run of a trial unless its cluster had the run's own fix and no other. Each run reads the
// objects from the cluster before its load begins.
void read_back_chart_fixes(const std::vector<FailureOutcome>& assessed, const std::vector<FixProposal>& fixes,
                           const TrialRun& run, FailureOutcome& outcome);

}  // namespace chamber
