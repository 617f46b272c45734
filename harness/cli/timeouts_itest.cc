// `timeouts.start` and `timeouts.stop`, with real cells.
#include <gmock/gmock.h>
#include <sched.h>
#include <sys/wait.h>
#include <unistd.h>

#include "harness/base/proc.h"
#include "harness/base/test_capability.h"
#include "harness/cli/test_program.h"

namespace chamber::test {
namespace {

class TimeoutsTest : public ProgramTest {
 protected:
  std::string scenario_with(const std::string& timeouts) {
    return write("timed.yaml",
                 "about: Vault answers.\nstack: {vault: 1}\nload: [{workload: vault.register, rate: 20/s}]\n"
                 "duration: 3s\nchecks: [{linearizable: vault.register}]\ntimeouts: " +
                     timeouts + "\n");
  }

  // Process 1 of this test's cell; 0 when there is none.
  pid_t init_of_cell() {
    for (const pid_t process : Traces::of(root_).processes) {
      const std::vector<pid_t> ids = process_ids_inwards(process);
      if (ids.size() > 1 && ids.back() == 1) return process;
    }
    return 0;
  }
};

TEST_F(TimeoutsTest, UpGivesUpAfterTheStartTimeout) {
  // Neither stack can be up within a second.
  const Ended scenario = chamber({"up", scenario_with("{start: 1s}"), "--set", "stack.postgres=2"});
  EXPECT_NE(scenario.code, 0);
  EXPECT_THAT(scenario.err, testing::HasSubstr("waited"));
  const Ended profile = chamber({"up", "minimal", "--set", "timeouts.start=1s"});
  EXPECT_NE(profile.code, 0);
  EXPECT_THAT(profile.err, testing::HasSubstr("waited"));
  EXPECT_EQ(chamber({"up", "minimal", "--set", "timeouts.start=soon"}).code, 2);
}

TEST_F(TimeoutsTest, DownTakesTheNameThatUpPrints) {
  wrapper_ = {"/usr/bin/env", "--chdir", root_};
  const Ended up = chamber({"up", scenario_with("{stop: 20s}"), "--out", "mine"});
  const Ended down = chamber({"down", "mine"});
  EXPECT_EQ(up.code, 0) << up.err;
  EXPECT_EQ(down.code, 0) << down.err;
}

TEST_F(TimeoutsTest, DownGivesUpAfterTheStopTimeout) {
  const Ended up = chamber({"up", scenario_with("{stop: 2s}")});
  ASSERT_EQ(up.code, 0) << up.err;
  const pid_t init = init_of_cell();
  ASSERT_GT(init, 0);
  ASSERT_EQ(kill(init, SIGSTOP), 0);
  const Ended down = chamber({"down"});
  kill(init, SIGKILL);
  EXPECT_EQ(down.code, 3);
  EXPECT_THAT(down.err, testing::ContainsRegex("within 2[.0]*s \\(timeouts.stop\\)"));
}

// A PID namespace ends only when all its processes are reaped, so a parent outside it can delay the end.
TEST_F(TimeoutsTest, ARunGivesUpItsTeardownAfterTheStopTimeout) {
  if (geteuid() != 0) CHAMBER_LACKS("only root may enter the PID namespace of a cell");
  const Process run = start({"run", scenario_with("{stop: 2s}")});
  wait_for_words(run, "The servers came up in ");
  const Fd cell(open(fmt::format("/proc/{}/ns/pid", init_of_cell()).c_str(), O_RDONLY | O_CLOEXEC));
  ASSERT_TRUE(cell.valid());
  const pid_t parent = fork();
  ASSERT_GE(parent, 0);
  if (parent == 0) {
    if (setns(cell.get(), CLONE_NEWPID) == 0 && fork() > 0) pause();  // its child ends at once, and is not reaped
    _exit(0);
  }
  const Ended ended = end_of(run);
  kill(parent, SIGKILL);
  waitpid(parent, nullptr, 0);
  EXPECT_NE(ended.code, 0);
  EXPECT_THAT(json_of(only_folder() / "run.json").at("cleanup").dump(),
              testing::ContainsRegex("within 2[.0]*s \\(timeouts.stop\\)"));
}

}  // namespace
}  // namespace chamber::test
