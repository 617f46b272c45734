#include "harness/session/platform/platform_fit_nodes.h"

#include <gmock/gmock.h>

#include "harness/base/home.h"
#include "harness/session/platform/platform_fit.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using testing::HasSubstr;

TeamPlatform platform_of_one(const std::string& component, std::size_t nodes) {
  FoundComponent found;
  found.component = component;
  found.pods.resize(nodes);
  found.replaces_ours = true;
  TeamPlatform platform;
  platform.components = {found};
  return platform;
}

language::Plan shipped_plan(const std::string& name) {
  return language::make_plan({.file = home_folder() / "scenarios" / (name + ".yaml")}, language::standard_vocabulary())
      .value();
}

TEST(NodeCounts, AScenarioTakesThePlatformsCount) {
  TeamPlatform platform = platform_of_one("postgres", 2);
  platform.components[0].failover_s = 60;
  language::Plan plan = shipped_plan("failover/postgres-primary-host-lost");
  EXPECT_EQ(why_not_on(platform, plan), "");
  EXPECT_THAT(omit_built_in(platform, plan).at(0).fact, HasSubstr("stack.postgres.nodes is 2"));
  EXPECT_EQ(plan.stack.nodes("postgres"), 2);
}

TEST(NodeCounts, NoFailoverIsAskedOfNodesThatCannotLoseOne) {
  for (const std::size_t nodes : {1U, 2U}) {
    for (const char* const name : {"vault-leader-killed", "vault-quorum-lost-and-back", "vault-step-down"}) {
      EXPECT_THAT(why_not_on(platform_of_one("vault", nodes), shipped_plan(std::string("failover/") + name)),
                  HasSubstr("single-node/vault-killed-and-back"));
    }
  }
  EXPECT_EQ(why_not_on(platform_of_one("vault", 5), shipped_plan("failover/vault-quorum-lost-and-back")), "");
}

TEST(NodeCounts, NoLineIsAdvisedForAScenarioThatWouldStillBeRefused) {
  TeamPlatform platform = platform_of_one("vault", 1);
  platform.kubernetes_nodes = 1;
  EXPECT_THAT(why_not_on(platform, shipped_plan("failover/kubernetes-node-stopped")), HasSubstr("yours has 1 node"));
}

TEST(NodeCounts, TheScenarioThatIsAdvisedCanRun) {
  for (const std::string component : {"vault", "postgres", "objectstore"}) {
    for (const std::size_t nodes : {1U, 2U, 4U}) {
      EXPECT_EQ(
          why_not_on(platform_of_one(component, nodes), shipped_plan("single-node/" + component + "-killed-and-back")),
          "");
    }
  }
}

TEST(NodeCounts, FaultsThatNameAShareOfTheNodesKeepTheirCount) {
  EXPECT_THAT(why_not_on(platform_of_one("objectstore", 8), shipped_plan("failover/objectstore-quorum-lost")),
              HasSubstr("name 2 of 4 nodes"));
}

TEST(NodeCounts, APlanThatBecomesInvalidIsNotRun) {
  language::Plan plan = shipped_plan("failover/vault-leader-killed");
  plan.faults.front().target->value = "vault.all";
  EXPECT_THAT(why_not_with_node_count(plan, platform_of_one("vault", 1).components[0]),
              testing::StartsWith("your vault has too few nodes: \"raft.election_budget\" needs at least 2 nodes"));
}

TEST(SmallPlatforms, AnAutoUnsealIsTestedAsOne) {
  TeamPlatform platform = platform_of_one("vault", 1);
  const language::Plan plan = shipped_plan("single-node/vault-unseals-unattended");
  EXPECT_EQ(why_not_on(platform, plan), "");
  platform = platform_of_one("vault", 3);
  EXPECT_THAT(why_not_on(platform, shipped_plan("seal/transit-auto-unseal")), HasSubstr("a seal with a key service"));
  platform.components[0].traits["seal"] = platform.components[0].traits["beside_transit"] = "transit";
  EXPECT_EQ(why_not_on(platform, shipped_plan("seal/transit-auto-unseal")), "");
  EXPECT_THAT(why_not_on(platform, shipped_plan("seal/rekey-under-load")), HasSubstr("needs key shares"));
  EXPECT_THAT(why_not_on(platform, shipped_plan("seal/vault-all-sealed-and-unsealed")), HasSubstr("seals a standby"));
}

TEST(SmallPlatforms, RaftsBudgetsAreNotAskedOfOtherStorage) {
  TeamPlatform platform = platform_of_one("vault", 3);
  platform.components[0].traits["storage"] = "consul";
  EXPECT_THAT(why_not_on(platform, shipped_plan("failover/vault-leader-killed")), HasSubstr("is \"consul\""));
}

TEST(SmallPlatforms, WhatCannotBeTestedOrChosenSaysWhy) {
  TeamPlatform platform = platform_of_one("postgres", 1);
  const language::Plan plan = shipped_plan("single-node/postgres-killed-and-back");
  platform.components.push_back(platform.components[0]);
  platform.components[0].selector = "app=a";
  platform.components[1].selector = "app=b";
  EXPECT_THAT(why_not_on(platform, plan), HasSubstr("`postgres: {pods: \"app=a\"}` or `postgres: {pods: \"app=b\"}`"));
  platform.components.pop_back();
  platform.components[0].replaces_ours = false;
  platform.components[0].why_untested = "its operator is not supported";
  EXPECT_EQ(why_not_on(platform, plan), "your postgres cannot be tested: its operator is not supported");
}

TEST(SmallPlatforms, APasswordFromAManifestIsNotRemembered) {
  TeamPlatform platform = platform_of_one("postgres", 1);
  platform.components[0].login.password = "in-the-manifest";
  EXPECT_EQ(as_in_cell(platform, {}).components[0].login.password, "");
}

TEST(ZoneCounts, OnlyABuiltInScenarioTakesThePlatformsCount) {
  TeamPlatform platform = platform_of_one("vault", 3);
  language::Plan plan = shipped_plan("failover/vault-zone-lost");
  EXPECT_THAT(why_not_on(platform, plan), HasSubstr("write `kubernetes: {zones: 3}`"));
  platform.kubernetes_zones = 2;
  EXPECT_EQ(why_not_on(platform, plan), "");
  plan.stack.kubernetes_zones->source = document::Source::said("--set");
  EXPECT_THAT(why_not_on(platform, plan), HasSubstr("write `kubernetes: {zones: 3}`"));
}

TEST(ControlPlane, IsNotHitThroughTheBuiltInOperator) {
  TeamPlatform platform;
  platform.is_built_in = true;
  language::Plan plan = shipped_plan("failover/postgres-primary-node-cut-off");
  EXPECT_EQ(why_not_on(platform, plan), "");
  plan.faults.front().target->value = "pgoperator.all";
  EXPECT_THAT(why_not_on(platform, plan), HasSubstr("partition_node is never done to the control-plane node"));
}

TEST(NodeCounts, AMisfitHasItsKind) {
  const auto kind_of = [](const std::string& scenario) {
    return misfit_on(platform_of_one("vault", 1), shipped_plan("failover/" + scenario)).kind;
  };
  EXPECT_EQ(kind_of("vault-leader-killed"), Misfit::Kind::kNodeCount);
  EXPECT_EQ(kind_of("postgres-primary-host-lost"), Misfit::Kind::kOtherComponents);
}

}  // namespace
}  // namespace chamber
