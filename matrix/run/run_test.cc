#include "matrix/run/run.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

#include "harness/base/random.h"
#include "matrix/merge.h"
#include "matrix/pages.h"
#include "matrix/run/outcome.h"
#include "matrix/run/scheduler.h"

namespace chamber::matrix {
namespace {

namespace fs = std::filesystem;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

nlohmann::json result_json(const std::string& judgement) {
  CheckResult outage;
  outage.check = "outage vault.register";
  if (judgement != "inconclusive") outage.judgement = judgement == "pass" ? Judgement::kPass : Judgement::kFail;
  outage.summary = "One outage of 12.5 s.";
  outage.evidence = {"first failure at 3.1 s"};
  outage.budget = Budget{outage.check, 10, 12.5, "s", "scenario"};
  RunResult result{.judgement = outage.judgement, .verdict = Verdict::of({outage})};
  result.run.bring_up.total_s = 1.5;
  result.run.duration_s = 2;
  result.run.seed = 7;
  result.run.started = "2026-11-21T12:00:00.000Z";
  result.run.command = "chamber run x --seed 7";
  return to_json(result);
}

struct Quiet : Watcher {
  void began(const Case& test, int) override { order.push_back(test.id); }
  void retried(const Case&, const Attempt&) override { ++retries; }
  void ended(const CaseResult&) override {}
  void look(const Progress& progress) override { most = std::max(most, progress.running.size()); }
  std::vector<std::string> order;
  int retries = 0;
  std::size_t most = 0;
};

// Cases are run by a script that acts as its first argument, the scenario, says.
class MatrixRun : public testing::Test {
 protected:
  void SetUp() override {
    folder_ = fs::temp_directory_path() / ("chamber-mr-" + random_hex(6));
    fs::create_directories(folder_);
    for (const char* judgement : {"pass", "fail", "inconclusive"}) {
      std::ofstream(folder_ / (std::string(judgement) + ".json")) << result_json(judgement).dump();
    }
    nlohmann::json loses = result_json("fail");
    nlohmann::json lost = loses["verdict"]["results"][0];
    lost["check"] = "no_lost_acks vault.register";
    lost["summary"] = "3 acknowledged writes are gone.";
    loses["verdict"]["results"].push_back(std::move(lost));
    std::ofstream(folder_ / "loses.json") << loses.dump();
    loses["known_defect"] = "Writes get lost (vault <2)";
    std::ofstream(folder_ / "known.json") << loses.dump();
    std::ofstream script(folder_ / "runner");
    script << "#!/bin/sh\nhere=" << folder_.string() << R"(
what=$1; id=$2
for out; do :; done
echo "$id" >> "$here/ran"
finish() { mkdir -p "$out"; cp "$here/$1.json" "$out/result.json"; exit "$2"; }
case $what in
  pass) finish pass 0 ;;
  fail) echo 'chamber: not this line'; finish fail 1 ;;
  known) finish known 1 ;;
  doubt) finish inconclusive 4 ;;
  loses) if [ -e "$here/second-$id" ]; then finish pass 0; fi; : > "$here/second-$id"; finish loses 1 ;;
  broken) echo '{"kind": "harness", "text": "the disk is full"}' > "$CHAMBER_ERROR_FILE"; echo 'a later line'; exit 3 ;;
  unfit) echo '{"kind": "harness", "text": "refused", "not_run": "theirs has 2 nodes"}' > "$CHAMBER_ERROR_FILE"; exit 3 ;;
  quotes) echo 'chamber: not run: a command printed this' >&2; exit 3 ;;
  lies) finish fail 0 ;;
  flaky) if [ -e "$here/second-$id" ]; then finish pass 0; fi; : > "$here/second-$id"; finish fail 1 ;;
  full) if [ -e "$here/second-$id" ]; then finish pass 0; fi; : > "$here/second-$id"; exit 3 ;;
  slow) exec sleep 60 ;;
esac
)";
    script.close();
    ::chmod((folder_ / "runner").c_str(), 0700);
  }
  void TearDown() override { fs::remove_all(folder_); }

  void add(const std::string& id, const std::string& behaviour, double seconds = 1, std::int64_t priority = 0) {
    Case test{.id = id, .values = {behaviour}};
    test.arguments = {behaviour, id};
    test.limit_s = 30;
    test.required = true;
    test.priority = priority;
    test.estimate = {seconds, 10, 1};
    plan_.cases.push_back(std::move(test));
  }

  RunOptions options() {
    return {.folder = folder_ / "out",
            .runner = {(folder_ / "runner").string()},
            .environment = {{"PATH", "/usr/bin:/bin"}},
            .machine = {2, 4000, 4000},
            .costs = costs_,
            .cannot = {}};
  }
  MatrixResult go(const RunOptions& options) {
    const auto outcome = run(plan_, options, watcher_);
    EXPECT_TRUE(outcome.ok()) << outcome.error().message();
    return outcome ? *outcome : MatrixResult{};
  }
  std::vector<std::string> ran() {
    std::ifstream file(folder_ / "ran");
    std::vector<std::string> lines;
    for (std::string line; std::getline(file, line);) lines.push_back(line);
    return lines;
  }

  fs::path folder_;
  Plan plan_{.matrix = "m", .about = "a test", .axes = {"scenario"}};
  Costs costs_;
  Quiet watcher_;
};

TEST_F(MatrixRun, TellsEveryEndApart) {
  add("a", "pass");
  add("b", "fail");
  add("c", "doubt");
  add("d", "broken");
  add("e", "lies");
  const MatrixResult result = go(options());
  ASSERT_EQ(result.cases.size(), 5U);
  EXPECT_EQ(result.cases[0].status, Status::kPassed);
  EXPECT_EQ(result.cases[0].telling()->facts.seed, 7U);
  EXPECT_EQ(result.cases[1].status, Status::kFailed);
  EXPECT_EQ(result.cases[1].telling()->why, "outage vault.register: One outage of 12.5 s.");
  EXPECT_EQ(result.cases[1].telling()->cause, "outage vault.register: One outage of # s.");
  EXPECT_THAT(result.cases[1].telling()->evidence, ElementsAre("first failure at 3.1 s"));
  EXPECT_FALSE(result.cases[1].telling()->facts.budgets.at(0).kept);
  EXPECT_EQ(result.cases[2].status, Status::kInconclusive);
  EXPECT_EQ(result.cases[3].status, Status::kError);
  EXPECT_EQ(result.cases[3].telling()->why, "the disk is full");
  EXPECT_EQ(result.cases[4].status, Status::kError) << "a verdict that its exit code contradicts";
  EXPECT_EQ(result.exit_code(), 1);
  EXPECT_EQ(result.jobs, 2);
}

TEST_F(MatrixRun, ARetryThatPassesIsAFlake) {
  add("a", "flaky");
  add("b", "fail");
  plan_.retries = 1;
  const MatrixResult result = go(options());
  EXPECT_TRUE(result.cases[0].flaky());
  EXPECT_EQ(result.cases[0].attempts.size(), 2U);
  EXPECT_EQ(result.cases[0].attempts[0].status, Status::kFailed);
  EXPECT_EQ(result.cases[1].attempts.size(), 2U);
  EXPECT_EQ(result.cases[1].status, Status::kFailed);
  EXPECT_EQ(result.flakes(), 1U);
  EXPECT_EQ(watcher_.retries, 2);
}

TEST_F(MatrixRun, ALostWriteIsNotForgivenByASecondTry) {
  add("a", "loses");
  plan_.retries = 1;
  const MatrixResult result = go(options());
  EXPECT_EQ(result.cases[0].status, Status::kFailed);
  EXPECT_EQ(result.cases[0].telling()->why, "no_lost_acks vault.register: 3 acknowledged writes are gone.");
  EXPECT_THAT(result.cases[0].telling()->facts.violations, ElementsAre("no_lost_acks vault.register"));
  EXPECT_EQ(result.exit_code(), 1);
  EXPECT_EQ(ran().size(), 1U) << "no other attempt could change it";
}

TEST_F(MatrixRun, AKnownDefectFailsTheMatrixAndIsNotRetried) {
  add("a", "known", 2);
  add("b", "pass");
  plan_.retries = 1;
  RunOptions one_by_one = options();
  one_by_one.jobs = 1;
  one_by_one.stop_at_first_failure = true;
  const MatrixResult result = go(one_by_one);
  EXPECT_THAT(ran(), ElementsAre("a"));
  EXPECT_EQ(result.verdict(), "fail");
}

TEST_F(MatrixRun, AnAcceptedKnownDefectIsNotRetriedAndStopsNothing) {
  add("a", "known", 2);
  plan_.cases[0].accepts_defect = true;
  add("b", "pass");
  plan_.retries = 1;
  RunOptions one_by_one = options();
  one_by_one.jobs = 1;
  one_by_one.stop_at_first_failure = true;
  const MatrixResult result = go(one_by_one);
  EXPECT_THAT(ran(), ElementsAre("a", "b"));
  EXPECT_EQ(result.cases[0].status, Status::kKnownDefect);
  EXPECT_EQ(result.count(Status::kPassed), 1U);
  EXPECT_EQ(result.exit_code(), 0);
}

TEST_F(MatrixRun, WhatCanNotBeRunIsNeverPassed) {
  add("a", "pass");
  add("b", "pass");
  add("c", "pass");
  plan_.cases[0].cannot = "this chamber has no setting vault.seal";
  RunOptions with = options();
  with.cannot = [](const Case& test) {
    return test.id == "b" ? std::optional<std::string>("there is no Docker") : std::nullopt;
  };
  const MatrixResult result = go(with);
  EXPECT_EQ(result.cases[0].status, Status::kNotRun);
  EXPECT_EQ(result.cases[0].why, "this chamber has no setting vault.seal");
  EXPECT_EQ(result.cases[1].why, "there is no Docker");
  EXPECT_EQ(result.cases[2].status, Status::kPassed);
  EXPECT_EQ(result.exit_code(), 4);
  EXPECT_THAT(ran(), ElementsAre("c"));
}

TEST_F(MatrixRun, StopsAtTheFirstFailureWhenAsked) {
  add("a", "fail", 9);
  add("b", "pass", 5);
  add("c", "pass", 1);
  RunOptions with = options();
  with.stop_at_first_failure = true;
  with.jobs = 1;
  const MatrixResult result = go(with);
  EXPECT_EQ(result.cases[0].status, Status::kFailed);
  EXPECT_EQ(result.cases[1].status, Status::kNotRun);
  EXPECT_EQ(result.cases[1].why, "stopped after the first failure: a");
}

TEST_F(MatrixRun, WhatAnotherMachineRanStands) {
  add("a", "pass");
  add("b", "fail");
  plan_.retries = 1;
  EXPECT_EQ(go(options()).cases[1].attempts.size(), 2U);
  plan_.retries = 2;
  RunOptions elsewhere = options();
  elsewhere.resume = true;
  elsewhere.cannot = [](const Case&) { return std::optional<std::string>("there is no Docker"); };
  const MatrixResult result = go(elsewhere);
  EXPECT_EQ(result.cases[0].status, Status::kPassed);
  EXPECT_EQ(result.cases[1].status, Status::kFailed) << "that it can't be run here makes no failure undone";
}

TEST_F(MatrixRun, ACaseWhoseScenarioWasChangedMeanwhileIsNotRun) {
  add("a", "pass", 9);
  add("b", "pass", 1);
  RunOptions with = options();
  with.jobs = 1;
  with.changed = [this](const Case&) {
    return ran().empty() ? std::nullopt : std::optional<std::string>("failover/x was changed after the plan was made");
  };
  const MatrixResult result = go(with);
  EXPECT_EQ(result.cases[0].status, Status::kPassed);
  EXPECT_EQ(result.cases[1].status, Status::kNotRun);
  EXPECT_EQ(result.cases[1].why, "failover/x was changed after the plan was made");
  EXPECT_EQ(result.exit_code(), 4);
}

TEST_F(MatrixRun, AnInterruptedOneSaysSoEverywhere) {
  add("a", "pass", 9);
  add("b", "slow", 1);
  RunOptions with = options();
  with.jobs = 1;
  with.interrupted = [this] { return ran().size() == 2; };
  const MatrixResult result = go(with);
  EXPECT_TRUE(result.interrupted);
  EXPECT_EQ(result.exit_code(), 130);
  EXPECT_EQ(result.verdict(), "interrupted");
  const nlohmann::json written = to_json(result);
  EXPECT_EQ(written.at("exit_code"), 130);
  const auto again = matrix_result_from_json(written, "result.json");
  ASSERT_TRUE(again.ok()) << again.error().message();
  EXPECT_EQ(again->exit_code(), 130);
}

TEST_F(MatrixRun, EndsWhatTakesTooLong) {
  add("a", "slow");
  plan_.cases[0].limit_s = 0.2;
  const MatrixResult result = go(options());
  EXPECT_EQ(result.cases[0].status, Status::kError);
  EXPECT_THAT(result.cases[0].telling()->why, HasSubstr("took longer than its limit"));
}

TEST_F(MatrixRun, GoesOnWhereItWas) {
  add("a", "pass");
  add("b", "fail");
  EXPECT_EQ(go(options()).exit_code(), 1);
  EXPECT_FALSE(run(plan_, options(), watcher_).ok()) << "a folder that is in use is not taken by accident";
  RunOptions again = options();
  again.resume = true;
  const MatrixResult result = go(again);
  EXPECT_EQ(result.cases[0].status, Status::kPassed);
  EXPECT_EQ(result.cases[1].attempts.size(), 1U);
  EXPECT_EQ(ran().size(), 2U) << "what was done is not done again";
  add("c", "pass");
  const auto other = run(plan_, again, watcher_);
  ASSERT_FALSE(other.ok());
  EXPECT_THAT(other.error().message(), HasSubstr("belongs to shard 1/1 of matrix m"));
}

TEST_F(MatrixRun, ResumingRepeatsAnErrorAndAddsUpTheTime) {
  add("a", "full");
  add("b", "doubt");
  EXPECT_EQ(go(options()).exit_code(), 3);
  RunOptions again = options();
  again.resume = true;
  EXPECT_EQ(go(again).cases[0].status, Status::kPassed);
  const MatrixResult third = go(again);
  EXPECT_THAT(ran(), testing::UnorderedElementsAre("a", "b", "a"));
  EXPECT_GE(third.wall_s, third.cases[0].seconds()) << "it ran nothing, and has the time of the commands before it";
}

TEST_F(MatrixRun, AnAttemptThatWasCutShortCountsForNothing) {
  add("a", "pass");
  fs::create_directories(folder_ / "out");
  std::ofstream(folder_ / "out/journal.jsonl")
      << nlohmann::json{{"matrix", "m"}, {"digest", plan_.digest()}, {"shard", 1}, {"of", 1}}.dump() << "\n"
      << R"({"begin": "a", "attempt": 1})"
      << "\n"
      << R"({"end": "a", "att)";
  RunOptions again = options();
  again.resume = true;
  const MatrixResult result = go(again);
  ASSERT_EQ(result.cases[0].attempts.size(), 1U);
  EXPECT_EQ(result.cases[0].attempts[0].number, 2);
  EXPECT_EQ(result.cases[0].interrupted, 1);
  EXPECT_FALSE(result.cases[0].flaky());
  // And once more: the line behind the one that was cut off is whole.
  EXPECT_EQ(go(again).cases[0].attempts.size(), 1U);
  EXPECT_EQ(ran().size(), 1U);
}

TEST_F(MatrixRun, RunsByPriorityThenTheLongestFirst) {
  add("short", "pass", 1);
  add("long", "pass", 9);
  add("urgent", "pass", 1, 5);
  RunOptions with = options();
  with.jobs = 1;
  static_cast<void>(go(with));
  EXPECT_THAT(watcher_.order, ElementsAre("urgent", "long", "short"));
}

TEST_F(MatrixRun, TheWordsOfALogDoNotMakeACaseNotRun) {
  add("a", "quotes");
  EXPECT_EQ(go(options()).cases.at(0).status, Status::kError);
}

TEST_F(MatrixRun, WhatARunFindsItCantCarryIsNotRunAndNotTriedAgain) {
  add("a", "unfit");
  plan_.retries = 2;
  const MatrixResult result = go(options());
  EXPECT_EQ(result.cases.at(0).status, Status::kNotRun);
  EXPECT_EQ(result.cases.at(0).why, "theirs has 2 nodes");
  EXPECT_NE(result.exit_code(), 0);
  EXPECT_THAT(ran(), ElementsAre("a"));
  EXPECT_TRUE(matrix_result_from_json(to_json(result), "result.json"));
}

TEST_F(MatrixRun, ShardsMergeIntoTheWhole) {
  for (int i = 0; i < 7; ++i) add("cell-" + std::to_string(i), i == 3 ? "fail" : "pass", i + 1);
  std::vector<ShardResult> shards;
  for (int shard = 1; shard <= 2; ++shard) {
    RunOptions with = options();
    with.folder = folder_ / ("shard-" + std::to_string(shard));
    with.shard = shard;
    with.of = 2;
    shards.push_back({with.folder.string(), "../shard-" + std::to_string(shard), go(with)});
  }
  const auto merged = merge(plan_, shards);
  ASSERT_TRUE(merged.ok()) << merged.error().message();
  EXPECT_EQ(merged->count(Status::kPassed), 6U);
  EXPECT_EQ(merged->count(Status::kFailed), 1U);
  EXPECT_THAT(merged->cases[0].telling()->folder, HasSubstr("../shard-"));

  EXPECT_FALSE(merge(plan_, {shards[0], shards[0]}).ok()) << "one shard twice";
  const auto half = merge(plan_, {shards[0]});
  ASSERT_TRUE(half.ok());
  EXPECT_GT(half->count(Status::kNotRun), 0U) << "what is missing is told, not passed over";
  std::vector<ShardResult> strange = shards;
  strange[1].result.digest = "0";
  EXPECT_FALSE(merge(plan_, strange).ok());

  const auto again = matrix_result_from_json(to_json(*merged), "result.json");
  ASSERT_TRUE(again.ok()) << again.error().message();
  EXPECT_EQ(to_json(*again), to_json(*merged));
  std::reverse(shards.begin(), shards.end());
  EXPECT_EQ(to_json(merge(plan_, shards).value()), to_json(*merged)) << "in any order";
}

TEST_F(MatrixRun, ARunThatIsGoneIsToldAndNotLinkedTo) {
  add("a", "pass");
  add("b", "broken");
  MatrixResult result = go(options());
  look_for_pages(result, folder_ / "out");
  EXPECT_THAT(result.notes, IsEmpty());
  EXPECT_EQ(result.cases[1].telling()->link(), "cells/b/1.log") << "it got no further than its log";
  fs::remove_all(folder_ / "out/cells/a");
  look_for_pages(result, folder_ / "out");
  EXPECT_THAT(result.notes, ElementsAre("The run of a (attempt 1) no longer exists: cells/a/1"));
  EXPECT_EQ(result.cases[0].telling()->link(), "");
}

// A cell that cases share: it is up as soon as its host has said so.
class MatrixShares : public MatrixRun {
 protected:
  void SetUp() override {
    MatrixRun::SetUp();
    std::ofstream script(folder_ / "host");
    script << "#!/bin/sh\nhere=" << folder_.string() << R"(
trap 'echo down >> "$here/ran"; exit 0' INT
if [ -e "$here/no-room" ]; then echo '{"text": "no room"}' > "$CHAMBER_ERROR_FILE"; exit 3; fi
echo up >> "$here/ran"
echo its-name
while :; do sleep 0.02; done
)";
    script.close();
    ::chmod((folder_ / "host").c_str(), 0700);
    for (const char* id : {"a", "b"}) {
      add(id, "pass");
      plan_.cases.back().shares = "both";
    }
  }
  RunOptions with_host() {
    RunOptions all = options();
    all.host = {(folder_ / "host").string()};
    return all;
  }
};

TEST_F(MatrixShares, OneCellForCasesThatRunOneAfterTheOther) {
  EXPECT_EQ(go(with_host()).count(Status::kPassed), 2U);
  EXPECT_THAT(ran(), ElementsAre("up", "a", "b", "down"));
}

TEST_F(MatrixShares, ACellThatCantBeHadIsToldForEach) {
  std::ofstream(folder_ / "no-room") << "x";
  const MatrixResult result = go(with_host());
  EXPECT_EQ(result.count(Status::kError), 2U);
  for (const CaseResult& test : result.cases) EXPECT_EQ(test.telling()->why, "no room") << test.id;
}

TEST_F(MatrixRun, ABrokenSystemPassesWhenThatIsNoticed) {
  add("noticed", "lies");  // its verdict is fail, and it ends with 0
  add("missed", "loses");  // a second try would end with 0
  plan_.retries = 1;
  for (Case& test : plan_.cases) test.arguments.insert(test.arguments.begin() + 2, "--broken");
  const MatrixResult result = go(options());
  EXPECT_EQ(result.cases[0].status, Status::kPassed);
  EXPECT_EQ(result.cases[1].status, Status::kFailed);
  EXPECT_THAT(result.cases[1].telling()->facts.violations, IsEmpty()) << "nobody promised what it lost";
}

TEST(Scheduling, TakesWhatFitsAndTheTooLargeAlone) {
  Scheduler scheduler({2, 1000, 1000}, 0);
  scheduler.add({{0}, 0, {10, 5000, 1}});
  scheduler.add({{1}, 0, {9, 100, 1}});
  scheduler.add({{2}, 0, {8, 100, 1}});
  const auto first = scheduler.next();
  ASSERT_TRUE(first);
  EXPECT_THAT(first->cases, ElementsAre(0)) << "nothing runs yet, so that it may";
  EXPECT_FALSE(scheduler.next()) << "its memory is the whole machine's";
  scheduler.done(*first);
  EXPECT_THAT(scheduler.next()->cases, ElementsAre(1));
  EXPECT_THAT(scheduler.next()->cases, ElementsAre(2));
  EXPECT_FALSE(scheduler.next());
}

// Service that did not come back while somebody looked may have been away for longer.
TEST(Outcomes, ABudgetIsKeptWhenItsCheckSaysSo) {
  for (const char* judgement : {"pass", "inconclusive"}) {
    nlohmann::json result = result_json(judgement);
    result["verdict"]["results"][0]["budget"]["observed"] = 3.0;
    const auto attempt = attempt_from_result(result, "result.json");
    ASSERT_TRUE(attempt.ok()) << attempt.error().message();
    EXPECT_EQ(attempt->facts.budgets.at(0).kept, attempt->status == Status::kPassed);
  }
}

TEST(Outcomes, AVerdictThatItsChecksContradictIsRefused) {
  nlohmann::json result = result_json("fail");
  result["judgement"] = "pass";
  const auto attempt = attempt_from_result(result, "result.json");
  ASSERT_FALSE(attempt.ok());
  EXPECT_THAT(attempt.error().message(), HasSubstr("it says pass, and its check outage vault.register says fail"));
}

TEST(Causes, NumbersMakeNoDifference) {
  EXPECT_EQ(without_numbers("outage of 12.5 s at vault-2"), "outage of # s at vault-#");
}

}  // namespace
}  // namespace chamber::matrix
