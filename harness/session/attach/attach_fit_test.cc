#include "harness/session/attach/attach_fit.h"

#include <gmock/gmock.h>

#include "fixtures/substrates/attach/test_cluster.h"
#include "harness/base/home.h"
#include "harness/session/attach/blast_radius.h"
#include "scenarios/runner/chaos_plan.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

class AttachFit : public testing::Test {
 protected:
  AttachedPlatform examined() {
    return AttachedPlatform::examine({attach::test_file(settings_), cluster_.client, std::nullopt}).value();
  }
  static language::Plan plan_for(const std::string& name, const std::vector<std::string>& overrides = {}) {
    return language::make_plan({.file = home_folder() / "scenarios" / (name + ".yaml"), .overrides = overrides},
                               language::standard_vocabulary())
        .value();
  }
  std::string why(const std::string& name, const std::vector<std::string>& overrides = {}) {
    return why_not_attached(examined(), plan_for(name, overrides), PlanTimes::kAsWritten);
  }
  std::string why_fault(const std::string& fault) {
    return why("failover/vault-leader-isolated", {"faults=[" + fault + "]"});
  }
  void expect_refusal(const std::string& fault, const std::string& reason) {
    EXPECT_THAT(why_fault(fault), testing::HasSubstr(reason)) << fault;
  }

  static constexpr const char* kKill = "{at: 1s, do: kill, target: vault.leader, for: 5s}";
  static constexpr const char* kPause = "{at: 1s, do: pause, target: vault.leader, for: 5s}";
  static constexpr const char* kDelete = "{at: 1s, do: delete_pod, target: vault.leader}";
  attach::TestCluster cluster_;
  std::string settings_ = "  faults: pod\n";
};

TEST_F(AttachFit, AFaultNeedsItsLevelInTheFileAndInTheConsent) {
  EXPECT_EQ(why_fault(kKill), "");
  settings_ = "  faults: api\n";
  expect_refusal(kKill, "`faults: pod`");
  EXPECT_EQ(why_fault(kDelete), "");
  cluster_.objects["/api/v1/namespaces/vault"]["metadata"]["annotations"]["chamber/consent"] =
      "u-1 none until 2999-01-01";
  expect_refusal(kDelete, "consents to none");
  EXPECT_THAT(why("failover/vault-step-down"), testing::HasSubstr("consents to none"));
}

TEST_F(AttachFit, KeysDisksAndKubernetesNodesAreNeverTouched) {
  for (const char* const fault :
       {"{at: 1s, do: vault.seal, target: vault.leader, for: 5s}", "{at: 1s, do: vault.generate-root}",
        "{at: 1s, do: vault.rotate-barrier}", "{at: 1s, do: vault.restore}",
        "{at: 1s, do: lose_power, target: vault.leader, for: 5s}", "{at: 1s, do: wipe, target: vault.leader, for: 5s}",
        "{at: 1s, do: replace, target: vault.leader, for: 5s}",
        "{at: 1s, do: cordon, target: vault.leader, for: 5s}"}) {
    expect_refusal(fault, "does not do that");
  }
  EXPECT_THAT(why("security/audit-complete-through-failover"), testing::HasSubstr("unprivileged account"));
  EXPECT_THAT(why("failover/vault-step-down", {"stack.vault.broken=loses_audit_lines"}),
              testing::HasSubstr("does not break your vault"));
  EXPECT_THAT(why("failover/vault-step-down", {"broken=clean_up_fails"}), testing::HasSubstr("must not attach"));
}

TEST_F(AttachFit, LimitsOnResourcesAreRefused) {
  EXPECT_THAT(
      why("failover/vault-step-down", {"checks=[{resource_use: vault, cpu: 1}]", "fails_when.checks=[linearizable]"}),
      testing::HasSubstr("an attached run cannot see"));
}

TEST_F(AttachFit, AScenariosOwnCommandsAreRefused) {
  expect_refusal("{at: 1s, do: run, command: vault status}", "need an administrator's logins");
  for (const char* const more : {"setup=[{run: vault status}]", "checks=[{command: vault status}]"}) {
    EXPECT_THAT(why("failover/vault-step-down", {more, "fails_when.checks=[linearizable]"}),
                testing::HasSubstr("need an administrator's logins"));
  }
}

TEST_F(AttachFit, TheKubernetesApiIsNeverTakenAway) {
  expect_refusal("{at: 1s, do: stop_api, for: 5s}", "does not do that");
  expect_refusal("{at: 1s, do: partition, target: vault.leader, to: kubernetes.api, for: 5s}", "with a platform file");
}

TEST_F(AttachFit, OnlyOneNodeOfAComponentIsHurt) {
  expect_refusal("{at: 1s, when: {role: vault.leader}, within: 1s, do: kill, target: vault-0, for: 4s}", "fixed times");
  expect_refusal("{at: 1s, do: kill, target: vault.leader, for: 5s, until: vault.elected}", "fixed times");
  expect_refusal("{at: 1s, do: kill, target: vault.standby, for: 5s}", "only one node");
  expect_refusal(std::string(kKill) + ", {at: 2s, do: pause, target: vault.standby.one, for: 5s}", "overlaps");
  EXPECT_EQ(why("failover/vault-leader-host-lost"), "");
}

TEST_F(AttachFit, PodsThatAFaultWouldHarmTooMuchAreRefused) {
  cluster_.objects["/api/v1/namespaces/vault/services/vault-active"]["spec"]["clusterIP"] = "None";
  expect_refusal(kDelete, "keeps the pods' addresses");
  cluster_.pod(1)["spec"]["hostNetwork"] = true;
  expect_refusal(kPause, "hostNetwork");
}

TEST_F(AttachFit, APlatformWithAMissingPodIsRefused) {
  cluster_.pod(2)["status"]["phase"] = "Pending";
  expect_refusal(kPause, "is not complete");
}

TEST_F(AttachFit, ALimitRefusesAScenarioAndNeverLowersIt) {
  settings_ = "  faults: pod\n  limits: {rate: 50/s}\n";
  expect_refusal(kPause, "its load is 150/s, and limits.rate is 50/s");
  settings_ = "  faults: pod\n  limits: {run: 10s}\n";
  expect_refusal(kPause, "limits.run");
  settings_ = "  faults: pod\n  limits: {fault: 6s}\n";
  EXPECT_EQ(why_fault(kPause), "");
  cluster_.configure(
      "seal \"transit\" {}\nstorage \"raft\" { performance_multiplier = 5 }\n");  // its faults last longer
  expect_refusal(kPause, "limits.fault");
}

TEST_F(AttachFit, AScenarioAboutWhatIsNotConnectedIsRefused) {
  EXPECT_THAT(why("delivery/secret-arrives-after-failover"), testing::HasSubstr("cannot attach to application"));
  EXPECT_THAT(why("failover/postgres-switchover"), testing::HasSubstr("no postgres"));
}

TEST_F(AttachFit, ChaosDrawsOnlyWhatIsAllowed) {
  cluster_.configure("storage \"raft\" { performance_multiplier = 1 }\n");
  const AttachedPlatform platform = examined();
  ChaosPlanRequest request{
      .length = std::chrono::minutes(20), .seed = 1, .scenarios = {home_folder() / "scenarios"}, .on = kKind};
  request.allows = [&](const std::string& kind, const std::string& component) {
    return why_fault_refused(platform, kind, component).empty();
  };
  const ChaosPlan made = make_chaos_plan(request, language::standard_vocabulary()).value();
  ASSERT_FALSE(made.schedule.faults.empty());
  for (const DrawnFault& fault : made.schedule.faults) {
    EXPECT_EQ(fault.component, "vault");
    EXPECT_THAT(fault.kind, testing::AnyOf("pause", "partition", "delay", "loss"));
  }
}

// The harness has no token here, so no peer counts as healthy.
TEST_F(AttachFit, TheGuardRefusesAFaultAndNoticesOtherFailures) {
  const AttachedPlatform attached = examined();
  const auto substrate =
      attach::AttachedSubstrate::open(cluster_.api(), attached.cluster.file, attached.survey.components, {}).value();
  const auto platform =
      Platform::connect(definitions(), {attached.survey.components, "r00000000", {}, {}}, *substrate).value();
  StopConditions conditions{std::stop_source()};
  BlastRadius guard(attached, *platform, *substrate, conditions, {});
  const language::Plan plan = plan_for("failover/vault-leader-isolated", {std::string("faults=[") + kDelete + "]"});
  const auto refusal = [&](const std::vector<std::string>& nodes) {
    return guard.admit(plan.faults.front(), nodes, now()).error().message();
  };
  EXPECT_THAT(refusal({"vault-0", "vault-1"}), testing::HasSubstr("would hit 2 nodes"));
  EXPECT_THAT(refusal({"vault-0"}), testing::HasSubstr("vault-1"));
  cluster_.pod(1)["status"]["conditions"][0]["status"] = "False";
  EXPECT_THAT(refusal({"vault-0"}), testing::HasSubstr("vault-1 is not ready"));
  ASSERT_TRUE(guard.check_other_nodes());
  cluster_.pod(2)["status"]["containerStatuses"][0]["restartCount"] = 1;
  EXPECT_THAT(guard.check_other_nodes().error().message(), testing::HasSubstr("vault/vault-2 has restarted"));
  EXPECT_THAT(cluster_.calls, testing::Each(testing::ContainsRegex("^GET |dryRun=All$")));
}

}  // namespace
}  // namespace chamber
