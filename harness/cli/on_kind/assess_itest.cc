// `chamber assess` on a platform file: one cluster for all failures.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <string>
#include <vector>

#include "harness/cli/on_kind/test_kind_cells.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class OneClusterAtNight : public KindCells {
 protected:
  // Beside Vault there is a MinIO, which no failure of Vault needs.
  std::vector<std::string> assess_vault(const std::vector<std::string>& failures) {
    std::string vault = text_of("harness/cli/on_kind/vault_of_others.yaml");
    write("vault.yaml", vault.replace(vault.find("IMAGE"), 5, images_.servers.at("vault").image));
    std::string minio = text_of("harness/cli/on_kind/minio_of_others.yaml");
    const std::string placeholder = "${MINIO_IMAGE}";
    write("minio.yaml", minio.replace(minio.rfind(placeholder), placeholder.size(), images_.servers.at("minio").image));
    const fs::path platform =
        write("platform.yaml", "kubernetes: {nodes: 1}\nsource: [{manifests: vault.yaml}, {manifests: minio.yaml}]\n");
    std::vector<std::string> arguments{"assess", "--on", platform, "--out", out()};
    for (const std::string& failure : failures) arguments.insert(arguments.end(), {"--only", failure});
    return arguments;
  }

  [[nodiscard]] fs::path out() const { return root_ / "assessment"; }

  Ended end_of_assessment(const Process& process) {
    EXPECT_TRUE(process.wait(Deadline::in(std::chrono::minutes(15))));
    return end_of(process);
  }

  void await_words(const Process& process, const std::string& text) {
    const auto said = eventually({text, Deadline::in(std::chrono::minutes(10))}, [&]() -> Result<void> {
      if (text_of(root_ / "err").contains(text)) return {};
      return fail(process.exit_status() ? ErrorKind::kInput : ErrorKind::kUnavailable, "{}", text_of(root_ / "err"));
    });
    ASSERT_TRUE(said) << said.error().message();
  }

  // Each case has its own run, which has judged its data.
  void expect_verdicts(std::size_t count) const {
    const nlohmann::json result = json_of(out() / "result.json");
    std::size_t judged = 0;
    for (const fs::path& test : fs::directory_iterator(out() / "cells")) {
      for (const fs::path& run : fs::directory_iterator(test)) {
        if (!fs::exists(run / "verdict.json")) continue;
        ++judged;
        EXPECT_TRUE(fs::exists(run / "logs/vault-0.vault.log")) << run;
        const nlohmann::json verdict = json_of(run / "verdict.json");
        for (const nlohmann::json& check : verdict.at("results")) {
          if (check.at("check") != "linearizable vault.register" && check.at("check") != "no_secret_leaked") continue;
          EXPECT_EQ(check.at("judgement"), "pass") << run << check;
        }
      }
    }
    EXPECT_EQ(judged, count) << result;
  }
};

TEST_F(OneClusterAtNight, FailuresShareOneClusterWithTheReleasesThatTheyNeed) {
  const Ended ended = end_of_assessment(start(assess_vault({"vault-dies", "vault-stalls", "vault-loses-power"})));
  ASSERT_NE(ended.code, 3) << ended.err;
  expect_verdicts(3);
  EXPECT_FALSE(fs::exists(out() / "cluster/2")) << ended.err;
  EXPECT_THAT(ended.err, Not(HasSubstr("kind: manifests minio.yaml")));
  EXPECT_THAT(text_of(out() / "cluster/1/harness.log"), HasSubstr("which has restarted"));
  EXPECT_THAT(ended.err, HasSubstr("removing vault, because the next failure needs disks that can lose power"));
  EXPECT_TRUE(nothing_more_than(before_));
  expect_tidy(out() / "cluster/1");
}

TEST_F(OneClusterAtNight, NothingIsLeftOfAKilledAssessmentAndItResumes) {
  std::vector<std::string> arguments = assess_vault({"vault-dies", "vault-stalls"});
  const Process killed = start(arguments);
  await_words(killed, "waiting for every node to recover");
  ASSERT_TRUE(killed.signal(SIGKILL));
  EXPECT_EQ(end_of(killed).code, 128 + SIGKILL);
  const auto gone = eventually({"nothing to be left", Deadline::in(std::chrono::seconds(30))},
                               [&] { return nothing_more_than(before_); });
  ASSERT_TRUE(gone) << gone.error().message();
  expect_tidy(out() / "cluster/1");
  arguments.emplace_back("--resume");
  const Process interrupted = start(arguments);
  await_words(interrupted, "kind: pods");
  ASSERT_TRUE(interrupted.signal(SIGINT));
  EXPECT_EQ(end_of(interrupted).code, 128 + SIGINT);
  EXPECT_TRUE(nothing_more_than(before_));
  const Ended resumed = end_of_assessment(start(arguments));
  ASSERT_NE(resumed.code, 3) << resumed.err;
  EXPECT_THAT(resumed.err, Not(HasSubstr("begin         vault-dies")));
  expect_verdicts(2);
  EXPECT_TRUE(nothing_more_than(before_));
}

}  // namespace
}  // namespace chamber::test
