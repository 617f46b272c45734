#pragma once
// The step between the plan of an assessment and its first cell, and the words for all that it leaves out.

#include <string>
#include <vector>

#include "harness/cli/matrix/matrix_commands.h"
#include "harness/cli/matrix/matrix_needs.h"

namespace chamber {

// Leaves only the failures that match --only. kInput for a pattern that none matches.
[[nodiscard]] Result<void> keep_selected_failures(matrix::Plan& plan, std::vector<std::string> patterns);

// Leaves out the failures that this machine cannot inject, prints what will start, and fetches the missing servers.
// With --plan-only it fetches nothing.
[[nodiscard]] Result<void> prepare_machine(matrix::Plan& plan, const language::Catalogue& catalogue,
                                           const MatrixOptions& options, Targets& targets);

// A line for each reason for which failures did not run, and for each setting that none of them took.
[[nodiscard]] std::vector<std::string> not_tested_in(const matrix::MatrixResult& result,
                                                     const language::Catalogue& catalogue);

}  // namespace chamber
