// Whether a cell that exists already was made with what a plan needs.
#pragma once

#include "fixtures/platform/acts.h"
#include "scenarios/runner/runner.h"

namespace chamber {

// kInput or kHarness with the first difference.
Result<void> require_cell_fits(const RunRequest& request, const BrokenParts& broken);

}  // namespace chamber
