// `chamber gate` with a results store, as CI calls it: the runs are stored under a tag, then the gate judges them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <stdlib.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "harness/base/random.h"
#include "harness/cli/matrix/matrix_commands.h"
#include "harness/cli/results_command.h"
#include "reports/matrix/test_matrices.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using testing::AllOf;
using testing::HasSubstr;

class GateBaseline : public testing::Test {
 protected:
  void SetUp() override {
    for (const char* name : {"CI_COMMIT_TAG", "GITHUB_REF_TYPE"}) ::unsetenv(name);
    fs::create_directories(root_);
    const std::string rules = "name: release\nabout: a test\nrules: [{rule: no_regression}]\n";
    std::ofstream(root_ / "gate.yaml") << rules;
    std::ofstream(root_ / "first.yaml")
        << rules << "waivers: [{rule: no_regression, owner: Ada, reason: the first release, until: 2026-12-31}]\n";
  }
  void TearDown() override {
    ::unsetenv("CI_COMMIT_TAG");
    fs::remove_all(root_);
  }

  // Stores seven runs of one scenario in each of six setups under the tag. Each call is a day later than the one
  // before.
  void run_release(const std::string& tag, double outage_s, double more_in_production_s = 0) {
    ::setenv("CI_COMMIT_TAG", tag.c_str(), 1);
    ++day_;
    matrix::MatrixResult result = test_matrix(7);
    for (matrix::CaseResult& test : result.cases) {
      test.values.back() = "failover/vault-step-down";
      test.attempts[0].started = fmt::format("2026-11-{:02}T12:00:00.000Z", day_);
      test.attempts[0].facts.seed += day_;
      if (names_release_) test.attempts[0].facts.origin.emplace().release = tag;
      test.attempts[0].facts.budgets[0].observed =
          outage_s + (test.values[0] == "production" ? more_in_production_s : 0);
    }
    std::ofstream(root_ / tag) << to_json(result).dump();
    keep_results(common(), root_ / tag);
  }

  // The output of the gate, followed by its exit code.
  std::string gate(const std::string& tag, const std::string& rules = "gate.yaml") {
    testing::internal::CaptureStdout();
    const int code = gate_command(
        {.common = common(), .rules = root_ / rules, .results = {root_ / tag}, .out = {}, .today = "2026-11-21"});
    std::fflush(stdout);
    return fmt::format("{}exit {}", testing::internal::GetCapturedStdout(), code);
  }

  int gate_into_root(const std::string& rules) {
    return gate_command(
        {.common = common(), .rules = root_ / rules, .results = {root_ / "v1"}, .out = root_, .today = "2026-11-21"});
  }
  [[nodiscard]] const fs::path& root() const { return root_; }

  void pass_first_release() {
    run_release("v1", 2.0);
    ASSERT_THAT(gate("v1", "first.yaml"), HasSubstr("exit 0"));
  }

  bool names_release_ = false;

 private:
  [[nodiscard]] CommonOptions common() const {
    CommonOptions options;
    options.results = root_ / "store";
    return options;
  }

  fs::path root_ = fs::temp_directory_path() / ("chamber-gate-" + random_hex(6));
  std::uint64_t day_ = 0;
};

TEST_F(GateBaseline, NoEarlierYesSurvivesAnErrorAndTheRulesAreNeverOverwritten) {
  run_release("v1", 2.0);
  ASSERT_EQ(gate_into_root("first.yaml"), 0);
  ASSERT_TRUE(fs::exists(root() / "gate.html"));
  EXPECT_EQ(gate_into_root("missing.yaml"), 2);
  for (const char* const name : {"gate.html", "gate.md", "gate.json"}) EXPECT_FALSE(fs::exists(root() / name)) << name;
  fs::copy_file(root() / "first.yaml", root() / "gate.json");
  EXPECT_EQ(gate_into_root("gate.json"), 2);
  EXPECT_EQ(fs::file_size(root() / "gate.json"), fs::file_size(root() / "first.yaml"));
}

TEST_F(GateBaseline, TheRunsOfAnotherReleaseAreRefused) {
  names_release_ = true;
  pass_first_release();
  ::setenv("CI_COMMIT_TAG", "v2", 1);
  EXPECT_THAT(gate("v1", "first.yaml"), testing::EndsWith("exit 2"));
}

TEST_F(GateBaseline, IsNeverTheReleaseItself) {
  pass_first_release();
  EXPECT_THAT(gate("v1"), AllOf(HasSubstr("no earlier release"), HasSubstr("exit 1")));
  ASSERT_THAT(gate("v1", "first.yaml"), HasSubstr("exit 0"));
  run_release("v2", 5.9);
  EXPECT_THAT(gate("v2"), AllOf(HasSubstr("worse than in v1"), HasSubstr("5.9 s, before 2 s"), HasSubstr("exit 1")));
}

TEST_F(GateBaseline, IsNeverAReleaseThatHasTheSameRuns) {
  pass_first_release();
  ::setenv("CI_COMMIT_TAG", "v1-again", 1);
  EXPECT_THAT(gate("v1"), AllOf(HasSubstr("no earlier release"), HasSubstr("exit 1")));
}

TEST_F(GateBaseline, IsNeverAReleaseThatWasRefusedOrNotJudged) {
  pass_first_release();
  run_release("v2", 5.9);
  ASSERT_THAT(gate("v2"), HasSubstr("exit 1"));
  run_release("v3", 5.9);
  run_release("v4", 5.9);
  EXPECT_THAT(gate("v4"), AllOf(HasSubstr("6 of 36 figures worse than in v1"), HasSubstr("exit 1")));
}

TEST_F(GateBaseline, IsTheLatestEarlierReleaseThatPassed) {
  pass_first_release();
  run_release("v2", 2.0);
  ::unsetenv("CI_COMMIT_TAG");  // the store knows which release these runs belong to
  EXPECT_THAT(gate("v2"), AllOf(HasSubstr("0 of 36 figures worse than in v1"), HasSubstr("exit 0")));
  run_release("v3", 2.0);
  EXPECT_THAT(gate("v3"), AllOf(HasSubstr("than in v2"), HasSubstr("exit 0")));
  ::setenv("CI_COMMIT_TAG", "v2", 1);
  EXPECT_THAT(gate("v2"), HasSubstr("than in v1")) << "v3 passed too, but it came later";
}

TEST_F(GateBaseline, OneSlowerEnvironmentIsARegression) {
  pass_first_release();
  run_release("v2", 2.0, 3.8);
  EXPECT_THAT(gate("v2"), AllOf(HasSubstr("(production.minimal.local.complete): outage vault.register 5.8 s"),
                                HasSubstr("exit 1")));
}

}  // namespace
}  // namespace chamber
