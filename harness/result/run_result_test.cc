#include "harness/result/run_result.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "harness/result/data_loss.h"

namespace chamber {
namespace {

TEST(RunResult, EveryReleasedResultIsRead) {
  int faults = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator("ci/released")) {
    if (entry.path().filename() != kResultFile) continue;
    const nlohmann::json stored = nlohmann::json::parse(std::ifstream(entry.path()));
    if (!is_run_result(stored)) continue;
    const Result<RunResult> result = run_result_from_json(stored, entry.path().string());
    ASSERT_TRUE(result) << result.error().message();
    for (const CheckResult& check : result->verdict.results) EXPECT_NE(check.kind().name, "") << check.check;
    for (const FaultSpan& fault : result->observed.faults) {
      ++faults;
      EXPECT_EQ(fault.kind, fault.name.substr(0, fault.name.find(' ')));
      EXPECT_EQ(fault.proved, entry.path().parent_path().filename() != "step-failed") << entry.path();
    }
  }
  EXPECT_GT(faults, 0);
}

class DataLossOfVerdict : public testing::Test {
 protected:
  CheckResult& add(const char* name, Judgement judgement, std::vector<Violation> violations = {}) {
    CheckResult& check = verdict_.results.emplace_back();
    check.check = name;
    check.judgement = judgement;
    check.operations = 100;
    check.violations = std::move(violations);
    return check;
  }
  [[nodiscard]] LossState state() const { return data_loss(verdict_, "w").state; }

  Verdict verdict_;
};

TEST_F(DataLossOfVerdict, StaleReadsNeedAnotherCheckToRuleOutALoss) {
  add("linearizable w", Judgement::kFail, {{ViolationClass::kStale, 3}});
  EXPECT_EQ(state(), LossState::kUnknown);
  add("no_lost_acks w2", Judgement::kPass);
  EXPECT_EQ(state(), LossState::kUnknown);
  add("no_lost_acks w", Judgement::kPass);
  EXPECT_EQ(state(), LossState::kNone);
  verdict_.results.front().violations = {{ViolationClass::kWrongData, 1}};
  EXPECT_EQ(state(), LossState::kUnknown);
}

TEST_F(DataLossOfVerdict, ARollbackIsCountedOnlyByLostSince) {
  add("no_lost_acks w", Judgement::kPass).rolled_back_by = "platform.rebuild";
  EXPECT_EQ(state(), LossState::kRolledBack);
  CheckResult& counted = add("lost_since w", Judgement::kPass);
  EXPECT_EQ(data_loss(verdict_, "w").writes, 0U);
  counted.violations = {{ViolationClass::kLost, 4}};
  EXPECT_EQ(data_loss(verdict_, "w").writes, 4U);
}

TEST_F(DataLossOfVerdict, OnlyTheCountAtTheSameStepSettlesItsRollback) {
  add("no_lost_acks w", Judgement::kPass).rolled_back_by = "run restore";
  CheckResult& counted = add("lost_since w", Judgement::kPass);
  counted.step = "run backup";
  EXPECT_EQ(state(), LossState::kRolledBack);
  counted.step = "run restore";
  EXPECT_EQ(state(), LossState::kNone);
  // As 0.8.0 stored it.
  counted.step = "";
  counted.summary = "the last 0s before run restore are lost: 0 of 100 acknowledged";
  EXPECT_EQ(state(), LossState::kRolledBack);
  verdict_ = verdict_from_json(to_json(Verdict::of(verdict_.results))).value();
  EXPECT_EQ(state(), LossState::kNone);
}

TEST_F(DataLossOfVerdict, LostSinceDoesNotSettleAnInconclusiveCheckAroundARollback) {
  add("linearizable w", Judgement::kPass).rolled_back_by = "restore";
  add("no_lost_acks w", Judgement::kInconclusive).rolled_back_by = "restore";
  EXPECT_EQ(state(), LossState::kRolledBack);
  add("lost_since w", Judgement::kPass);
  EXPECT_EQ(state(), LossState::kUnknown);
  EXPECT_FALSE(data_loss(verdict_, "w").writes);
}

TEST_F(DataLossOfVerdict, AVerdictWithoutViolationsHasItsCountsInTheSummary) {
  const auto read_old = [&](const char* name, const char* summary, const char* not_enforced) {
    verdict_ = {};
    CheckResult& check = add(name, Judgement::kPass);
    check.summary = summary;
    check.not_enforced = not_enforced;
    nlohmann::json stored = to_json(Verdict::of(verdict_.results));
    stored["results"][0].erase("kind");
    verdict_ = verdict_from_json(stored).value();
    return data_loss(verdict_, "w").writes;
  };
  EXPECT_EQ(read_old("lost_since w", "the last 1.2s before kill are lost: 37 of 100 acknowledged", ""), 37U);
  EXPECT_EQ(read_old("lost_since w", "the last 0s before kill are lost: 0 of 100 acknowledged", ""), 0U);
  const std::string start = "would fail: 100 writes acknowledged, 100 verified: ";
  EXPECT_EQ(read_old("no_lost_acks w", (start + "3 lost, 0 invented, 0 duplicated").c_str(), "async"), 3U);
  EXPECT_FALSE(read_old("no_lost_acks w", (start + "0 lost, 0 invented, 2 duplicated").c_str(), "async"));
  EXPECT_EQ(state(), LossState::kUnknown);
}

TEST_F(DataLossOfVerdict, ALossByAClockThatJumpedIsUnknown) {
  add("no_lost_acks w", Judgement::kInconclusive, {{ViolationClass::kLost, 1}}).undecided = Undecided::kClockJumped;
  EXPECT_EQ(state(), LossState::kUnknown);
}

TEST_F(DataLossOfVerdict, AnOlderVerdictRecordedOnlyTheFailureOfACheckThatIsNotEnforced) {
  add("no_lost_acks w", Judgement::kPass).not_enforced = "replication is asynchronous";
  nlohmann::json stored = to_json(Verdict::of(verdict_.results));
  verdict_ = verdict_from_json(stored).value();
  EXPECT_EQ(state(), LossState::kUnknown);
  stored["results"][0]["would_fail"] = true;
  verdict_ = verdict_from_json(stored).value();
  EXPECT_EQ(state(), LossState::kLost);
}

}  // namespace
}  // namespace chamber
