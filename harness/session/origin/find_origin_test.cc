#include "harness/session/origin/find_origin.h"

#include <gmock/gmock.h>

#include "harness/base/test_capability.h"
#include "harness/history/test_files.h"
#include "harness/process/process.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

TEST(FindOrigin, HasTheCommitAndTheDigestOfEachScript) {
  const TestFolder folder;
  servers::Surroundings around;
  around.environment = {{"PATH", "/usr/bin:/bin"}, {"CI_JOB_URL", "https://hunter2@ci.example/7"}};
  if (!around.find_program("git")) CHAMBER_LACKS("git is not installed");
  const auto shell = [&](const std::string& text) {
    SpawnOptions options;
    options.arguments = {"/bin/sh", "-ec", text};
    options.environment = around.environment;
    options.working_directory = folder / "";
    EXPECT_EQ(run_program(options, "", Deadline::in(std::chrono::seconds(30))).value().status.shell_code(), 0) << text;
  };
  write_bytes(folder / "drill.yaml",
              "about: x\nstack: {vault: 1}\nload: [{workload: vault.register, rate: 1/s}]\nduration: 9s\n"
              "faults: [{at: 1s, do: run, command: 'sh ./restore.sh < /etc/passwd'}]\n"
              "checks: [{no_lost_acks: vault.register}]");
  write_bytes(folder / "restore.sh", "");
  const language::Plan plan = language::make_plan({folder / "drill.yaml"}, language::standard_vocabulary()).value();
  const auto origin = [&] { return find_origin({plan, folder / ""}, around); };
  ASSERT_EQ(origin().files.size(), 2U);
  EXPECT_EQ(origin().files[1].path, "restore.sh");
  EXPECT_THAT(origin().files[1].sha256, testing::StartsWith("e3b0c44298fc1c14"));
  EXPECT_THAT(origin().ci_job,
              testing::AllOf(testing::EndsWith("ci.example/7"), testing::Not(testing::HasSubstr("hunter2"))));
  const std::string commit = "git -c user.name=a -c user.email=a@example.invalid commit -qm a";
  shell("git init -q; git add drill.yaml; " + commit);
  EXPECT_EQ(origin().git_clean, false) << "the script is in no commit";
  shell("git add restore.sh; touch result.json; " + commit);
  EXPECT_THAT(origin().commit_text(), testing::MatchesRegex("[0-9a-f]{40}, clean"));
  shell("mkdir lib; touch lib/helper.sh");
  EXPECT_EQ(origin().git_clean, false) << "the script may call one that is in no commit";
  around.cache = folder / "lib";
  EXPECT_EQ(origin().git_clean, true) << "the servers have scripts too";
  shell("rm -r lib");
  write_bytes(folder / "restore.sh", "exit 1");
  EXPECT_EQ(origin().git_clean, false);
}

}  // namespace
}  // namespace chamber
