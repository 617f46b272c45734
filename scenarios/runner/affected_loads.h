// The loads that cannot avoid a fault. A lack of CPU does not excuse what the fault does to them (harness/check/noise).
#pragma once

#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/cell/node.h"
#include "scenarios/language/plan.h"

namespace chamber {

[[nodiscard]] bool stops_nodes(const language::FaultEntry& fault);

// The least that a fault adds to a round trip between the clients and its targets.
[[nodiscard]] Result<Duration> added_round_trip(const language::FaultEntry& fault);

// The names of the loads that have all of their servers, or all of their load balancers, among the targets.
[[nodiscard]] std::vector<std::string> loads_that_need(const language::Plan& plan, const std::vector<NodeSpec>& nodes,
                                                       const std::vector<std::string>& targets);

// The names of the loads whose clients connect only to the targets.
[[nodiscard]] std::vector<std::string> loads_that_connect_to(const language::Plan& plan,
                                                             const std::vector<NodeSpec>& nodes,
                                                             const std::vector<std::string>& targets);

}  // namespace chamber
