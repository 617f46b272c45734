// The detection cycles of a team's own servers.
#pragma once

#include "harness/session/platform/team_platform.h"
#include "scenarios/language/plan.h"

namespace chamber {

// Puts them in place of those of the built-in components, and shifts the plan accordingly.
[[nodiscard]] language::Plan with_cycles_of(const TeamPlatform& platform, language::Plan plan);

}  // namespace chamber
