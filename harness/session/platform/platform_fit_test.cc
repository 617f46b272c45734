#include "harness/session/platform/platform_fit.h"

#include <gmock/gmock.h>

#include <cstdlib>
#include <fstream>

#include "fixtures/kubernetes/discovery/inspection.h"
#include "fixtures/registry/registry.h"
#include "harness/base/home.h"
#include "harness/session/platform/foreseen_platform.h"
#include "scenarios/words/cell_stack.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

FoundComponent theirs(const std::string& component, std::size_t nodes) {
  FoundComponent found;
  found.component = component;
  found.pods.resize(nodes);
  found.replaces_ours = true;
  return found;
}

language::Plan plan_of(const std::string& stack, const std::string& load, const std::string& more = "") {
  const language::PlanRequest request{
      .file = "x.yaml",
      .text = fmt::format("name: x\nabout: A load.\nstack: {}\nload: [{{workload: {}, rate: 5/s}}]\nduration: 10s\n"
                          "checks: [{{availability: {}, at_least: 90%}}]\n",
                          stack, load, load) +
              more};
  const auto plan = language::make_plan(request, language::standard_vocabulary());
  EXPECT_TRUE(plan) << plan.error().message();
  return *plan;
}

std::string why_not(const std::string& stack, const std::string& load) {
  TeamPlatform platform;
  platform.components = {theirs("vault", 3), theirs("postgres", 3), theirs("objectstore", 4)};
  return why_not_on(platform, plan_of(stack, load));
}

TEST(TeamPlatform, CarriesWhatAsksNothingOfServersThatWeMade) {
  EXPECT_EQ(why_not("{vault: 3}", "vault.register"), "");
  EXPECT_THAT(why_not("{vault: 3}", "vault.audited"), testing::HasSubstr("vault.audited needs the vault"));
  EXPECT_THAT(why_not("{vault: {nodes: 3, seal: transit}, transit: 1}", "vault.register"),
              testing::HasSubstr("needs a seal with a key service"));
  EXPECT_EQ(why_not("{postgres: 3}", "postgres.append"), "");
  EXPECT_THAT(why_not("{postgres: {nodes: 3, ttl: 9s}}", "postgres.append"),
              testing::HasSubstr("stack.postgres.ttl is 9s, and chamber does not reconfigure your postgres"));
  EXPECT_EQ(why_not("{postgres: 2}", "postgres.append"), "") << "none of them is hurt";
  EXPECT_EQ(why_not("{objectstore: 4, vault: 1}", "objectstore.put_get"), "");
}

TEST(TeamPlatform, ASettingThatIsNotTheScenariosOwnIsToldWithTheWayOut) {
  TeamPlatform platform;
  platform.components = {theirs("vault", 3)};
  const auto plan = language::make_plan(
      {.file = home_folder() / "scenarios/failover/vault-step-down.yaml", .overrides = {"stack.vault.seal=transit"}},
      language::standard_vocabulary());
  ASSERT_TRUE(plan) << plan.error().message();
  EXPECT_THAT(why_not_on(platform, *plan), testing::HasSubstr("`environment: [as-written]`"));
  EXPECT_THAT(why_not("{postgres: {nodes: 3, ttl: 9s}}", "postgres.append"), testing::EndsWith("your postgres"));
}

TEST(TeamPlatform, WhatLooksAtTheDisksOfTheirPodsIsNotRun) {
  TeamPlatform platform;
  platform.components = {theirs("postgres", 3)};
  auto plan = plan_of("{postgres: 3}", "postgres.append");
  plan.checks.front().kind = "disk_use";
  plan.checks.front().subject.value = "postgres";
  EXPECT_THAT(why_not_on(platform, plan), testing::HasSubstr("disk_use needs the postgres"));
}

TEST(TeamPlatform, AFaultThatCannotReachTheirPodsIsRefusedWithTheReason) {
  TeamPlatform platform;
  platform.components = {theirs("vault", 3), theirs("objectstore", 4)};
  const auto why = [&](const char* fault) {
    return why_not_on(platform,
                      plan_of("{vault: 3, objectstore: 4}", "vault.register",
                              fmt::format("faults: [{{at: 1s, target: vault.leader, for: 2s, do: {}}}]\n", fault)));
  };
  using testing::HasSubstr;
  platform.components[1].traits = {{kubernetes::kNoClaimTrait, "true"}, {kubernetes::kHostNetworkTrait, "true"}};
  for (const char* fault : {"lose_power", "fill_disk", "break_names", "limit_memory", "skew_clock, by: 1h"})
    EXPECT_EQ(why(fault), "") << fault << " does not hit the object store";
  EXPECT_THAT(why("upgrade, to: 1.21.1"), HasSubstr("your vault runs your image"));
  platform.components[0].traits = platform.components[1].traits;
  EXPECT_THAT(why("fill_disk"), HasSubstr("your vault have no PersistentVolumeClaim"));
  EXPECT_THAT(why("lose_power"), HasSubstr("your vault have no PersistentVolumeClaim"));
  EXPECT_THAT(why("wipe"), HasSubstr("your vault have no PersistentVolumeClaim"));
  EXPECT_THAT(why("break_names"), HasSubstr("your vault has hostNetwork"));
  EXPECT_EQ(why("limit_memory"), "");
}

// What we make is set up with a database and an object store of ours.
TEST(TeamPlatform, OursStandsBesideTheirsWhereOursNeedIt) {
  TeamPlatform platform;
  platform.components = {theirs("vault", 3), theirs("postgres", 3), theirs("objectstore", 4)};
  const auto tested = [&](const std::string& stack, const std::string& load) {
    std::vector<std::string> names;
    for (const FoundComponent* const one : tested_by(platform, plan_of(stack, load))) names.push_back(one->component);
    return names;
  };
  using testing::ElementsAre;
  EXPECT_THAT(tested("{vault: 3, postgres: 3, identity: 2, objectstore: 4}", "vault.register"),
              ElementsAre("vault", "objectstore"));
  EXPECT_THAT(tested("{postgres: 3}", "postgres.append"), ElementsAre("postgres"));
  EXPECT_THAT(tested("{postgres: {nodes: 3, backups: true}, objectstore: 4}", "postgres.append"), ElementsAre("vault"));
}

TEST(TeamPlatform, WhatWouldOnlyHurtOursIsNotRun) {
  TeamPlatform platform;
  platform.components = {theirs("vault", 3), theirs("postgres", 3)};
  const auto why = [&](const char* stack, const char* target) {
    return why_not_on(platform, plan_of(stack, "postgres.append",
                                        fmt::format("faults: [{{at: 1s, do: kill, target: {}, for: 2s}}]\n", target)));
  };
  using testing::HasSubstr;
  EXPECT_THAT(why("{vault: 3, postgres: 3}", "postgres.primary"), HasSubstr("would hit the built-in postgres"));
  EXPECT_THAT(why("{postgres: 3}", "loadbalancer.one"), HasSubstr("which your postgres does not have"));
  EXPECT_THAT(why("{postgres: 3}", "postgres.primary"), HasSubstr("`postgres: {failover: 60s}`"));
  platform.components[1].failover_s = 30;
  EXPECT_EQ(why("{postgres: 3}", "postgres.primary"), "");
  platform.components[1].replaces_ours = false;
  EXPECT_THAT(why("{postgres: 3}", "postgres.primary"), HasSubstr("no component of your platform"));
}

TEST(TeamPlatform, ABrokenFormThatWouldLeaveTheirsWholeIsNotRun) {
  TeamPlatform platform;
  platform.components = {theirs("vault", 3)};
  const auto why = [&](const char* set) {
    auto plan = plan_of("{vault: 3}", "vault.register",
                        fmt::format("fails_when: {{about: Broken., set: [{}], checks: [availability]}}\n", set));
    EXPECT_EQ(why_not_on(platform, plan), "");
    plan.is_broken = true;
    return why_not_on(platform, plan);
  };
  EXPECT_EQ(why("stack.vault.broken=drops_acknowledged_writes"), "");
  EXPECT_EQ(why("stack.vault.attended=false"), "");
  EXPECT_THAT(why("stack.vault.nodes=1"), testing::HasSubstr("does not reach your vault"));
  EXPECT_THAT(why("stack.vault.audited=false"), testing::HasSubstr("does not reach your vault"));
}

// Of a platform file whose sources are the Vault that tests on Kubernetes have, and `more`.
TeamPlatform foreseen_with(const std::vector<kubernetes::SourceEntry>& more) {
  kubernetes::PlatformFile file{
      .file = home_folder() / "harness/cli/on_kind/platform.yaml", .kubernetes_nodes = 1, .sources = {}};
  file.sources.push_back({{.kind = kubernetes::SourceEntry::Kind::kManifests, .what = "vault_of_others.yaml"}, {}});
  for (const kubernetes::SourceEntry& source : more) file.sources.push_back({source, {}});
  return foresee(file, {}).value();
}

TEST(TeamPlatform, WhatIsNotRunIsKnownWithoutACluster) {
  using testing::HasSubstr;
  const TeamPlatform platform = foreseen_with({});
  EXPECT_EQ(why_not_on(platform, plan_of("{vault: 3}", "vault.register")), "");
  EXPECT_THAT(why_not_on(platform, plan_of("{postgres: 3}", "postgres.append")),
              HasSubstr("no component of your platform"));
  EXPECT_THAT(why_not_on(platform, plan_of("{vault: 3, kubernetes: {nodes: 3}}", "vault.register")),
              HasSubstr("write `kubernetes: {nodes: 3}`"));
}

TEST(TeamPlatform, NothingIsRefusedThatACommandMayYetBring) {
  const TeamPlatform platform = foreseen_with({{.what = "make database"}});
  EXPECT_EQ(why_not_on(platform, plan_of("{postgres: 3}", "postgres.append")), "");
  EXPECT_THAT(why_not_on(platform, plan_of("{vault: 3}", "vault.audited")), testing::HasSubstr("needs the vault"));
}

TEST(TeamPlatform, InACellThatHasOursBesideTheirsOursIsNotTakenForTheirs) {
  TeamPlatform platform;
  platform.components = {theirs("postgres", 3)};
  const auto plan = plan_of("{postgres: 3}", "postgres.append");
  const auto in_cell = [&](const char* stack) {
    return why_not_on(as_in_cell(platform, language::cell_stack(plan_of(stack, "postgres.append")).value()), plan);
  };
  EXPECT_EQ(in_cell("{postgres: 3}"), "");
  EXPECT_THAT(in_cell("production"), testing::HasSubstr("no component of your platform"));
}

// A platform file with a MinIO that is recognised and a secrets server that is not.
class UnknownServerBesideMinio : public testing::Test {
 protected:
  void SetUp() override {
    std::string pattern = (std::filesystem::temp_directory_path() / "chamber-platform-XXXXXX").string();
    ASSERT_NE(mkdtemp(pattern.data()), nullptr);
    folder_ = pattern;
    std::ofstream(folder_ / "all.yaml") << R"(apiVersion: v1
kind: Secret
metadata: {name: blobs}
stringData: {rootUser: tester, rootPassword: only-for-this-test}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: blobs}
spec:
  replicas: 4
  selector: {matchLabels: {app: minio, release: blobs}}
  template:
    metadata: {labels: {app: minio, release: blobs}}
    spec:
      containers:
        - name: server
          image: minio
          env:
            - {name: MINIO_ROOT_USER, valueFrom: {secretKeyRef: {name: blobs, key: rootUser}}}
            - {name: MINIO_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: blobs, key: rootPassword}}}
---
apiVersion: v1
kind: Service
metadata: {name: blobs}
spec: {selector: {app: minio, release: blobs}, ports: [{name: http, port: 9000}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: safe}
spec:
  replicas: 3
  selector: {matchLabels: {app.kubernetes.io/name: safe}}
  template:
    metadata: {labels: {app.kubernetes.io/name: safe}}
    spec: {containers: [{name: server, image: safe}]}
)";
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  Result<TeamPlatform> platform_with(const std::string& line) {
    std::ofstream(folder_ / "platform.yaml") << "source: [{manifests: all.yaml, namespace: team}]\n" << line;
    return foresee(CHAMBER_TRY(kubernetes::read_platform(folder_ / "platform.yaml", known_components())), {});
  }
  static language::Plan shipped(const std::string& name) {
    return language::make_plan({.file = home_folder() / "scenarios" / (name + ".yaml")},
                               language::standard_vocabulary())
        .value();
  }

  std::filesystem::path folder_;
};

TEST_F(UnknownServerBesideMinio, TheBuiltInVaultIsNotKilledInItsPlace) {
  const TeamPlatform platform = platform_with("").value();
  EXPECT_THAT(why_not_on(platform, shipped("failover/vault-leader-killed")),
              testing::AllOf(testing::HasSubstr("about the built-in vault (the fault kill vault.leader)"),
                             testing::HasSubstr("`test_built_in: [vault]`")));
  EXPECT_EQ(why_not_on(platform, shipped("failover/objectstore-node-lost")), "") << "Vault only supports it";
}

TEST_F(UnknownServerBesideMinio, LoadsActionsChecksAndListsCountToo) {
  using testing::HasSubstr;
  const TeamPlatform platform = platform_with("").value();
  const auto why = [&](const char* load, const char* more) {
    return why_not_on(platform, plan_of("{vault: 3, objectstore: 4}", load, more));
  };
  EXPECT_THAT(why("vault.register", "faults: [{at: 1s, do: restart, target: objectstore.one}]"),
              HasSubstr("built-in vault (the load vault.register)"));
  EXPECT_THAT(why("objectstore.put_get", "faults: [{at: 1s, do: vault.step-down}]"), HasSubstr("built-in vault"));
  EXPECT_THAT(why("objectstore.put_get", "faults: [{at: 1s, do: restart, target: [objectstore.one, vault.leader]}]"),
              HasSubstr("built-in vault"));
  EXPECT_EQ(
      why("objectstore.put_get", "faults: [{at: 1s, do: partition, target: objectstore.one, to: vault.all, for: 1s}]"),
      "");
  auto plan = plan_of("{vault: 3, objectstore: 4}", "objectstore.put_get");
  plan.checks.front().kind = "roles_kept";
  plan.checks.front().subject.value = "vault.leader";
  EXPECT_THAT(why_not_on(platform, plan), HasSubstr("built-in vault (the check roles_kept vault.leader)"));
}

TEST_F(UnknownServerBesideMinio, ThePlatformFileCanAskForABuiltInComponent) {
  const TeamPlatform asked = platform_with("test_built_in: [vault]\n").value();
  ASSERT_TRUE(remember(asked, folder_));
  const TeamPlatform platform = platform_in(folder_).value().value();  // as `run --in` reads it
  EXPECT_EQ(why_not_on(platform, shipped("failover/vault-leader-killed")), "");
  EXPECT_EQ(why_not_on(platform, plan_of("{vault: 3}", "vault.register")), "");
  EXPECT_THAT(why_not_on(platform, plan_of("{postgres: 3}", "postgres.append")),
              testing::HasSubstr("`test_built_in: [vault, postgres]`"));
  EXPECT_THAT(platform_with("test_built_in: [valut]\n").error().message(), testing::HasSubstr("platform.yaml:2:17: "));
}

TEST(TeamPlatform, LoadsAndChecksOfBuiltInComponentsAreOmitted) {
  TeamPlatform platform;
  platform.components = {theirs("vault", 3)};
  const auto plan_with = [](const char* central) {
    const std::string text = fmt::format(
        "name: x\nabout: It works.\nstack: production\nduration: 10s\n"
        "load: [{{workload: vault.register, rate: 5/s}}, {{workload: identity.token, as: tokens, rate: 5/s}}]\n"
        "faults: [{{at: 1s, do: restart, target: vault.leader}}]\n"
        "checks: [{{linearizable: vault.register}}, {{availability: tokens, at_least: 90%}}]\n"
        "fails_when: {{about: Broken., set: [stack.vault.attended=false], checks: [{}]}}\n",
        central);
    return language::make_plan({.file = "x.yaml", .text = text}, language::standard_vocabulary()).value();
  };
  EXPECT_THAT(why_not_on(platform, plan_with("availability")), testing::HasSubstr("the built-in identity"));
  language::Plan plan = plan_with("linearizable");
  EXPECT_EQ(why_not_on(platform, plan), "");
  const std::vector<Clue> notes = omit_built_in(platform, plan);
  ASSERT_EQ(notes.size(), 1U);
  EXPECT_THAT(notes[0].fact, testing::HasSubstr("the load tokens; `test_built_in: [identity]`"));
  ASSERT_EQ(plan.load.size(), 1U);
  EXPECT_EQ(*plan.load[0].workload, "vault.register");
  ASSERT_EQ(plan.checks.size(), 1U);
  EXPECT_EQ(plan.checks[0].kind, "linearizable");

  platform.built_in = {"identity"};
  plan = plan_with("availability");
  EXPECT_EQ(why_not_on(platform, plan), "");
  EXPECT_THAT(omit_built_in(platform, plan), testing::IsEmpty());
  EXPECT_EQ(plan.load.size(), 2U);
}

TEST(TeamPlatform, TheFirstScenarioRunsOnAPlatformThatHasOnlyVault) {
  const auto plan = language::make_plan({.file = home_folder() / "scenarios/failover/vault-leader-killed.yaml"},
                                        language::standard_vocabulary());
  EXPECT_EQ(why_not_on(foreseen_with({}), plan.value()), "");
}

TEST(TeamPlatform, OnlyTheBuiltInComponentsThatAreNeededStay) {
  using testing::UnorderedElementsAre;
  const auto left = [](const FoundComponent& found, language::Plan plan, std::vector<std::string> built_in = {}) {
    TeamPlatform platform;
    platform.components = {found};
    platform.built_in = std::move(built_in);
    static_cast<void>(omit_built_in(platform, plan));
    EXPECT_EQ(why_not_on(platform, plan), "") << "it can be replayed";
    std::vector<std::string> names;
    for (const auto& component : plan.stack.components) names.push_back(component.name);
    return names;
  };
  const auto first = language::make_plan({.file = home_folder() / "scenarios/failover/vault-leader-killed.yaml"},
                                         language::standard_vocabulary());
  EXPECT_THAT(left(theirs("vault", 3), first.value()), UnorderedElementsAre("vault"));
  EXPECT_THAT(left(theirs("vault", 3), first.value(), {"identity"}),
              UnorderedElementsAre("vault", "identity", "postgres", "dcs", "loadbalancer"));
  EXPECT_THAT(left(theirs("objectstore", 4), plan_of("{objectstore: 4}", "objectstore.put_get")),
              UnorderedElementsAre("objectstore"));
  EXPECT_THAT(left(theirs("vault", 3), plan_of("{application: 1, objectstore: 1}", "application.secret")),
              UnorderedElementsAre("vault", "application"));
}

TEST(TeamPlatform, AVersionOfPatroniCannotBeAskedOfTheirs) {
  EXPECT_THAT(why_not("{postgres: {nodes: 3, patroni: 3.1.0}}", "postgres.append"),
              testing::HasSubstr("stack.postgres.patroni is 3.1.0"));
}

}  // namespace
}  // namespace chamber
