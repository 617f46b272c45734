// The part of a request of `chamber assess` that depends on the place where it runs.
#pragma once

#include "harness/cli/matrix/matrix_needs.h"
#include "matrix/assess/assessment.h"

namespace chamber {

// Sets `monitoring` and `absent` for `request.on`.
[[nodiscard]] Result<void> fit_to_target(matrix::AssessRequest& request, const language::Catalogue& catalogue,
                                         Targets& targets);

}  // namespace chamber
