// `chamber explore` on a team's service, through the real program.
#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;

class Explore : public ProjectTest {
 protected:
  void SetUp() override {
    ProjectTest::SetUp();
    copy_in("harness/cli/services/outbox");
  }

  [[nodiscard]] fs::path out() const { return root_ / "search"; }
  [[nodiscard]] std::vector<std::string> exploring(std::vector<std::string> more) const {
    more.insert(more.begin(), {"explore", "--like", "outbox", "--seed", "1", "--out", out()});
    return more;
  }
};
using ExploreAtNight = Explore;

TEST_F(Explore, RefusesWrongInputBeforeItCreatesAnything) {
  const std::vector<std::pair<std::vector<std::string>, std::string>> cases{
      {{"--on", "kind"}, "explore runs only on local"},
      {{"--shard", "3/2"}, "there are only 2"},
      {{"--for", "soon"}, "--for"},
      {{"--set", "duration=1m"}, "a search chooses that itself"},
      {{"--set", "stack.outbox.mistaek=x"}, "--set stack.outbox.mistaek"},
      {{"--component", "vault"}, "no load of outbox depends on it"}};
  for (const auto& [arguments, message] : cases) {
    const Ended ended = chamber(exploring(arguments));
    EXPECT_EQ(ended.code, 2) << message;
    EXPECT_THAT(ended.err, HasSubstr(message));
  }
  EXPECT_FALSE(fs::exists(out()));
}

TEST_F(ExploreAtNight, LeavesNothingAfterSigkillAndResumes) {
  const Process killed = start(exploring({"--for", "5m", "--jobs", "1"}));
  wait_for_words(killed, "trial 2 ");
  ASSERT_TRUE(eventually({"the next load", Deadline::in(std::chrono::minutes(1))}, [&]() -> Result<void> {
    if (fs::exists(out() / "runs/3/history.bin")) return {};
    return fail(ErrorKind::kUnavailable, "it has no history");
  }));
  EXPECT_THAT(chamber(exploring({"--resume"})).err, HasSubstr("another search is running"));
  const Traces traces = Traces::of(root_);
  ASSERT_TRUE(killed.signal(SIGKILL));
  expect_nothing_left(traces);
  const nlohmann::json before = json_of(out() / "result.json").at("trials");

  EXPECT_THAT(chamber(exploring({})).err, HasSubstr("add --resume"));
  EXPECT_THAT(chamber(exploring({"--resume", "--shard", "1/2"})).err, HasSubstr("another stack, load, seed or shard"));
  const Instant begin = now();
  const Ended resumed = chamber(exploring({"--resume", "--for", "45s", "--jobs", "1"}));
  EXPECT_LT(now() - begin, std::chrono::seconds(50));
  EXPECT_EQ(resumed.code, 0) << resumed.out << resumed.err;
  EXPECT_THAT(resumed.out, HasSubstr("This is no proof"));
  const nlohmann::json after = json_of(out() / "result.json");
  std::set<std::string> plans;
  for (const nlohmann::json& trial : after.at("trials")) EXPECT_TRUE(plans.insert(trial.at("plan").dump()).second);
  EXPECT_GT(plans.size(), before.size());
  EXPECT_EQ(after.at("trials").at(1), before.at(1));
  EXPECT_EQ(list_runs(out() / "runs").value().size(), after.at("kept").size());
  EXPECT_EQ(after.at("trials").at(1).at("cell"), 1);
  EXPECT_TRUE(fs::is_empty(out() / "cells"));
}

TEST_F(ExploreAtNight, FindsABugOfTwoFaultsAndWritesAScenarioThatShowsIt) {
  const std::string mistake = "stack.outbox.mistake=clears_outbox";
  const Process search = start(exploring({"--for", "8m", "--set", mistake}));
  const auto is_shrunk = [&]() -> Result<void> {
    const nlohmann::json result = json_of(out() / "result.json");
    if (result.is_object() && result.value("/findings/0/shrunk"_json_pointer, false)) return {};
    return fail(search.exit_status() ? ErrorKind::kHarness : ErrorKind::kUnavailable, "no shrunk finding");
  };
  EXPECT_TRUE(eventually({"a finding", Deadline::in(std::chrono::minutes(8))}, is_shrunk)) << text_of(root_ / "err");
  ASSERT_TRUE(search.signal(SIGINT));
  ASSERT_EQ(end_of(search).code, 130);
  EXPECT_EQ(chamber(exploring({"--for", "1s", "--set", mistake, "--resume"})).code, 1);

  const nlohmann::json finding = json_of(out() / "result.json").at("findings").at(0);
  EXPECT_EQ(finding.at("plan").at("faults").size(), 2U);
  EXPECT_EQ(finding.at("proven"), true);
  EXPECT_THAT(text_of(out() / "junit.xml"), HasSubstr("<failure "));
  const fs::path scenario = out() / finding.at("scenario").get<std::string>();
  EXPECT_EQ(run(scenario).code, 1);
  EXPECT_EQ(judgement_of("no_lost_acks outbox.api"), "fail");
  EXPECT_EQ(run(scenario, {"--set", "stack.outbox.mistake=none"}).code, 0);
}

}  // namespace
}  // namespace chamber::test
