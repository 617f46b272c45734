#include "scenarios/words/shared_hosts.h"

#include <algorithm>

#include "fixtures/platform/files/host_map.h"
#include "harness/cell/target_list.h"
#include "harness/cell/team_hosts.h"

namespace chamber::language {
namespace {

bool takes_whole_host(const FaultEntry& fault) {
  const auto has = [&](const char* parameter) { return fault.parameters.find(parameter) != nullptr; };
  return *fault.kind == "lose_power" || (*fault.kind == "partition" && !has("to") && !has("port"));
}

}  // namespace

std::vector<std::string> with_nodes_on_their_hosts(const Plan& plan, const FaultEntry& fault,
                                                   std::vector<std::string> targets) {
  if (!plan.stack.own_files || !takes_whole_host(fault)) return targets;
  // The files may name a host differently for each server, so a node that was added can lead to more.
  for (std::size_t i = 0; i < targets.size(); ++i) {
    for (const std::string& other : nodes_on_host_of(*plan.stack.own_files, targets[i])) {
      const bool is_in_cell = index_of_node(other) < plan.stack.nodes(component_named_by(other));
      if (is_in_cell && !std::ranges::contains(targets, other)) targets.push_back(other);
    }
  }
  return targets;
}

}  // namespace chamber::language
