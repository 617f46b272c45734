#include "scenarios/words/cell_stack.h"

#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "fixtures/components/metrics/settings.h"
#include "fixtures/components/postgres/settings.h"
#include "fixtures/components/vault/settings.h"
#include "harness/document/parse.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

Result<chamber::Stack> cell(std::string_view text, const std::string& file = "a",
                            TeamsFiles files = TeamsFiles::kRead) {
  const Vocabulary& vocabulary = standard_vocabulary();
  document::Mistakes mistakes;
  const auto node = document::parse(text, file, mistakes);
  const auto entry = stack_shape(vocabulary).read(*node, mistakes);
  EXPECT_TRUE(entry.has_value()) << mistakes.error().message();
  return cell_stack(resolve_stack(*entry, vocabulary, mistakes), files);
}

TEST(CellStack, HasTheServersOfItsComponents) {
  const auto stack = cell("{identity: 1, metrics: 1, application: 1}");
  ASSERT_TRUE(stack.ok()) << stack.error().message();
  std::vector<std::string> names;
  for (const ServerNeed& need : stack->servers())
    names.push_back(fmt::format("{}/{}", fmt::join(need.names, "+"), need.stand_in));
  EXPECT_THAT(names,
              testing::UnorderedElementsAre("vault/", "postgresql+patroni/", "etcd/", "haproxy/", "zitadel/standin",
                                            "prometheus/", "alertmanager/", "blackbox-exporter/"));
  EXPECT_THAT(cell("{postgres: {backups: true}}")->servers(),
              testing::Contains(ServerNeed{{"postgresql", "patroni", "pgbackrest"}}));
}

TEST(CellStack, CurrentVersionsFillInThoseThatAreNotWritten) {
  using testing::Key;
  using testing::Pair;
  using testing::UnorderedElementsAre;
  EXPECT_THAT(cell("{vault: 1, postgres: 1}")->versions, testing::IsEmpty());
  const auto current = cell("{versions: current, vault: 1, postgres: 1}");
  EXPECT_THAT(current->versions, UnorderedElementsAre(Pair("vault", testing::StartsWith("2.")),
                                                      Pair("patroni", testing::StartsWith("4.")), Key("kubernetes")));
  EXPECT_EQ(current->settings<PostgresSettings>().ttl, std::chrono::seconds(20));
  EXPECT_THAT(cell("{versions: current, postgres: {manager: cloudnative-pg}}")->versions,
              UnorderedElementsAre(Key("cloudnative-pg"), Key("kubernetes")));
  EXPECT_THAT(cell("{vault: {version: current}, postgres: {version: current}}")->versions,
              UnorderedElementsAre(Key("vault")));
  EXPECT_THAT(
      cell("{versions: current, vault: {version: pinned, seal: transit}, postgres: {patroni: pinned}}")->versions,
      UnorderedElementsAre(Key("kubernetes")));
  // The transit Vault shares its server.
  EXPECT_EQ(cell("{versions: current, vault: {version: 1.21.1, seal: transit}}")->versions.at("vault"), "1.21.1");
}

TEST(CellStack, KeepsTheLoadBalancerBesideAnOperatorOnlyForIdentity) {
  EXPECT_EQ(cell("{postgres: {manager: cloudnative-pg}}")->nodes("loadbalancer"), 0);
  const auto stack = cell("{identity: 1, postgres: {manager: cloudnative-pg}}");
  EXPECT_EQ(stack->nodes("loadbalancer"), 1);
  EXPECT_EQ(stack->nodes("dcs"), 0);
}

TEST(CellStack, CarriesSettings) {
  const auto stack = cell(
      "{vault: {nodes: 3, performance_multiplier: 5, broken: drops_acknowledged_writes}, identity: {nodes: 1, engine: "
      "standin},"
      " postgres: {nodes: 3, replication: strict, ttl: 30s, fsync: false}}");
  ASSERT_TRUE(stack.ok()) << stack.error().message();
  EXPECT_EQ(stack->settings<VaultSettings>().performance_multiplier, 5);
  EXPECT_TRUE(stack->is_broken("vault", "drops_acknowledged_writes"));
  EXPECT_EQ(stack->instances.at("identity").engine, "standin");
  EXPECT_TRUE(stack->settings<PostgresSettings>().synchronous());
  EXPECT_TRUE(stack->settings<PostgresSettings>().strict());
  EXPECT_FALSE(stack->settings<PostgresSettings>().fsync);
  EXPECT_EQ(stack->settings<PostgresSettings>().ttl, std::chrono::seconds(30));
  EXPECT_EQ(stack->nodes("objectstore"), 0);
  EXPECT_FALSE(cell("{postgres: {nodes: 1, replication: asynchronous}}")->settings<PostgresSettings>().synchronous());
}

TEST(CellStack, CarriesATeamsAlertRulesFromBesideTheScenario) {
  const std::filesystem::path folder = std::filesystem::path(testing::TempDir()) / "chamber-rules-test";
  std::filesystem::create_directories(folder);
  std::ofstream(folder / "ours.yml") << "\xEF\xBB\xBFgroups: []\r\n";
  const std::string scenario = (folder / "a.yaml").string();
  const auto stack = cell("{vault: 1, metrics: {nodes: 1, rules: ours.yml}}", scenario);
  ASSERT_TRUE(stack) << stack.error().message();
  EXPECT_EQ(stack->settings<MetricsSettings>().rules, std::string("groups: []\r\n") + MetricsSettings::kRuleFileEnd);

  const auto missing = cell("{vault: 1, metrics: {nodes: 1, rules: theirs.yml}}", scenario);
  ASSERT_FALSE(missing);
  EXPECT_EQ(missing.error().kind(), ErrorKind::kInput);
  EXPECT_THAT(missing.error().message(), testing::StartsWith(scenario + ":1:39: "));
  EXPECT_THAT(missing.error().message(), testing::HasSubstr((folder / "theirs.yml").string()));
  EXPECT_TRUE(cell("{vault: 1, metrics: {nodes: 1, rules: theirs.yml}}", scenario, TeamsFiles::kNamed));

  std::ofstream(folder / "board.json") << "{\n  \"panels\": [,]\n}";
  const auto wrong = cell("{vault: 1, metrics: {nodes: 1, dashboard: board.json}}", scenario);
  ASSERT_FALSE(wrong);
  EXPECT_THAT(wrong.error().message(), testing::HasSubstr("board.json:2:14: this is not JSON"));
  std::filesystem::remove_all(folder);
}

TEST(CellStack, NamesTheServersThatMustHaveAVersion) {
  const auto stack = cell("{vault: {nodes: 1, version: 1.21.1}, postgres: {nodes: 1, version: 15}, identity: 1}");
  ASSERT_TRUE(stack.ok()) << stack.error().message();
  EXPECT_EQ(stack->server("vault"), "vault@1.21.1");
  EXPECT_EQ(stack->server("postgresql"), "postgresql@15");
  EXPECT_EQ(stack->server("patroni"), "patroni");
  EXPECT_EQ(stack->server("zitadel"), "zitadel");
}

TEST(CellStack, NamesTheServersThatItsUpgradesGoOnWith) {
  const PlanRequest request{
      .file = "a.yaml",
      .text =
          "name: a\nabout: Upgrades.\nstack: {vault: 3, postgres: 3, objectstore: 4, identity: 2}\n"
          "load: [{workload: vault.register, rate: 1/s}]\nduration: 9s\nfaults:\n"
          "  - {at: 1s, do: upgrade, target: vault.all, to: 1.21.1}\n"
          "  - {at: 1s, do: upgrade, target: postgres-0, to: 3.3.11}\n"
          "  - {at: 1s, do: upgrade, target: identity.all, to: 4.13.1}\n"
          "  - {at: 1s, do: postgres.upgrade, to: 17}\n"
          "  - {at: 1s, do: partition, target: vault-0, to: vault-1, for: 1s}\n"
          "checks: [{linearizable: vault.register}]\n",
      .overrides = {}};
  const auto plan = make_plan(request, standard_vocabulary());
  ASSERT_TRUE(plan) << plan.error().message();
  EXPECT_EQ(upgrades_of(*plan),
            (std::set<std::string, std::less<>>{"patroni@3.3.11", "postgresql@17", "vault@1.21.1", "zitadel@4.13.1"}));
  EXPECT_EQ(exchanged_server("dcs"), "");
}

TEST(CellStack, AVersionOfIdentityIsTheRealServersUnlessTheStandInIsAskedFor) {
  EXPECT_EQ(cell("{identity: {nodes: 1, version: 4}}")->server("zitadel"), "zitadel@4");
  EXPECT_EQ(cell("{identity: {nodes: 1, engine: standin, version: 0.1}}")->server("standin"), "standin@0.1");
}

TEST(CellStack, PatroniHasAVersionOfItsOwn) {
  const auto stack = cell("{postgres: {nodes: 2, version: 15, patroni: 3.1.0}}");
  ASSERT_TRUE(stack.ok()) << stack.error().message();
  EXPECT_EQ(stack->server("patroni"), "patroni@3.1.0");
  EXPECT_EQ(stack->server("postgresql"), "postgresql@15");
  EXPECT_EQ(cell("{postgres: {patroni: 3.10}}")->server("patroni"), "patroni@3.10");
  EXPECT_EQ(cell("{postgres: 2}")->server("patroni"), "patroni");
  const auto wrong = stack_of({.file = "a", .text = "stack: {postgres: {patroni: latest}}"}, standard_vocabulary());
  ASSERT_FALSE(wrong.ok());
  EXPECT_EQ(wrong.error().message(), "a:1:19: patroni is \"latest\", which is not a version; write one such as 3.1.0");
}

}  // namespace
}  // namespace chamber::language
