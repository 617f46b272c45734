#include "harness/check/noise/starvation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/check/linearizability/linearizable.h"
#include "harness/check/noise/busy_servers.h"
#include "harness/check/noise/shared_processors.h"
#include "harness/check/recovery/service_restored.h"
#include "harness/check/roles.h"
#include "harness/check/run_checks.h"
#include "harness/check/service/errors.h"
#include "harness/check/service/latency.h"
#include "harness/check/service/outage.h"
#include "harness/check/testing/test_histories.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;
using testing::HasSubstr;

// One operation every 10 ms for 10 s, answered after 5 ms; those intended in [from, to) are answered after `slow`, or
// not served when that is 0.
HistoryBuilder steady_beside(std::int64_t from, std::int64_t to, std::int64_t slow = 0) {
  HistoryBuilder builder;
  for (std::int64_t at = 0; at < 10'000; at += 10) {
    const bool hit = at >= from && at < to;
    builder.add("w", static_cast<std::uint32_t>(at), Function::kWrite, 0, 1, at, at + (hit && slow > 0 ? slow : 5),
                hit && slow == 0 ? Outcome::kUnknown : Outcome::kOk);
  }
  return builder;
}

void starve(HistoryBuilder& builder, std::int64_t from, std::int64_t to) {
  builder.event(from, Starvation{"harness"});
  builder.event(to, Starvation{"harness", "woke late"});
}

Check outage(Duration at_most) {
  return {"outage w", [at_most](const History& h) { return check_outage(h, {.workload = "w", .at_most = at_most}); },
          true};
}

Check p99(Duration at_most) {
  return {
      "latency w",
      [at_most](const History& h) { return check_latency(h, {.workload = "w", .quantile = 0.99, .at_most = at_most}); },
      true};
}

const CheckResult& result(const Verdict& verdict, const std::string& check) {
  for (const CheckResult& one : verdict.results) {
    if (one.check == check) return one;
  }
  ADD_FAILURE() << check;
  return verdict.results.front();
}

Verdict judge_starved(HistoryBuilder& builder, const std::vector<Check>& checks) {
  return run_checks(builder.history(), checks);
}

TEST(Starvation, ASecondEvaluationWithoutEvidenceExcusesNothing) {
  HistoryBuilder builder = steady_beside(0, 0);
  builder.event(0, RoleChange{"db.primary", {"db-0"}});
  builder.event(500, Starvation{"harness"});
  builder.event(1000, FaultStart{fault_named("kill db-0")});
  builder.event(1200, RoleChange{"db.primary"});
  builder.event(1500, Starvation{"harness", "woke late"});
  builder.event(2000, FaultEnd{fault_named("kill db-0")});
  builder.event(9000, RoleChange{"db.primary", {"db-1"}});
  const Check kept{"roles_kept db.primary",
                   [](const History& h) { return check_roles_kept(h, {.role = "db.primary"}); }, true};
  const Verdict verdict = judge_starved(builder, {kept});
  EXPECT_EQ(verdict.overall, Judgement::kFail);
  EXPECT_THAT(result(verdict, kept.name).evidence,
              testing::Contains(HasSubstr("does not excuse the failure: no node was seen")));
}

TEST(Starvation, AMachineWithTimeExcusesNothing) {
  HistoryBuilder builder = steady_beside(3000, 5000);
  const Verdict verdict = judge_starved(builder, {outage(std::chrono::seconds(1))});
  EXPECT_EQ(verdict.overall, Judgement::kFail);
  EXPECT_EQ(result(verdict, "harness in time").judgement, Judgement::kPass);
}

// Nothing is served from `dead_from` to the end of the load at 10 s.
Judgement restored_when_starved(std::int64_t dead_from, std::int64_t from, std::int64_t to) {
  HistoryBuilder builder = steady_beside(dead_from, 10'000);
  if (from < to) starve(builder, from, to);
  return result(judge_starved(builder, {service_restored_check("w")}), "service restored w").judgement;
}

TEST(Starvation, ServiceThatWasNotRestoredOnAStarvedMachineIsInconclusive) {
  EXPECT_EQ(restored_when_starved(2000, 1900, 10'100), Judgement::kInconclusive);
  EXPECT_EQ(restored_when_starved(0, 0, 10'100), Judgement::kInconclusive) << "nothing succeeded";
  EXPECT_EQ(restored_when_starved(2000, 2000, 9000), Judgement::kInconclusive) << "only 3 s were left to recover";
}

TEST(Starvation, ADeadServiceFailsIfItHadTheTimeToRecover) {
  EXPECT_EQ(restored_when_starved(2000, 0, 0), Judgement::kFail);
  EXPECT_EQ(restored_when_starved(2000, 2000, 4000), Judgement::kFail);
  EXPECT_EQ(restored_when_starved(2000, 8000, 10'100), Judgement::kFail) << "only the end was starved";
  EXPECT_EQ(restored_when_starved(10'000, 2000, 9000), Judgement::kPass) << "a pass stays a pass";
}

TEST(Starvation, AnOutageThatTheMachineExplainsIsInconclusive) {
  HistoryBuilder builder = steady_beside(3000, 5000);
  starve(builder, 2900, 4800);
  const Verdict verdict = judge_starved(builder, {outage(std::chrono::seconds(1))});
  EXPECT_EQ(verdict.overall, Judgement::kInconclusive);
  EXPECT_EQ(result(verdict, "outage w").judgement, Judgement::kInconclusive);
  EXPECT_THAT(result(verdict, "outage w").summary,
              HasSubstr("1 outage, the longest 2.00s; but the cause may be the machine"));
  EXPECT_EQ(result(verdict, "harness in time").judgement, Judgement::kInconclusive);
  EXPECT_THAT(result(verdict, "harness in time").summary, HasSubstr("starved of CPU for 1.90s"));
}

TEST(Starvation, AnOutageThatIsLongerThanItExplainsFails) {
  HistoryBuilder builder = steady_beside(3000, 7000);
  starve(builder, 4000, 4500);
  const Verdict verdict = judge_starved(builder, {outage(std::chrono::seconds(3))});
  EXPECT_EQ(verdict.overall, Judgement::kFail);
  EXPECT_THAT(result(verdict, "outage w").evidence.back(), HasSubstr("short of CPU for 500ms, which does not explain"));
  EXPECT_EQ(result(verdict, "harness in time").judgement, Judgement::kPass);
}

TEST(Starvation, AStallThatJoinsAnEarlierOutageIsInconclusive) {
  HistoryBuilder builder = steady_beside(1000, 2000);
  builder.history().operations[450].outcome = Outcome::kUnknown;
  starve(builder, 4400, 4700);
  OutageOptions options{.workload = "w", .at_most = milliseconds(1500), .sustained_for = milliseconds(3000)};
  const Check check{.name = "outage w",
                    .run = [&](const History& history) { return check_outage(history, options); },
                    .judges_time = true,
                    .added_by_stall = 2 * options.sustained_for};
  EXPECT_EQ(judge_starved(builder, {check}).overall, Judgement::kInconclusive);
  options.at_most = milliseconds(900);
  EXPECT_EQ(judge_starved(builder, {check}).overall, Judgement::kFail);
}

TEST(Starvation, AnOutageElsewhereFails) {
  HistoryBuilder builder = steady_beside(3000, 5000);
  starve(builder, 7000, 9000);
  EXPECT_EQ(judge_starved(builder, {outage(std::chrono::seconds(1))}).overall, Judgement::kFail);
}

TEST(Starvation, SlowAnswersCountWithoutTheStarvedTime) {
  HistoryBuilder builder = steady_beside(3000, 3500, 900);
  starve(builder, 3000, 3890);
  EXPECT_EQ(result(judge_starved(builder, {p99(milliseconds(600))}), "latency w").judgement, Judgement::kInconclusive);
  HistoryBuilder elsewhere = steady_beside(3000, 3500, 900);
  starve(elsewhere, 3000, 3100);
  EXPECT_EQ(result(judge_starved(elsewhere, {p99(milliseconds(600))}), "latency w").judgement, Judgement::kFail);
}

// Three operations that were not served, of this class of error, at 3 s, 3.1 s and 3.2 s.
HistoryBuilder failing(const std::string& error) {
  HistoryBuilder builder = steady_beside(0, 0);
  for (const std::int64_t at : {3000, 3100, 3200}) {
    builder.add("w", static_cast<std::uint32_t>(20'000 + at), Function::kWrite, 0, 1, at, at + 50, Outcome::kUnknown)
        .error = builder.history().intern(error);
  }
  return builder;
}

Check never(std::vector<std::string> errors) {
  return {.name = "errors w",
          .run = [=](const History& h) { return check_errors(h, {.workload = "w", .never = errors}); },
          .judges_time = true,
          .error_of_time = "timeout"};
}

TEST(Starvation, TimeOutsThatAllTouchItAreInconclusive) {
  HistoryBuilder builder = failing("timeout");
  starve(builder, 2900, 3250);
  const CheckResult inconclusive = result(judge_starved(builder, {never({"timeout"})}), "errors w");
  EXPECT_EQ(inconclusive.judgement, Judgement::kInconclusive);
  EXPECT_THAT(inconclusive.summary, HasSubstr("3 of "));
  EXPECT_THAT(inconclusive.summary, HasSubstr("the cause may be the machine"));
}

TEST(Starvation, OneTimeOutThatDoesNotTouchItFails) {
  HistoryBuilder builder = failing("timeout");
  builder.add("w", 50'000, Function::kWrite, 0, 1, 8000, 8050, Outcome::kUnknown).error =
      builder.history().intern("timeout");
  starve(builder, 2900, 3250);
  const CheckResult failed = result(judge_starved(builder, {never({"timeout"})}), "errors w");
  EXPECT_EQ(failed.judgement, Judgement::kFail);
  EXPECT_THAT(failed.evidence.back(), HasSubstr("it fails too: 1 of "));
}

TEST(Starvation, AHiccupDoesNotExplainATimeOutOfSeconds) {
  HistoryBuilder builder = steady_beside(0, 0);
  builder.add("w", 50'000, Function::kWrite, 0, 1, 3000, 8000, Outcome::kUnknown).error =
      builder.history().intern("timeout");
  starve(builder, 5000, 5060);
  EXPECT_EQ(result(judge_starved(builder, {never({"timeout"})}), "errors w").judgement, Judgement::kFail);
  starve(builder, 5500, 8000);
  EXPECT_EQ(result(judge_starved(builder, {never({"timeout"})}), "errors w").judgement, Judgement::kInconclusive);
}

TEST(Starvation, AnotherClassOfErrorIsNeverExcused) {
  HistoryBuilder builder = failing("torn object");
  starve(builder, 2900, 3300);
  EXPECT_EQ(judge_starved(builder, {never({"torn object", "timeout"})}).overall, Judgement::kFail);
}

TEST(Starvation, WhatPassesStaysAPass) {
  HistoryBuilder builder = steady_beside(3000, 3100);
  starve(builder, 0, 9000);
  const Verdict verdict = judge_starved(builder, {outage(std::chrono::seconds(1)), p99(milliseconds(10))});
  EXPECT_EQ(verdict.overall, Judgement::kPass);
}

TEST(Starvation, SafetyIsNeverExcused) {
  HistoryBuilder builder;
  builder.add("w", 1, Function::kWrite, 0, 1, 1000, 1010);
  builder.add("w", 1, Function::kWrite, 0, 2, 2000, 2010);
  builder.add("w", 2, Function::kRead, 0, 1, 3000, 3010);  // stale
  starve(builder, 0, 9000);
  const Check linearizable{"linearizable w", [](const History& h) { return check_linearizable(h, {.workload = "w"}); }};
  EXPECT_EQ(judge_starved(builder, {linearizable}).overall, Judgement::kFail);
}

TEST(Starvation, StretchesThatTouchAreOne) {
  HistoryBuilder builder;
  builder.event(100, Starvation{"harness"});
  builder.event(150, Starvation{"cell"});
  builder.event(200, Starvation{"harness", "woke 100ms late"});
  builder.event(300, Starvation{"cell", "others took 90 %"});
  builder.event(400, Starvation{"harness"});
  builder.event(410, Starvation{"harness", "woke 10ms late"});
  const auto windows = starved_windows(builder.history());
  ASSERT_EQ(windows.size(), 2U);
  EXPECT_EQ(windows[0].from, at_ms(100));
  EXPECT_EQ(windows[0].to, at_ms(300));
  EXPECT_EQ(windows[0].what, "harness: woke 100ms late; cell: others took 90 %");
}

TEST(Starvation, AStretchThatACrashLeftOpenLastsToTheEndOfTheHistory) {
  HistoryBuilder builder = steady_beside(0, 0);
  builder.event(9000, Starvation{"cell"});
  const History history = builder.history();
  const auto windows = starved_windows(history);
  ASSERT_EQ(windows.size(), 1U);
  EXPECT_EQ(windows[0].from, at_ms(9000));
  EXPECT_EQ(windows[0].to, history.complete_until);
}

TEST(Starvation, TheClockStandsStillInEachStretch) {
  HistoryBuilder builder;
  builder.add("w", 1, Function::kWrite, 0, 1, 50, 150);
  builder.add("w", 2, Function::kWrite, 0, 2, 350, -1);
  starve(builder, 100, 200);
  starve(builder, 300, 400);
  const History calm = without_starved_time(builder.history(), starved_windows(builder.history()));
  ASSERT_EQ(calm.operations.size(), 2U);
  EXPECT_EQ(calm.operations[0].start, at_ms(50));
  EXPECT_EQ(calm.operations[0].end, at_ms(100));
  EXPECT_EQ(calm.operations[1].start, at_ms(200));
  EXPECT_EQ(calm.operations[1].end, kNever);
}

TEST(Starvation, OneStarvedSecondExcusesOneSecond) {
  // Clients wait 2 s in vain, so that every failure of the outage overlaps the starved second or lies next to it.
  const auto judge = [](std::int64_t down_until) {
    HistoryBuilder builder = steady_beside(3000, down_until);
    for (Operation& operation : builder.history().operations) {
      if (operation.outcome != Outcome::kOk) operation.end = operation.start + std::chrono::seconds(2);
    }
    starve(builder, 4000, 5000);
    return judge_starved(builder, {outage(std::chrono::seconds(1))}).overall;
  };
  EXPECT_EQ(judge(4900), Judgement::kInconclusive);
  EXPECT_EQ(judge(5100), Judgement::kFail);
}

TEST(Starvation, AServerThatUsesUpTheCpusIsNotExcusedByIt) {
  HistoryBuilder builder = steady_beside(3000, 5000);
  starve(builder, 3000, 4000);
  for (const std::int64_t at : {3000, 4000}) {
    builder.event(at, ProcessorShares{{8, 8, 8, 8, 8, 8, 8, 8, 8, 8}});
  }
  EXPECT_EQ(judge_starved(builder, {outage(milliseconds(1500))}).overall, Judgement::kInconclusive);
  builder.event(3000, ServersBusy{7.5, std::chrono::seconds(2)});
  EXPECT_EQ(judge_starved(builder, {outage(milliseconds(1500))}).overall, Judgement::kFail);
  EXPECT_TRUE(shared_processors(builder.history()).empty());
}

TEST(CpuSteal, ItsTotalIsNamedAndExcusesNothing) {
  for (const bool is_starved : {false, true}) {
    HistoryBuilder builder = steady_beside(2000, 6000, 900);
    if (is_starved) starve(builder, 8000, 8100);
    builder.event(10'000, CpuSteal{0.25});
    const Verdict verdict = judge_starved(builder, {p99(milliseconds(100))});
    EXPECT_EQ(result(verdict, "latency w").judgement, Judgement::kFail);
    const std::string summary = result(verdict, "harness in time").summary;
    EXPECT_THAT(summary, HasSubstr("the hypervisor took 25 % of the CPU time (steal)"));
    EXPECT_THAT(summary, testing::StartsWith(is_starved ? "starved of CPU" : "the hypervisor"));
  }
}

}  // namespace
}  // namespace chamber
