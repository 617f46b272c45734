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
  expect_found("pool-survives-stalled-commits", "retry", "no_lost_acks", "of them committed");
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

}  // namespace
}  // namespace chamber::test
