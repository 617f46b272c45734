// Completion as shells ask for it.
#include <gmock/gmock.h>
#include <sys/resource.h>

#include <algorithm>

#include "harness/base/test_built_program.h"
#include "harness/cli/test_program.h"

namespace chamber::test {
namespace {

class CompletionTest : public ProgramTest {
 protected:
  std::string output_of(const std::vector<std::string>& arguments) {
    SpawnOptions options;
    options.arguments = arguments;
    options.environment = environment_;
    options.environment["CHAMBER_RUNS"] = root_ / "runs";
    options.working_directory = fs::current_path();
    const auto ended = run_program(options, "", Deadline::in(std::chrono::seconds(30)));
    return ended ? ended->output : ended.error().message();
  }

  // What bash would offer, given its variables as it sets them.
  std::string in_bash(const std::string& words, const std::string& last) {
    const std::string script = "source ci/completion/chamber.bash; COMP_WORDS=(" + words +
                               "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _chamber \"$0\" \"$1\"; "
                               "echo \"${COMPREPLY[@]}\"";
    return output_of({"/bin/bash", "-c", script, built_program(), last});
  }
};

TEST_F(CompletionTest, InBash) {
  EXPECT_EQ(in_bash("chamber matrix pl", "pl"), "plan\n");
  EXPECT_EQ(in_bash("chamber up --on = k", "k"), "kind\n");
  EXPECT_EQ(in_bash("chamber run vault-leader-isolated-i", "vault-leader-isolated-i"),
            "vault-leader-isolated-inbound\n");
  EXPECT_EQ(in_bash("chamber down ''", ""), "\n") << "no cell is running";
}

// Somebody waits for it between two keys, also after years of runs.
TEST_F(CompletionTest, TakesLessThanFiftyMilliseconds) {
  for (int i = 0; i < 2000; ++i) {
    const fs::path run = root_ / "runs" / ("run-" + std::to_string(i));
    fs::create_directories(run);
    write(run / "ledger.jsonl", "{\"closed\":true}\n");
  }
  const auto used = [] {
    rusage usage{};
    getrusage(RUSAGE_CHILDREN, &usage);
    return (usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1000 +
           (usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1000;
  };
  for (const char* command : {"run", "up", "down", "exec", "replay", "matrix", "describe"}) {
    std::vector<long> took;
    for (int i = 0; i < 5; ++i) {
      const long before = used();
      output_of({built_program(), "complete", "--", command, ""});
      took.push_back(used() - before);
    }
    EXPECT_LT(*std::min_element(took.begin(), took.end()), 50) << command << ", in ms of processor time";
  }
}

}  // namespace
}  // namespace chamber::test
