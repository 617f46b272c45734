#include "scenarios/runner/affected_loads.h"

#include <gmock/gmock.h>

#include "harness/cell/target_list.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

language::Plan plan_with_delay(const std::string& parameters = "to: clients") {
  const auto plan = language::make_plan({.file = "x.yaml",
                                         .text = R"(
name: x
about: A link is slow.
stack: {postgres: 1, pooler: 1}
load: [{workload: postgres.append, rate: 5/s}, {workload: pooler.append, rate: 5/s}]
duration: 10s
checks: [{no_lost_acks: postgres.append}, {no_lost_acks: pooler.append}]
faults: [{at: 1s, do: delay, target: postgres.all, add: 60ms, for: 5s, )" +
                                                 parameters + "}]\n"},
                                        language::standard_vocabulary());
  EXPECT_TRUE(plan) << plan.error().message();
  return plan.value();
}

std::vector<NodeSpec> nodes_named(const std::vector<std::string>& names) {
  std::vector<NodeSpec> nodes;
  for (const std::string& name : names) {
    nodes.emplace_back().name = name;
    nodes.back().component = component_named_by(name);
  }
  return nodes;
}

TEST(AffectedLoads, ADelayCountsOnlyWhereTheClientsConnect) {
  const language::Plan plan = plan_with_delay();
  const auto nodes = nodes_named({"postgres-0", "pooler-0", "loadbalancer-0", "loadbalancer-1"});
  EXPECT_THAT(loads_that_connect_to(plan, nodes, {"postgres-0"}), IsEmpty());
  EXPECT_THAT(loads_that_connect_to(plan, nodes, {"loadbalancer-0"}), IsEmpty());
  EXPECT_THAT(loads_that_connect_to(plan, nodes, {"loadbalancer-0", "loadbalancer-1"}), ElementsAre("postgres.append"));
  EXPECT_THAT(loads_that_connect_to(plan, nodes, {"pooler-0"}), ElementsAre("pooler.append"));
  EXPECT_THAT(loads_that_connect_to(plan, nodes_named({"postgres-0"}), {"postgres-0"}), ElementsAre("postgres.append"));
}

TEST(AffectedLoads, ALoadNeedsItsServersAndItsLoadBalancers) {
  const language::Plan plan = plan_with_delay();
  const auto nodes = nodes_named({"postgres-0", "pooler-0", "pooler-1", "loadbalancer-0"});
  EXPECT_THAT(loads_that_need(plan, nodes, {"pooler-0"}), IsEmpty());
  EXPECT_THAT(loads_that_need(plan, nodes, {"pooler-0", "pooler-1"}), ElementsAre("pooler.append"));
  EXPECT_THAT(loads_that_need(plan, nodes, {"loadbalancer-0"}), ElementsAre("postgres.append", "pooler.append"));
}

TEST(AffectedLoads, TheAddedRoundTripIsALowerBound) {
  const auto added_ms = [](const std::string& parameters) {
    return added_round_trip(plan_with_delay(parameters).faults[0]).value() / std::chrono::milliseconds(1);
  };
  EXPECT_EQ(added_ms("to: clients"), 120);
  EXPECT_EQ(added_ms("to: [pooler.all, clients]"), 120);
  EXPECT_EQ(added_ms("to: clients, direction: in"), 60);
  EXPECT_EQ(added_ms("to: clients, jitter: 10ms"), 100);
  EXPECT_EQ(added_ms("to: pooler.all"), 0);
}

}  // namespace
}  // namespace chamber
