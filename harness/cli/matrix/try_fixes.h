#pragma once
// `chamber assess --try-fixes` in local cells.

#include <functional>

#include "harness/cli/matrix/matrix_commands.h"
#include "matrix/assess/assessment.h"
#include "reports/assess/assess_report.h"

namespace chamber {

// The assessment that has run.
struct AssessedWith {
  matrix::AssessRequest request;
  MatrixOptions options;
  std::function<Result<matrix::Plan>(const matrix::AssessRequest&)> plan_of;
  std::filesystem::path folder;
};

// The candidates that may cure a finding of `all`, and that its files do not have yet.
[[nodiscard]] Result<std::vector<FixProposal>> fixes_that_apply(const Assessment& all,
                                                                const matrix::AssessRequest& request);

// It fills `all.trials`.
Result<void> try_fixes(Assessment& all, const AssessedWith& with);

}  // namespace chamber
