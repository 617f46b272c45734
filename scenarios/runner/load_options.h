// Derives the load generator's options from a plan.
#pragma once

#include "harness/load/open_loop.h"
#include "scenarios/language/plan.h"

namespace chamber {

[[nodiscard]] Result<load::LoadOptions> load_options(const language::LoadEntry& entry, const language::Plan& plan);

}  // namespace chamber
