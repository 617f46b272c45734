#include "scenarios/runner/nodes/crash_watch.h"

#include <gmock/gmock.h>

#include "harness/check/testing/test_histories.h"
#include "scenarios/runner/checks_of.h"
#include "scenarios/runner/nodes/crash_rules.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

// The fault is on vault-0 from 10 s to 12 s.
CheckResult crash_result(const std::string& fault, std::int64_t at_s, const ServerCrash& crash,
                         const std::string& skipped = "[]") {
  const std::string length = fault.starts_with("crash") ? "" : "for: 2s, ";
  const auto plan = language::make_plan(
      {.file = "scenarios/failover/vault-disk-full.yaml",
       .overrides = {"stack.vault.nodes=3", "stack.postgres=1",
                     "faults=[{at: 10s, " + length + "target: vault-0, do: " + fault + "}]",
                     "checks=[{outage: vault.register, at_most: 9s}]", "skip_invariants=" + skipped}},
      language::standard_vocabulary());
  EXPECT_TRUE(plan) << plan.error().message();
  HistoryBuilder run;
  run.event(0, CrashesWatched{3});
  const FaultId id{"a fault", *plan.value().faults.front().kind, {"vault-0"}, 0};
  run.event(10'000, FaultStart{id});
  run.event(12'000, FaultEnd{id});
  run.event(at_s * 1000, crash);
  std::vector<Check> checks = checks_of(plan.value(), {}, {}).value();
  std::erase_if(checks, [](const Check& check) { return check.name != kNoServerCrashed; });
  EXPECT_FALSE(checks.at(0).applies(History()));
  return run_checks(run.history(), checks).results.back();
}

TEST(NoServerCrashed, AFaultThatTakesADependencyAwayExplainsAnExitForAWhile) {
  ServerCrash exited{"identity-0", "zitadel ended with exit code 1", true};
  EXPECT_EQ(crash_result("pause", 9, exited).judgement, Judgement::kFail);
  EXPECT_EQ(crash_result("pause", 40, exited).judgement, Judgement::kPass);
  EXPECT_EQ(crash_result("pause", 50, exited).judgement, Judgement::kFail);
  EXPECT_EQ(crash_result("delay, add: 5ms", 11, exited).judgement, Judgement::kFail);
  EXPECT_EQ(crash_result("partition, to: postgres.all", 11, exited).judgement, Judgement::kFail);
  exited.uncertainty = std::chrono::seconds(22);
  EXPECT_EQ(crash_result("pause", 50, exited).judgement, Judgement::kPass);
}

TEST(NoServerCrashed, NoOtherFaultExplainsAnExit) {
  for (const char* const node : {"vault-1", "postgres-0"})
    EXPECT_EQ(crash_result("kill", 11, {node, "it ended", true}).judgement, Judgement::kFail) << node;
  const ServerCrash own{"vault-0", "it ended", true};
  EXPECT_EQ(crash_result("stall_disk, add: 1ms", 11, own).judgement, Judgement::kFail);
  EXPECT_EQ(crash_result("partition", 11, own).judgement, Judgement::kPass);
  EXPECT_EQ(crash_result("lose_power", 11, own).judgement, Judgement::kPass);
  EXPECT_EQ(crash_result("kill", 11, own).to_accept,
            "`skip_invariants: [{check: no server crashed, because: YOUR REASON}]`");
  EXPECT_EQ(crash_result("kill", 11, {"vault-0", "it was restarted", true, kRestartUncertainty}).judgement,
            Judgement::kPass);
}

TEST(NoServerCrashed, ASwitchoverExplainsTheRestartOfADatabasesContainer) {
  const auto plan =
      language::make_plan({.file = "scenarios/assess/postgres-hands-over.yaml"}, language::standard_vocabulary());
  const FaultRecord switchover{{}, 0, "postgres.switchover"};
  const auto is_explained = [&](const ServerCrash& crash) {
    return crash_rules(plan.value()).exits(crash, {&switchover}) != nullptr;
  };
  EXPECT_TRUE(is_explained({"postgres-0", "it was restarted", true, kRestartUncertainty}));
  EXPECT_FALSE(is_explained({"postgres-0", "it ended", true}));
  EXPECT_FALSE(is_explained({"dcs-0", "it was restarted", true, kRestartUncertainty}));
}

TEST(NoServerCrashed, TheKillOfOneProgramExplainsOnlyAPromptExitOfItsNode) {
  const char* const fault = "crash, program: vault";
  EXPECT_EQ(crash_result(fault, 11, {"vault-0", "it ended", true}).judgement, Judgement::kPass);
  EXPECT_EQ(crash_result(fault, 30, {"vault-0", "it ended", true}).judgement, Judgement::kFail);
  EXPECT_EQ(crash_result(fault, 11, {"vault-1", "it ended", true}).judgement, Judgement::kFail);
  EXPECT_EQ(crash_result(fault, 11, {"vault-0", "it panicked"}).judgement, Judgement::kFail);
}

TEST(NoServerCrashed, OnlyAFaultOfItsOwnDiskOrMemoryExplainsAPanic) {
  const ServerCrash panic{"vault-0", "vault logged \"panic: \xff\""};
  for (const char* const fault : {"fill_disk", "fail_disk", "limit_memory"}) {
    EXPECT_EQ(crash_result(fault, 11, panic).judgement, Judgement::kPass) << fault;
    EXPECT_EQ(crash_result(fault, 30, panic).judgement, Judgement::kFail) << fault;
  }
  EXPECT_EQ(crash_result("fail_disk, how: damaged", 90, panic).judgement, Judgement::kPass);
  EXPECT_EQ(crash_result("lose_power", 11, panic).judgement, Judgement::kFail);
  const CheckResult elsewhere = crash_result("fail_disk", 11, {"vault-1", "it panicked"});
  EXPECT_THAT(elsewhere.violations.at(0).nodes, testing::ElementsAre("vault-1"));
  EXPECT_EQ(elsewhere.violations.at(0).detail, "vault-1: it panicked");
}

TEST(NoServerCrashed, CanBeSkippedWithAReason) {
  EXPECT_TRUE(
      crash_result("pause", 9, {"vault-0", "it panicked"}, "[{check: no server crashed, because: It is known.}]")
          .would_fail());
}

}  // namespace
}  // namespace chamber
