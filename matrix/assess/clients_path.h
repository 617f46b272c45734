// The load of a standard failure takes the path of the team's clients.
#pragma once

#include <string>
#include <vector>

#include "matrix/plan/stack_overrides.h"
#include "scenarios/language/scenario.h"

namespace chamber::matrix {

// If the environment has a PgBouncer in front of PostgreSQL's load balancer, this adds it to the stack of a standard
// failure, and returns the `--set` arguments that send the load through it. One on the database hosts is behind
// HAProxy, and so on the path already.
[[nodiscard]] std::vector<std::string> route_through_pooler(const std::string& name, const language::Scenario& failure,
                                                            const StackSetup& setup, language::StackEntry& stack);

}  // namespace chamber::matrix
