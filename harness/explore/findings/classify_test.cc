#include "harness/explore/findings/classify.h"

#include "harness/document/json_value.h"
#include "harness/explore/report/summary.h"
#include "harness/explore/test_search.h"
#include "harness/history/test_files.h"

namespace chamber::explore {
namespace {

class ExploreClassifier : public testing::Test {
 protected:
  void SetUp() override {
    report_.record.cleanup = {true, {}};
    report_.record.secrets = RunRecord::SecretSearch{};
    report_.record.engines = {{"postgres", "postgresql+patroni", "15.18 + 3.1.2", "", {}}};
  }

  Ending ending_of(const std::string& name, const Violation& violation) {
    std::vector<CheckResult> checks = others_;
    CheckResult& check = checks.emplace_back();
    check.check = name;
    check.judgement = Judgement::kFail;
    check.violations = {violation};
    report_.verdict = Verdict::of(checks);
    return classify(space_, trial_, report_).ending;
  }
  Ending loss() { return ending_of("no_lost_acks postgres.append", {ViolationClass::kLost, 1}); }
  Ending dead_node() {
    return ending_of("nodes recovered",
                     {.type = ViolationClass::kUnhealthy, .count = 1, .ongoing = true, .nodes = {"postgres-1"}});
  }

  // The search's fault starts at 10 s.
  void fail_step(double start_s, double took_s) {
    report_.record.faults = {{"run backup", "", ""}, {"kill postgres.primary", "postgres-0", "it is gone"}};
    report_.timeline.faults = {{"kill postgres-0", 10, 14, true, "it is gone"}};
    StepSpan& step = report_.commands.steps.emplace_back();
    step.title = "the step \"backup\"";
    step.start_s = start_s;
    step.took_s = took_s;
    step.exit_code = 1;
  }

  Space space_ = space_of({"postgres-switchover"});
  Trial trial_{.faults = {{"kill postgres.primary"}}};
  Report report_;
  std::vector<CheckResult> others_;
};

TEST_F(ExploreClassifier, OnlyGraveViolationsMakeACandidate) {
  EXPECT_EQ(loss(), Ending::kFailed);
  EXPECT_EQ(dead_node(), Ending::kFailed);
  EXPECT_EQ(ending_of("replicas agree postgres", {ViolationClass::kStale, 1}), Ending::kFailed);
  EXPECT_EQ(ending_of("no server crashed", {ViolationClass::kUnhealthy, 1}), Ending::kFailed);
  EXPECT_EQ(ending_of("no_secret_leaked", {.count = 1}), Ending::kFailed);
  EXPECT_NE(ending_of("nodes recovered", {ViolationClass::kUnhealthy, 1}), Ending::kFailed);
  EXPECT_NE(ending_of("latency postgres.append", {ViolationClass::kSlow, 1}), Ending::kFailed);
  EXPECT_NE(ending_of("no_lost_acks postgres.append", {ViolationClass::kLost, 2, 2}), Ending::kFailed);
}

TEST_F(ExploreClassifier, AnOutageThatOutlastsTheLoadMeansThatTheTrialEndedTooSoon) {
  CheckResult check;
  check.check = "outage postgres.append";
  check.undecided = Undecided::kTooShort;
  report_.verdict = Verdict::of({check});
  EXPECT_EQ(classify(space_, trial_, report_).doubt, Doubt::kOther);
  check.violations = {{.type = ViolationClass::kDown, .count = 1, .ongoing = true}};
  report_.verdict = Verdict::of({check});
  EXPECT_EQ(classify(space_, trial_, report_).doubt, Doubt::kEndedTooSoon);
}

TEST(ExploreTrial, AnOldRecordHasItsDoubtOnlyAsText) {
  const auto read = [](const char* why, std::optional<Doubt> doubt) {
    Record record;
    record.result = {.ending = Ending::kInconclusive, .why = why, .doubt = doubt};
    return document::read_json(record_shape(), document::write_json(record_shape(), record)).value().result.doubt;
  };
  EXPECT_EQ(read("outage w: 1 outage; service was not back when the load ended", {}), Doubt::kEndedTooSoon);
  EXPECT_EQ(read("kill was not proven: vault.elected did not come within 1s", {}), Doubt::kEventMissed);
  EXPECT_EQ(read("service restored w: any words", Doubt::kOther), Doubt::kOther);
}

TEST_F(ExploreClassifier, ABusyMachineExcusesTimeButNotData) {
  others_.emplace_back().undecided = Undecided::kMachineBusy;
  EXPECT_EQ(ending_of("outage postgres.append", {ViolationClass::kDown, 1}), Ending::kBusy);
  EXPECT_EQ(dead_node(), Ending::kBusy);
  EXPECT_EQ(loss(), Ending::kFailed);
}

TEST_F(ExploreClassifier, AnActionWithAnUnknownOutcomeExcusesHealthButNotData) {
  trial_.faults = {{"postgres.switchover"}};
  report_.record.faults = {{"postgres.switchover", "", ""}};
  EXPECT_EQ(dead_node(), Ending::kInconclusive);
  EXPECT_EQ(loss(), Ending::kFailed);
}

TEST_F(ExploreClassifier, AStepThatFailsUnderAFaultExcusesADeadNodeButNoLoss) {
  fail_step(9, 2);
  EXPECT_EQ(ending_of("steps succeeded", {.count = 1}), Ending::kPassed);
  EXPECT_EQ(dead_node(), Ending::kPassed);
  EXPECT_THAT(classify(space_, trial_, report_).failed_steps, testing::ElementsAre("the step \"backup\" failed"));
  EXPECT_EQ(loss(), Ending::kFailed);
  report_.commands.steps[0].exit_code = 0;
  EXPECT_EQ(dead_node(), Ending::kFailed);
  report_.commands.steps[0].exit_code = 1;
  trial_.faults.clear();
  EXPECT_EQ(ending_of("steps succeeded", {.count = 1}), Ending::kInconclusive);
}

TEST_F(ExploreClassifier, AStepThatFailsUnderAFaultExcusesNeitherDowntimeNorAFailedCommandCheck) {
  fail_step(9, 2);
  EXPECT_EQ(ending_of("service restored postgres.append", {ViolationClass::kDown, 1}), Ending::kFailed);
  EXPECT_EQ(ending_of("service restored postgres.append", {ViolationClass::kSlow, 1}), Ending::kFailed);
  EXPECT_EQ(ending_of("outage postgres.append", {ViolationClass::kDown, 1}), Ending::kFailed);
  EXPECT_EQ(ending_of("command not paused", {.count = 1}), Ending::kFailed);
}

TEST_F(ExploreClassifier, AStepThatFailedBeforeTheFaultExcusesNothing) {
  fail_step(7, 2);
  EXPECT_EQ(ending_of("steps succeeded", {.count = 1}), Ending::kInconclusive);
  EXPECT_EQ(dead_node(), Ending::kFailed);
  fail_step(11, 1);
  EXPECT_EQ(dead_node(), Ending::kFailed);
}

TEST_F(ExploreClassifier, OneExitOfTheUsersServiceIsAFinding) {
  space_ = space_of({"shop"});
  const auto verdict_after_exit_of = [&](std::vector<std::string> nodes) {
    ending_of("no server crashed", {.type = ViolationClass::kUnhealthy, .count = 1, .nodes = std::move(nodes)});
    const Records records{
        {.number = 1, .stage = Stage::kSingle, .trial = trial_, .result = classify(space_, trial_, report_)}};
    return summarise(space_, records, findings_of(space_, records)).verdict;
  };
  EXPECT_EQ(verdict_after_exit_of({"postgres-1"}), Judgement::kInconclusive);
  space_.known.push_back({.about = "It crashes.", .checks = {"no server crashed"}});
  EXPECT_EQ(verdict_after_exit_of({"postgres-1"}), Judgement::kPass);
  EXPECT_EQ(verdict_after_exit_of({"postgres-1", "shop-0"}), Judgement::kFail);
}

TEST_F(ExploreClassifier, AKnownLossOnTheUsersStackIsAFindingUnlessItIsAccepted) {
  trial_.faults = {{"pause postgres.primary"}, {"pause postgres.primary"}};
  SpaceRequest request{.like = "postgres-switchover", .overrides = {"stack.postgres.ttl=30s"}};
  space_ = space_of(request);
  EXPECT_EQ(loss(), Ending::kFailed);
  const std::string cause = classify(space_, trial_, report_).symptoms.at(0).cause;
  ASSERT_THAT(cause, testing::HasSubstr("--accept-defect postgres-"));
  for (const std::string& pattern : {cause.substr(cause.rfind(' ') + 1), std::string("defects/*")}) {
    request.accept_defects = {pattern};
    space_ = space_of(request);
    EXPECT_EQ(loss(), Ending::kExplained);
    EXPECT_TRUE(classify(space_, trial_, report_).loss_is_accepted);
  }
  request.accept_defects = {"objectstore-*"};
  space_ = space_of(request);
  EXPECT_EQ(loss(), Ending::kFailed);
  request.accept_defects = {"typo"};
  EXPECT_FALSE(make_space(request));
}

TEST_F(ExploreClassifier, AKnownDefectNeedsItsFaultsAndItsVersion) {
  trial_.faults = {{"pause postgres.primary"}};
  EXPECT_EQ(loss(), Ending::kFailed);
  trial_.faults.push_back({"pause postgres.primary"});
  EXPECT_EQ(loss(), Ending::kExplained);
  report_.record.engines[0].version = "15.18 + 4.1.6";
  EXPECT_EQ(loss(), Ending::kFailed);
}

TEST_F(ExploreClassifier, AKnownDefectNeedsItsLogText) {
  EXPECT_EQ(dead_node(), Ending::kFailed);
  for (const Explanation& known : space_.known) {
    if (known.source.starts_with("postgres-rewind-interrupted")) report_.logged_defect_texts = {known.log};
  }
  EXPECT_EQ(dead_node(), Ending::kExplained);
  space_ = space_of({.like = "postgres-switchover", .known_defects = false});
  EXPECT_EQ(dead_node(), Ending::kFailed);
}

TEST_F(ExploreClassifier, TheSearchedFileMayDeclareAKnownDefect) {
  const TestFolder folder;
  write_bytes(folder / "ours.yaml", R"(name: ours
extends: failover/postgres-switchover
known_defects:
  - {server: patroni, versions: <4, checks: [nodes recovered], log: our text, about: It stays down.}
)");
  report_.logged_defect_texts = {"our text"};
  EXPECT_EQ(dead_node(), Ending::kFailed);
  space_ = space_of({(folder / "ours.yaml").string()});
  EXPECT_EQ(dead_node(), Ending::kExplained);
}

TEST_F(ExploreClassifier, AKnownDefectNeedsTheLinkThatItsScenarioCuts) {
  space_ = space_of({"vault-step-down-without-database"});
  report_.record.engines = {{"vault", "vault", "1.21.4", "", {}}};
  const auto outage_after = [&](const char* first, const char* second) {
    trial_.faults = {{first}, {second}};
    return ending_of("outage vault.register", {ViolationClass::kDown, 1});
  };
  EXPECT_EQ(outage_after("partition vault.all to=loadbalancer.all", "kill vault.leader"), Ending::kFailed);
  EXPECT_EQ(outage_after("partition vault.standby.one", "vault.step-down"), Ending::kFailed);
  EXPECT_EQ(outage_after("partition vault.leader to=loadbalancer.all", "vault.step-down"), Ending::kExplained);
  EXPECT_EQ(outage_after("pause loadbalancer-0", "vault.step-down"), Ending::kExplained);
}

TEST_F(ExploreClassifier, ACommonLogTextAloneExplainsNothing) {
  report_.logged_defect_texts = {"continue to run as a leader because failsafe mode is enabled",
                                 "promoted self to leader"};
  trial_.faults = {{"pause postgres.replica.one"}, {"partition postgres.primary"}};
  EXPECT_EQ(ending_of("outage postgres.append", {ViolationClass::kDown, 1}), Ending::kFailed);
  EXPECT_EQ(ending_of("no split brain", {ViolationClass::kUnsafe, 1}), Ending::kFailed);
  trial_.faults = {{"pause postgres.primary program=patroni"}};
  EXPECT_EQ(ending_of("no split brain", {ViolationClass::kUnsafe, 1}), Ending::kExplained);
}

TEST_F(ExploreClassifier, OnlyAnUnacknowledgedCommitMayVanish) {
  Violation stale{ViolationClass::kStale, 1};
  stale.operations.emplace_back().outcome = "unknown";
  EXPECT_EQ(ending_of("no_stale_reads postgres.append", stale), Ending::kExplained);
  stale.operations[0].outcome = "ok";
  EXPECT_EQ(ending_of("no_stale_reads postgres.append", stale), Ending::kFailed);
}

}  // namespace
}  // namespace chamber::explore
