// A plan with the node count of a team's component in place of the scenario's.
#pragma once

#include <string>

#include "harness/cell/found.h"
#include "scenarios/language/plan.h"

namespace chamber {

[[nodiscard]] language::Plan with_node_count(language::Plan plan, const FoundComponent& found);
// Why that plan would be invalid, or would no longer test what the scenario is about. Empty when it can run.
[[nodiscard]] std::string why_not_with_node_count(const language::Plan& plan, const FoundComponent& found);

}  // namespace chamber
