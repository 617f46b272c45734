// Lost writes fail a run unless its plan accepts them, on made-up histories.
#include <gmock/gmock.h>

#include "harness/check/service/driver_conduct.h"
#include "harness/check/testing/test_histories.h"
#include "harness/result/data_loss.h"
#include "scenarios/runner/checks_of.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using testing::HasSubstr;

class LostWrites : public testing::Test {
 protected:
  static constexpr const char* kAppend = "postgres.append";
  static constexpr const char* kRegister = "vault.register";

  void plan(const language::PlanRequest& request) {
    const auto made = language::make_plan(request, language::standard_vocabulary());
    ASSERT_TRUE(made) << made.error().message();
    // A cell and `chamber check` get the plan as a file.
    plan_ = language::plan_from_json(language::to_json(*made).dump(), "plan.json").value();
  }

  void own_plan(const std::vector<std::string>& overrides = {}) {
    plan({.file = "ours/s.yaml",
          .text = "name: s\nabout: A test.\nstack: {postgres: {nodes: 2, replication: asynchronous}, vault: 1}\n"
                  "load: [{workload: postgres.append, rate: 9/s}, {workload: vault.register, rate: 9/s}]\n"
                  "faults: [{at: 12s, do: partition, target: postgres.primary, for: 16s},"
                  " {at: 15s, as: death, do: kill, target: postgres.primary, for: 14s}]\n"
                  "duration: 60s\nchecks: [{outage: postgres.append, at_most: 20s}]\n",
          .overrides = overrides});
  }

  void fault(std::size_t index, const std::string& kind, std::int64_t from, std::int64_t to) {
    const FaultId id{kind + " postgres-0", kind, {"postgres-0"}, index};
    run_.event(from, FaultStart{id});
    run_.event(to, FaultEnd{id});
  }

  // Writes and reads of both workloads until 60 s. From 15 s to 22 s nothing is served, and then the writes since
  // `lost_from` are gone. The read at `stale_at` shows the state of a second before.
  void fail_over(std::int64_t lost_from, std::int64_t stale_at = 0) {
    std::vector<std::int64_t> list;
    for (std::int64_t at = 100; at <= 60'000; at += 100) {
      if (at == 22'000) std::erase_if(list, [&](std::int64_t value) { return value >= lost_from; });
      if (at >= 15'000 && at < 22'000) continue;
      const std::span shown = std::span(list).first(list.size() - (at == stale_at ? 10 : 0));
      Operation& read = run_.add(kAppend, 1, Function::kRead, 0, {}, at, at + 1);
      read.final = at == 60'000;
      Operation copy = read;
      run_.history().set_payload(copy, shown);
      *std::ranges::find_if(run_.history().operations, [&](const Operation& one) { return one.start == copy.start; }) =
          copy;
      const auto value = shown.empty() ? std::nullopt : std::optional(shown.back());
      run_.add(kRegister, 2, Function::kRead, 0, value, at + 2, at + 3).final = at == 60'000;
      if (at == 60'000) break;
      run_.add(kAppend, 3, Function::kAppend, 0, at, at + 10, at + 11);
      run_.add(kRegister, 4, Function::kWrite, 0, at, at + 10, at + 11);
      list.push_back(at);
    }
  }

  void lose_three_seconds(std::int64_t stale_at = 0) {
    fault(0, "partition", 12'000, 28'000);
    fault(1, "kill", 15'000, 29'000);
    fail_over(12'000, stale_at);
  }

  // Of the checks of that workload's data.
  Verdict judged(const std::string& workload = kAppend) {
    const NamedBudgets budgets{{"postgres.failover_budget", {30, "s", "a test"}}};
    std::vector<Check> checks = checks_of(plan_, budgets, {}).value();
    std::erase_if(checks, [&](const Check& check) {
      const CheckName name(check.name);
      return name.subject != workload || !(name.kind->is_of_data() || name.word == kIndependentReads);
    });
    return run_checks(run_.history(), checks);
  }

  static CheckResult result_of(const Verdict& verdict, const char* kind) {
    return *std::ranges::find_if(verdict.results, [&](const CheckResult& one) { return one.is(kind); });
  }

  language::Plan plan_;
  HistoryBuilder run_;
};

TEST_F(LostWrites, FailWhateverTheReplicationIsAndSayWhichRpoWouldAcceptThem) {
  own_plan();
  lose_three_seconds();
  const Verdict verdict = judged();
  EXPECT_EQ(verdict.overall, Judgement::kFail);
  for (const char* const kind : {"no_lost_acks", "no_stale_reads"})
    EXPECT_EQ(result_of(verdict, kind).to_accept, "`stack: {postgres: {rpo: 3s}}`") << kind;
  // Otherwise "and N more" would count it among the lost writes.
  EXPECT_THAT(result_of(verdict, "no_lost_acks").evidence, testing::Contains(testing::StartsWith("  the data loss")));
  EXPECT_EQ(result_of(judged(kRegister), "linearizable").to_accept, "`stack: {vault: {rpo: 3s}}`");
}

TEST_F(LostWrites, PassWithinTheRpoAndStillCountAsLost) {
  own_plan({"stack.postgres.rpo=3s", "stack.vault.rpo=3s"});
  lose_three_seconds();
  for (const char* const workload : {kAppend, kRegister}) {
    const Verdict verdict = judged(workload);
    EXPECT_EQ(verdict.overall, Judgement::kPass) << workload;
    EXPECT_EQ(data_loss(verdict, workload).state, LossState::kLost) << workload;
  }
  const Violation lost = result_of(judged(), "no_lost_acks").violations.at(0);
  EXPECT_EQ(lost.count, 30U);
  EXPECT_EQ(lost.excused, 30U);
}

TEST_F(LostWrites, OfTwoFaultsDoNotGetTheRpoTwiceNorThatOfAnotherComponent) {
  own_plan({"stack.postgres.rpo=2s"});
  lose_three_seconds();
  EXPECT_EQ(judged().overall, Judgement::kFail);
  own_plan({"stack.vault.rpo=1h"});
  EXPECT_EQ(judged().overall, Judgement::kFail);
}

TEST_F(LostWrites, WithoutAFaultAreNeverAccepted) {
  own_plan({"stack.postgres.rpo=1h"});
  fault(0, "partition", 1000, 2000);
  fail_over(12'000);
  EXPECT_EQ(judged().overall, Judgement::kFail);
}

TEST_F(LostWrites, AfterTheFailoverAreNeverAccepted) {
  own_plan({"stack.postgres.rpo=3s"});
  lose_three_seconds();
  run_.add(kAppend, 5, Function::kAppend, 0, 1, 27'000, 27'001);
  EXPECT_EQ(judged().overall, Judgement::kFail);
}

TEST_F(LostWrites, ExcuseNoStaleReadBeforeOrAfterThem) {
  own_plan({"stack.postgres.rpo=1h", "stack.vault.rpo=1h"});
  for (const std::int64_t stale_at : {9000, 25'000, 50'000}) {
    run_ = {};
    lose_three_seconds(stale_at);
    EXPECT_EQ(judged().overall, Judgement::kFail) << stale_at;
    EXPECT_EQ(judged(kRegister).overall, Judgement::kFail) << stale_at;
  }
}

TEST_F(LostWrites, AreAcceptedByLostSinceForItsFault) {
  lose_three_seconds();
  for (const char* const by : {"kill", "death"}) {
    own_plan({fmt::format("checks=[{{lost_since: postgres.append, by: {}, at_most: 3s}}]", by)});
    EXPECT_EQ(judged().overall, Judgement::kPass) << by;
  }
  // The primary went on acknowledging writes after the partition began.
  own_plan({"checks=[{lost_since: postgres.append, by: partition, at_most: 1s}]"});
  EXPECT_EQ(result_of(judged(), "lost_since").to_accept, "`at_most: 3s` in `lost_since`");
}

TEST_F(LostWrites, AlwaysFailTheUsersOwnCheckAndABrokenVariant) {
  lose_three_seconds();
  own_plan({"stack.postgres.rpo=1h", "checks=[{no_lost_acks: postgres.append}]"});
  EXPECT_THAT(result_of(judged(), "no_lost_acks").to_accept, HasSubstr("remove `no_lost_acks` from `checks`"));
  EXPECT_EQ(judged().overall, Judgement::kFail);
  language::PlanRequest built_in{.file = "scenarios/failover/postgres-primary-killed.yaml",
                                 .overrides = {"stack.postgres.rpo=1h"}};
  plan(built_in);
  EXPECT_EQ(judged().overall, Judgement::kPass);
  built_in.variant = language::Variant::kBroken;
  plan(built_in);
  EXPECT_EQ(judged().overall, Judgement::kFail);
}

TEST_F(LostWrites, OfARestoreAreOnlyThoseSinceItsSnapshot) {
  own_plan({"faults=[{at: 12s, do: vault.restore, into: cluster}]"});
  for (const std::int64_t lost_from : {12'000, 9000, 0}) {
    run_ = {};
    fault(0, "vault.restore", 12'000, 21'000);
    fail_over(lost_from);
    EXPECT_EQ(judged(kRegister).overall, lost_from == 12'000 ? Judgement::kPass : Judgement::kFail) << lost_from;
  }
}

TEST_F(LostWrites, ShowAlsoIfTheyAreOverwrittenBeforeTheRestoreEnds) {
  own_plan({"faults=[{at: 12s, do: vault.restore, into: cluster}]"});
  fault(0, "vault.restore", 12'000, 30'000);
  fail_over(9000);
  EXPECT_EQ(judged(kRegister).overall, Judgement::kFail);
}

TEST_F(LostWrites, OfARebuildAreOnlyThoseSinceTheLastBackup) {
  own_plan(
      {"stack.postgres.backups=true",
       "faults=[{at: 2s, do: platform.back-up}, {at: 12s, do: platform.back-up}, {at: 15s, do: platform.rebuild}]"});
  for (const std::int64_t lost_from : {12'000, 9000}) {
    run_ = {};
    fault(0, "platform.back-up", 2000, 2500);
    fault(1, "platform.back-up", 12'000, 12'500);
    fault(2, "platform.rebuild", 15'000, 21'000);
    fail_over(lost_from);
    EXPECT_EQ(judged().overall, lost_from == 12'000 ? Judgement::kPass : Judgement::kFail) << lost_from;
    EXPECT_THAT(result_of(judged(), "no_lost_acks").remark, HasSubstr("took back 30 of 30"));
  }
}

TEST_F(LostWrites, CannotBeRuledOutByADriversOwnMemory) {
  own_plan();
  fail_over(60'000);
  EXPECT_EQ(data_loss(judged(), kAppend).state, LossState::kNone);
  run_.event(59'000, OwnFinalReads{kAppend});
  EXPECT_EQ(judged().overall, Judgement::kInconclusive);
  EXPECT_EQ(data_loss(judged(), kAppend).state, LossState::kUnknown);
}

}  // namespace
}  // namespace chamber
