// The nodes that a fault takes with its targets, because the team's files put them on the same host.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/plan.h"

namespace chamber::language {

// The targets first. There are others only for the loss of power, and for a partition from all other nodes.
[[nodiscard]] std::vector<std::string> with_nodes_on_their_hosts(const Plan& plan, const FaultEntry& fault,
                                                                 std::vector<std::string> targets);

}  // namespace chamber::language
