// `timeouts.start` and `timeouts.stop`, with real cells.
#include <gmock/gmock.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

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

  // A process of this test's cell for which `wanted` holds; 0 when there is none.
  template <typename Predicate>
  pid_t process_of_cell(const Predicate& wanted) {
    const std::set<pid_t> all = Traces::of(root_).processes;
    const auto found = std::ranges::find_if(all, wanted);
    return found == all.end() ? 0 : *found;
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

TEST_F(TimeoutsTest, DownGivesUpAfterTheStopTimeout) {
  const Ended up = chamber({"up", scenario_with("{stop: 2s}")});
  ASSERT_EQ(up.code, 0) << up.err;
  const pid_t init = process_of_cell([](pid_t process) {
    const std::vector<pid_t> ids = process_ids_inwards(process);
    return ids.size() > 1 && ids.back() == 1;
  });
  ASSERT_GT(init, 0);
  ASSERT_EQ(kill(init, SIGSTOP), 0);
  const Ended down = chamber({"down"});
  kill(init, SIGKILL);
  EXPECT_EQ(down.code, 3);
  EXPECT_THAT(down.err, testing::ContainsRegex("within 2[.0]*s \\(timeouts.stop\\)"));
}

// A PID namespace ends only when all its processes are reaped, and a traced process is reaped by its tracer.
TEST_F(TimeoutsTest, ARunGivesUpItsTeardownAfterTheStopTimeout) {
  const Process run = start({"run", scenario_with("{stop: 2s}")});
  wait_for_words(run, "up in");
  const pid_t vault = process_of_cell([](pid_t process) { return program_name(process) == "vault"; });
  ASSERT_GT(vault, 0);
  const bool traced = ptrace(PTRACE_SEIZE, vault, nullptr, nullptr) == 0;  // NOLINT(*-vararg)
  const Ended ended = end_of(run);
  if (!traced) CHAMBER_LACKS("this user may not trace the processes of a cell");
  for (int status = 0; waitpid(vault, &status, __WALL) == vault && WIFSTOPPED(status);) {
  }
  EXPECT_NE(ended.code, 0);
  EXPECT_THAT(text_of(only_folder() / "run.json"), testing::ContainsRegex("within 2[.0]*s \\(timeouts.stop\\)"));
}

}  // namespace
}  // namespace chamber::test
