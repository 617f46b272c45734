// A team's own PostgreSQL, MinIO and ZITADEL: installed from a platform file, found, and tested by a shipped scenario.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "harness/base/test_capability.h"
#include "harness/cli/on_kind/test_kind_cells.h"

namespace chamber::test {
namespace {

using nlohmann::json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::StartsWith;

// The text under `key` of each object in a list.
std::vector<std::string> each(const json& list, const char* key) {
  std::vector<std::string> texts;
  for (const json& object : list) texts.push_back(object.at(key).get<std::string>());
  return texts;
}

// Where the servers of a component came from, according to run.json: "minio/minio, helm/minio: 4 nodes".
std::vector<std::string> origins_of(const json& record, const std::string& component) {
  std::vector<std::string> origins;
  for (const json& engine : record.at("engines")) {
    if (engine.at("component") != component) continue;
    origins.push_back(fmt::format("{}: {} nodes", engine.at("source").get<std::string>(), engine.at("nodes").size()));
  }
  return origins;
}

class TeamComponents : public KindCells {
 protected:
  // Copies NAME_of_others.yaml to NAME.yaml beside the platform file, with its ${…} values filled in.
  void write_manifests(const std::string& name, int postgres_nodes = 1) {
    const kind::ServerImage& postgres = images_.servers.at("postgresql");
    const std::map<std::string, std::string> values{
        {"${POSTGRES_IMAGE}", postgres.image},
        {"${POSTGRES_BIN}", fs::path(postgres.programs.at("postgres")).parent_path().string()},
        {"${POSTGRES_NODES}", std::to_string(postgres_nodes)},
        {"${VAULT_IMAGE}", images_.servers.at("vault").image},
        {"${MINIO_IMAGE}", images_.servers.at("minio").image},
        {"${STANDIN_IMAGE}", images_.servers.at("standin").image}};
    std::string text = text_of("harness/cli/on_kind/" + name + "_of_others.yaml");
    for (const auto& [placeholder, value] : values) {
      for (auto at = text.find(placeholder); at != std::string::npos; at = text.find(placeholder, at + value.size())) {
        text.replace(at, placeholder.size(), value);
      }
    }
    write(name + ".yaml", text);
  }

  // Runs a scenario on one Kubernetes node with these sources, and expects that nothing is left.
  Ended run_on(const std::string& sources, std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), "run");
    arguments.insert(arguments.end(), {"--on", write("platform.yaml", "kubernetes: {nodes: 1}\nsource:\n" + sources)});
    Ended run = chamber(arguments);
    const auto clean = nothing_more_than(before_);
    EXPECT_TRUE(clean) << clean.error().message();
    expect_tidy(only_folder());
    return run;
  }

  [[nodiscard]] std::vector<std::string> passed_checks() const {
    const json verdict = json_of(only_folder() / "verdict.json");
    std::vector<std::string> checks;
    for (const json& result : verdict.at("results")) {
      if (result.at("judgement") == "pass") checks.push_back(result.at("check").get<std::string>());
    }
    return checks;
  }
};

TEST_F(TeamComponents, APatroniClusterIsFoundAndFailsOver) {
  write_manifests("postgres", 2);
  // The scenario is written for three nodes.
  const Ended run = run_on("  - {manifests: postgres.yaml, namespace: database}\n", {"postgres-primary-host-lost"});
  if (starved(run)) CHAMBER_LACKS(run.out);
  ASSERT_EQ(run.code, 0) << run.err << run.out;
  const json record = json_of(only_folder() / "run.json");
  EXPECT_THAT(each(record.at("platform").at("found"), "text"),
              IsSupersetOf({"postgres of patroni/patroni, kubernetes/, 2 nodes",
                            "clients go to orders.database.svc:5432", "Patroni's configuration"}));
  EXPECT_THAT(origins_of(record, "postgres"), ElementsAre("patroni/patroni, kubernetes/: 2 nodes"));
  EXPECT_THAT(each(record.at("engines"), "component"), ElementsAre("postgres", "harness"))
      << "the built-in etcd and HAProxy must not run";
  EXPECT_EQ(record.at("stack").at("components"), json({{"postgres", 2}}));
  EXPECT_GT(record.at("platform").at("stretched").get<double>(), 1);
  EXPECT_THAT(record.at("platform").at("why_stretched").get<std::string>(), HasSubstr("ttl is 10 s"));
  EXPECT_THAT(each(record.at("faults"), "resolved"), ElementsAre(StartsWith("postgres-"), StartsWith("postgres-")));
  EXPECT_THAT(passed_checks(), IsSupersetOf({"no_lost_acks postgres.append", "outage postgres.append",
                                             "roles_changed postgres.primary", "faults proved", "nodes recovered"}));
}

TEST_F(TeamComponents, AWrongProcessNameOfPostgresIsRefused) {
  write_manifests("postgres");
  const Ended run = run_on("  - {manifests: postgres.yaml, namespace: database}\npostgres: {process: other}\n",
                           {"postgres-killed-and-back"});
  EXPECT_EQ(run.code, 2) << run.err << run.out;
  EXPECT_THAT(run.err, HasSubstr("postgres-0 has no process named other"));
}

TEST_F(TeamComponents, AWrongProcessNameOfMinioIsRefused) {
  write_manifests("small_stores");
  const Ended run = run_on("  - {manifests: small_stores.yaml, namespace: home}\nobjectstore: {process: other}\n",
                           {"objectstore-killed-and-back"});
  EXPECT_EQ(run.code, 2) << run.err << run.out;
  EXPECT_THAT(run.err, HasSubstr("objectstore-0 has no process named other"));
}

TEST_F(TeamComponents, AMinioIsFoundAndServesOverAThinLink) {
  write_manifests("minio");
  // No scenario that kills a node: if MinIO dies during a request, that object stays locked for up to two minutes, so
  // the verdict depends on the moment of the kill.
  const Ended run = run_on("  - manifests: minio.yaml\n", {"thin-link-to-objectstore"});
  if (starved(run)) CHAMBER_LACKS(run.out);
  ASSERT_EQ(run.code, 0) << run.err << run.out;
  const json record = json_of(only_folder() / "run.json");
  EXPECT_THAT(
      each(record.at("platform").at("found"), "text"),
      IsSupersetOf({"objectstore of minio/minio, helm/minio, 4 nodes", "clients go to files.storage.svc:9000"}));
  EXPECT_THAT(origins_of(record, "objectstore"), ElementsAre("minio/minio, helm/minio: 4 nodes"));
  EXPECT_EQ(record.at("stack").at("components"), json({{"objectstore", 4}})) << "nothing needs the built-in Vault";
  EXPECT_THAT(each(record.at("faults"), "resolved"), ElementsAre(StartsWith("objectstore-")));
  EXPECT_THAT(passed_checks(), IsSupersetOf({"no_lost_acks objectstore.put_get", "availability objectstore.put_get",
                                             "faults proved", "nodes recovered"}));
}

// The team's MinIO requests half of a machine with two cores.
TEST_F(TeamComponents, BuiltInPodsFitBesideATeamsCpuRequests) {
  write_manifests("minio");
  const std::string scenario = write("mixed.yaml", R"(name: mixed
about: The built-in Vault runs beside the team's MinIO.
stack: {vault: 3, objectstore: 4}
load:
  - {workload: vault.register, rate: 20/s, keys: 5}
  - {workload: objectstore.put_get, rate: 10/s, keys: 5}
duration: 8s
checks: [{no_lost_acks: vault.register}, {no_lost_acks: objectstore.put_get}]
)");
  const Ended run = run_on("  - manifests: minio.yaml\ntest_built_in: [vault]\n", {scenario});
  ASSERT_EQ(run.code, 0) << run.err << run.out;
  const json record = json_of(only_folder() / "run.json");
  EXPECT_THAT(origins_of(record, "objectstore"), ElementsAre("minio/minio, helm/minio: 4 nodes"));
  EXPECT_THAT(origins_of(record, "vault"), ElementsAre(HasSubstr("3 nodes")));
}

// The pods run chamber's stand-in, not ZITADEL. This tests how chamber finds and drives a deployment shaped like
// ZITADEL's chart, and says nothing about ZITADEL itself.
TEST_F(TeamComponents, AStandInDeployedLikeZitadelIsFoundWithItsDatabaseAndLosesANode) {
  write_manifests("postgres");
  write_manifests("zitadel");
  // Helm waits for the chart's setup Job, which is a hook. With plain manifests the platform file has to.
  const Ended run = run_on(
      "  - manifests: postgres.yaml\n  - manifests: zitadel.yaml\n"
      "  - run: kubectl -n login wait --for=condition=complete --timeout=150s job/sso-setup\n",
      {"identity-node-killed"});
  if (starved(run)) CHAMBER_LACKS(run.out);
  // A Service has no retries, and Kubernetes seldom removes a dead endpoint within the scenario's 500 ms.
  if (run.code != 0) {
    ASSERT_EQ(run.code, 1) << run.err << run.out;
    EXPECT_THAT(run.out, testing::HasSubstr("Only some new connections failed")) << run.out;
  }
  const json record = json_of(only_folder() / "run.json");
  EXPECT_THAT(each(record.at("platform").at("found"), "text"),
              IsSupersetOf({"identity of zitadel/zitadel-charts, 2 nodes", "clients go to sso-zitadel.login.svc:8080",
                            "its issuer is https://sso.team.test", "its database is orders.database.svc"}));
  EXPECT_THAT(origins_of(record, "identity"), ElementsAre("zitadel/zitadel-charts: 2 nodes"));
  EXPECT_THAT(origins_of(record, "postgres"), ElementsAre(StartsWith("patroni/patroni, kubernetes/")));
  EXPECT_THAT(each(record.at("faults"), "resolved"), ElementsAre(StartsWith("identity-")));
  EXPECT_THAT(passed_checks(), IsSupersetOf({"service restored identity.token", "faults proved", "nodes recovered"}));
}

TEST_F(TeamComponents, APlainPostgresIsKilledAndComesBack) {
  write_manifests("small_postgres");
  const Ended run = run_on("  - {manifests: small_postgres.yaml, namespace: shop}\n", {"postgres-killed-and-back"});
  if (starved(run)) CHAMBER_LACKS(run.out);
  ASSERT_EQ(run.code, 0) << run.err << run.out;
  const json record = json_of(only_folder() / "run.json");
  EXPECT_THAT(origins_of(record, "postgres"), ElementsAre("the PostgreSQL image: 1 nodes"));
  EXPECT_EQ(record.at("stack").at("components"), json({{"postgres", 1}}));
  EXPECT_THAT(text_of(only_folder() / "platform.json"), testing::Not(HasSubstr("test-only-password")));
  EXPECT_THAT(passed_checks(),
              IsSupersetOf({"no_lost_acks postgres.append", "outage postgres.append", "faults proved"}));
}

TEST_F(TeamComponents, AVaultWithFileStorageAndAStandaloneMinioAreKilledAndComeBack) {
  write_manifests("small_stores");
  const std::string scenario = write("both-killed.yaml", R"(name: both-killed
about: Vault and MinIO come back with their data.
stack: {vault: 1, objectstore: 1}
load:
  - {workload: vault.register, rate: 20/s, keys: 5, timeout: 2s}
  - {workload: objectstore.put_get, rate: 20/s, keys: 5, timeout: 2s}
faults: [{at: 4s, do: kill, target: [vault.all, objectstore.all], for: 2s}]
duration: 24s
checks: [{no_lost_acks: vault.register}, {no_lost_acks: objectstore.put_get}]
)");
  const Ended run = run_on("  - {manifests: small_stores.yaml, namespace: home}\n", {scenario});
  if (starved(run)) CHAMBER_LACKS(run.out);
  ASSERT_EQ(run.code, 0) << run.err << run.out;
  const json record = json_of(only_folder() / "run.json");
  EXPECT_THAT(origins_of(record, "vault"), ElementsAre("the Vault image: 1 nodes"));
  EXPECT_THAT(origins_of(record, "objectstore"), ElementsAre("the MinIO image: 1 nodes"));
  EXPECT_THAT(passed_checks(), IsSupersetOf({"no_lost_acks vault.register", "no_lost_acks objectstore.put_get",
                                             "faults proved", "nodes recovered"}));
}

TEST_F(TeamComponents, AnUnsealerGetsTheRealSharesAndAFailedHookIsNamed) {
  write_manifests("small_stores");
  write_manifests("unsealer");
  const Ended run =
      run_on("  - manifests: small_stores.yaml\n  - manifests: unsealer.yaml\n", {"vault-unseals-unattended"});
  if (starved(run)) CHAMBER_LACKS(run.out);
  ASSERT_EQ(run.code, 4) << run.err << run.out;
  EXPECT_EQ(json_of(only_folder() / "verdict.json").at("overall"), "pass");
  for (const std::string& text :
       {run.out, text_of(only_folder() / "summary.md"), text_of(only_folder() / "report.html")})
    EXPECT_THAT(text, HasSubstr("the hook setup failed"));
}

}  // namespace
}  // namespace chamber::test
