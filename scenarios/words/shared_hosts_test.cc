#include "scenarios/words/shared_hosts.h"

#include <gmock/gmock.h>

#include "scenarios/words/cell_stack.h"

namespace chamber::language {
namespace {

// An etcd member is on each database host, and vault-0 is on the second. The cell has no pooler.
Plan plan_on_shared_hosts(const std::string& kind) {
  Plan plan;
  for (const char* const name : {"postgres", "dcs", "vault"}) {
    ResolvedComponent& component = plan.stack.components.emplace_back();
    component.name = name;
    component.nodes = {3, {}};
  }
  plan.stack.own_files = TeamHosts{.nodes = {{"postgres-1", {"db2"}}, {"vault-0", {"db2:8200"}}, {"pooler-0", {"db2"}}},
                                   .beside = {{"dcs", "postgres"}}};
  FaultEntry& fault = plan.faults.emplace_back();
  fault.kind = {kind, {}};
  fault.target = {"vault.leader", {}};
  return plan;
}

std::vector<std::string> lost_with_vault_0(const Plan& plan) {
  return with_nodes_on_their_hosts(plan, plan.faults.front(), {"vault-0"});
}

TEST(SharedHosts, LosePowerAndTheNetworkTogether) {
  for (const char* const kind : {"lose_power", "partition"})
    EXPECT_THAT(lost_with_vault_0(plan_on_shared_hosts(kind)), testing::ElementsAre("vault-0", "postgres-1", "dcs-1"));
  EXPECT_THAT(losing_power(plan_on_shared_hosts("lose_power")), testing::ElementsAre("dcs", "postgres", "vault"));
}

TEST(SharedHosts, DoNotShareTheFaultOfAProcessOrOfOneLink) {
  EXPECT_THAT(lost_with_vault_0(plan_on_shared_hosts("kill")), testing::ElementsAre("vault-0"));
  Plan plan = plan_on_shared_hosts("partition");
  plan.faults.front().parameters.set("to", {std::string("vault-1"), {}});
  EXPECT_THAT(lost_with_vault_0(plan), testing::ElementsAre("vault-0"));
}

}  // namespace
}  // namespace chamber::language
