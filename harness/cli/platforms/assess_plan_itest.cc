// The failures and alerts that `chamber assess --plan-only` chooses for a platform.
#include "harness/cli/platforms/test_repository.h"

namespace chamber::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kRuleForBooks = R"(---
{apiVersion: monitoring.coreos.com/v1, kind: PrometheusRule, metadata: {name: books},
 spec: {groups: [{name: g, rules: [{alert: Down, expr: up == 0}]}]}})";

class AssessPlan : public RepositoryTest {
 protected:
  void put_database(const std::string& more_spec, const std::string& more_objects) {
    put("db.yaml", "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: books}, spec: {instances: 3, " +
                       more_spec + "}}\n" + more_objects);
    put_platform("source: [{helm: " + (cases() / "10-operator-not-ready-yet/operator").string() +
                 "}, {manifests: ../db.yaml, namespace: team}]");
  }
  std::string planned(const std::string& on, bool as_json = false) {
    std::vector<std::string> words{"assess", "--on", on, "--plan-only"};
    if (as_json) words.insert(words.begin(), "--json");
    const Ended ended = chamber(words);
    EXPECT_EQ(ended.code, 0) << ended.err;
    return ended.out;
  }
};

TEST_F(AssessPlan, TestsThePlatformsRulesWithTheOperatorsMonitor) {
  put_database("monitoring: {enablePodMonitor: true}", kRuleForBooks);
  EXPECT_THAT(planned(platform()),
              AllOf(Not(HasSubstr("No alert")), Not(HasSubstr("not applied")), Not(HasSubstr("not run: "))));
  EXPECT_THAT(planned(platform(), true), HasSubstr("stack.metrics="));
}

TEST_F(AssessPlan, SaysWhyNoAlertIsTested) {
  put_database("monitoring: {enablePodMonitor: true}", "");
  EXPECT_THAT(planned(platform()), HasSubstr("No alert will be tested, because your platform has no PrometheusRule"));
  put_database("", kRuleForBooks);
  EXPECT_THAT(planned(platform()), HasSubstr("because your platform has no ServiceMonitor or PodMonitor"));
  EXPECT_THAT(planned(platform(), true), Not(HasSubstr("stack.metrics=")));
  EXPECT_THAT(planned("local"), HasSubstr("No alert will be tested, because no rules were given"));
}

TEST_F(AssessPlan, LosesAStandbyWithoutSynchronousReplicationToo) {
  put_database("", "");
  EXPECT_THAT(planned(platform()), HasSubstr("\npostgres-standby-lost "));
}

TEST_F(AssessPlan, GivesTheReasonForAFailureThatOnlyPatroniAllows) {
  put_database("", "");
  EXPECT_THAT(planned(platform()), HasSubstr("postgres.hang-recovery only under Patroni"));
}

TEST_F(AssessPlan, MentionsNoFailureThatCannotHappen) {
  put_database("", "");
  EXPECT_THAT(planned(platform(), true), AllOf(HasSubstr("postgres-api-lost"), HasSubstr("postgres-node-drained"),
                                               Not(HasSubstr("etcd")), Not(HasSubstr("vault-"))));
  EXPECT_THAT(planned("local", true), AllOf(HasSubstr("postgres-etcd-lost"), Not(HasSubstr("api-lost")),
                                            Not(HasSubstr("node-drained")), Not(HasSubstr("pod-deleted"))));
}

TEST_F(AssessPlan, LosesAKubernetesNodeInPlaceOfAHost) {
  put_database("", "");
  EXPECT_THAT(planned(platform()), AllOf(HasSubstr("\npostgres-node-lost "), Not(HasSubstr("host-lost"))));
  EXPECT_THAT(planned("local"), AllOf(HasSubstr("\npostgres-host-lost "), Not(HasSubstr("node-lost"))));
}

}  // namespace
}  // namespace chamber::test
