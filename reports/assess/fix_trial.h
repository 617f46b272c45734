#pragma once
// The trial of a fix, and its judgement.

#include "matrix/assess/fixes.h"
#include "reports/assess/findings.h"

namespace chamber {

struct FixTrial {
  matrix::CandidateFix fix;
  AssessFinding finding;
  std::vector<FailureOutcome> before = {};
  std::vector<FailureOutcome> after = {};
  std::vector<FailureOutcome> stalls = {};  // with the fix

  // Every run with it was better than every run without, and none brought a graver finding.
  [[nodiscard]] bool is_recommended() const;
  // What the finding is about in each run: lost writes, failovers or seconds. Empty unless all runs have a verdict.
  [[nodiscard]] std::vector<double> figures(const std::vector<FailureOutcome>& runs) const;
};

[[nodiscard]] bool is_for(const matrix::CandidateFix& fix, const AssessFinding& finding);

}  // namespace chamber
