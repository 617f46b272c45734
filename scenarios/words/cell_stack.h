// The stack of a plan in the terms of the layer that brings it up.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "harness/base/result.h"
#include "harness/cell/stack.h"
#include "scenarios/language/plan.h"
#include "scenarios/language/stack.h"

namespace chamber::language {

// Whether a setting that names a file of the team's has what stands in it. From inside a cell the file can't be seen.
enum class TeamsFiles { kRead, kNamed };

// kInput when a file that a setting names cannot be read.
[[nodiscard]] Result<chamber::Stack> cell_stack(const ResolvedStack& stack, TeamsFiles files = TeamsFiles::kRead);
// With what the plan's faults need of it.
[[nodiscard]] Result<chamber::Stack> cell_stack(const Plan& plan, TeamsFiles files = TeamsFiles::kRead);

// Gives it the node that runs commands.
void add_operator_node(chamber::Stack& cell);

// The components whose nodes need disks of ours: the plan's faults take their power, or hurt the disks.
[[nodiscard]] std::set<std::string, std::less<>> losing_power(const Plan& plan);

// The components whose nodes need memory of their own: the plan's faults limit it.
[[nodiscard]] std::set<std::string, std::less<>> limited_in_memory(const Plan& plan);

// The server that the fault `upgrade` exchanges in the nodes of a component, by its name in the catalogue of servers:
// "patroni" of postgres. Empty where it can't be done.
[[nodiscard]] std::string exchanged_server(std::string_view component);

// The servers that its upgrades go on with, as the catalogue of servers knows them: "vault@1.21.1".
[[nodiscard]] std::set<std::string, std::less<>> upgrades_of(const Plan& plan);

}  // namespace chamber::language
