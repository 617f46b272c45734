// The scenarios from `chamber init --service` find three classic mistakes of a database client.
#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

class FirstScenariosAtNight : public ProjectTest {
 protected:
  void expect_found(const std::string& scenario, const std::string& mistake, const std::string& check,
                    const std::string& coverage) {
    copy_in("harness/cli/services/mistaken_pool.py");
    add_service("pool", R"(needs: [postgres]
settings: {mistake: none}
environment: {DATABASE_URL: "${postgres.url}"}
workloads:
  rows: {model: append, driver: [/usr/bin/python3, mistaken_pool.py, "${mistake}"]}
)");
    ASSERT_EQ(chamber({"init", "--service", "pool"}).code, 0);
    const Ended correct = run(scenario);
    EXPECT_EQ(correct.code, 0) << correct.out << correct.err;
    EXPECT_THAT(text_of(last_run() / "summary.md"), testing::HasSubstr(coverage));
    const Ended wrong = run(scenario, {"--set", "stack.pool.mistake=" + mistake});
    EXPECT_EQ(wrong.code, 1);
    EXPECT_EQ(judgement_of(check + " pool.rows"), "fail") << wrong.out << wrong.err;
  }
};

TEST_F(FirstScenariosAtNight, FindAMissingTimeout) {
  expect_found("pool-survives-silent-host", "patient", "outage", "A host was silent");
}

TEST_F(FirstScenariosAtNight, FindARetriedCommit) {
  expect_found("pool-survives-stalled-commits", "retry", "no_lost_acks", "of them took effect");
}

TEST_F(FirstScenariosAtNight, FindReadsFromAStandby) {
  expect_found("pool-survives-lagging-standby", "replica", "no_stale_reads", "reads came within");
}

class ServiceExamples : public ProjectTest {};

TEST_F(ServiceExamples, AreValidAndListFindsThem) {
  copy_in("fixtures/service/examples/gitea");
  copy_in("fixtures/service/examples/keycloak");
  for (const std::string name : {"gitea", "keycloak"}) {
    ASSERT_EQ(chamber({"init", "--service", name}).code, 0);
    EXPECT_EQ(nlohmann::json::parse(chamber({"--json", "list", "--component", name, "--on", "local"}).out).size(), 4U);
    EXPECT_EQ(chamber({"list", "--component", name, "--on", "kind"}).out, "");
    const auto killed = nlohmann::json::parse(chamber({"--json", "list", "--component", name, "--fault", "kill"}).out);
    ASSERT_EQ(killed.size(), 1U);
    EXPECT_EQ(killed[0].at("components"), nlohmann::json::array({name, "postgres"}));
  }
  EXPECT_EQ(chamber({"list", "--component", "postgress"}).code, 2);
  EXPECT_EQ(chamber({"list", "faults", "--on", "kind"}).code, 2);
}

TEST_F(ServiceExamples, ListFindsEveryTargetOfAFault) {
  copy_in("fixtures/service/examples/keycloak");
  add_scenario("split", R"(stack: {postgres: 3, vault: 3, keycloak: 1}
load: [{workload: keycloak.api, rate: 5/s}]
faults: [{at: 5s, do: partition, target: [postgres.primary, vault-0], to: dcs.all, for: 5s}]
duration: 35s
checks: [{outage: keycloak.api, at_most: 20s}]
)");
  const auto found =
      nlohmann::json::parse(chamber({"--json", "list", "--component", "keycloak", "--fault", "partition"}).out);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].at("components"), nlohmann::json::array({"dcs", "keycloak", "postgres", "vault"}));
}

}  // namespace
}  // namespace chamber::test
