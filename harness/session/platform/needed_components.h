// The part of a stack that a plan needs on a team's platform.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "harness/cell/found.h"
#include "scenarios/language/plan.h"

namespace chamber {

// The team's components, the built-in ones that are `listed` or that a load, fault or check names, and their needs.
[[nodiscard]] std::set<std::string> needed_components(const language::Plan& plan,
                                                      const std::vector<const FoundComponent*>& tested,
                                                      const std::vector<std::string>& listed);

}  // namespace chamber
