#include "harness/process/shell/shell.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "harness/base/random.h"
#include "harness/base/text.h"
#include "harness/process/process.h"

namespace chamber {
namespace {

class CommandShell : public testing::Test {
 protected:
  void SetUp() override { std::filesystem::create_directories(directory_ / "wrapper"); }
  void TearDown() override { std::filesystem::remove_all(directory_); }

  CommandOutput run(const std::string& text) {
    options_.arguments = shell_arguments(text);
    options_.environment.try_emplace("PATH", directory_.string() + ":/usr/bin:/bin");
    return run_program(options_, "", Deadline::in(std::chrono::seconds(30))).value();
  }

  void expect_prints(const std::string& text, const std::string& printed) {
    const CommandOutput done = run(text);
    EXPECT_EQ(done.status.code, 0) << text;
    EXPECT_EQ(done.output, printed) << text;
  }

  const std::filesystem::path directory_ = std::filesystem::temp_directory_path() / ("shell-" + random_hex(8));
  SpawnOptions options_;
};

TEST_F(CommandShell, FailsWhereItsAuthorExpectsIt) {
  for (const char* const text :
       {"false | cat", "echo a | no-such-filter | wc -l", "false &> /dev/null", "if [[ 7 -gt 5 ]]; then exit 1; fi",
        "echo $NOT_SET", "a=$(false | cat)", "(echo a; echo b; exit 3) | head -1", "(seq 100000; exit 3) | grep -q 1",
        "echo a | while read -r a; do false; echo $a; done", "seq 9 | grep -q a", "f() { false | cat; echo a; }; f",
        "echo a | (exit 141)", "cat <<< a | { false; true; }", "false <<< a | cat", "echo 'a", "if true; then"}) {
    const CommandOutput done = run(std::string(text) + "\necho went on");
    EXPECT_NE(done.status.code, 0) << text;
    EXPECT_THAT(done.output, testing::Not(testing::EndsWith("went on\n"))) << text;
  }
}

TEST_F(CommandShell, ADeathBySigpipeFailsAndSaysWhatToWrite) {
  for (const char* const text : {"yes | head -1", "a=$(yes | head -1)", "yes | grep -q y", "yes | (head -1; exit 3)"}) {
    const CommandOutput done = run(text);
    EXPECT_NE(done.status.code, 0) << text;
    EXPECT_THAT(advice_on_closed_pipe(done.status.code, done.output), testing::HasSubstr("SIGPIPE")) << text;
  }
  const CommandOutput other = run("yes | head -1 || true\nfalse");
  EXPECT_EQ(advice_on_closed_pipe(other.status.code, other.output), "");
  expect_prints("seq 100000 | sed -n 1p; seq 100000 | grep 1 >/dev/null", "1\n");
}

TEST_F(CommandShell, NamesTheLineThatFailed) {
  EXPECT_EQ(run("true\necho a | grep -c b | cat").output, "0\nfailed at line 2 (0 1 0): cat\n");
  EXPECT_EQ(run("false | true || true; set +e; false; exit 1").output, "");
}

TEST_F(CommandShell, BashGetsTheTextUnchanged) {
  EXPECT_THAT(text::lines(run("set -x\necho a | cat").output), testing::UnorderedElementsAre("+ echo a", "+ cat", "a"));
  expect_prints("f() { echo a | tr a b; }\nbash <<EOF\n$(declare -f f)\nf\nEOF", "b\n");
}

TEST_F(CommandShell, KeepsTheMeaningOfTheText) {
  expect_prints("cat <<EOF | tr a b # it's | this\na | a\nEOF\necho 'a | b' \"|\" \\| | cat", "b | b\na | b | |\n");
  expect_prints("a=$(cat <<-'EOF' | tr a b\n\ta | )\n\tEOF\n)\necho \"$a\"", "b | )\n");
  expect_prints("case b in a|b) echo a |\n cat;; (c|d) ;; esac | cat", "a\n");
  expect_prints("[[ b =~ a|b ]] && echo $((1 | 2)) | cat; ((1 | 2)); a='1|2'; echo ${a/|/-} >| /dev/stdout",
                "3\n1-2\n");
  expect_prints("set +e; (exit 3); echo $? | cat; false | true; echo ${PIPESTATUS[@]} $#", "3\n1 0 0\n");
  expect_prints("a=(1 '|'); for b in \"${a[@]}\"; do if true; then echo \"$b\"; fi done 2>&1 | cat", "1\n|\n");
  expect_prints("for ((a = 0; a < 1; a++)); do cat <(echo a | cat) <<< b |& cat; done", "a\n");
  expect_prints("echo a | sleep 600 &\nkill $!; sleep 600 & jobs -p | xargs kill 2>/dev/null || :; wait", "");
  expect_prints("seq 2 | while read -r a; do echo $a | head -1; done", "1\n2\n");
  EXPECT_THAT(run("true | true\nno-such-program").output, testing::HasSubstr("line 2: no-such-program"));
}

TEST_F(CommandShell, AnInterpreterLineChoosesTheProgramAndItsOptions) {
  expect_prints("#!/bin/bash\nfalse | true; false; cat; echo '$a\\'\n", "$a\\\n");
  expect_prints("#! /usr/bin/awk  -f \nBEGIN { print 1 + 1 }", "2\n");
  EXPECT_EQ(run("#!/usr/bin/env bash\nif [[ 7 -gt 5 ]]; then exit 3; fi").status.code, 3);
  EXPECT_EQ(run("#!/bin/sh -e\nfalse; true").status.code, 1);
  EXPECT_EQ(run("#!/no/such/program\ntrue").status.code, 127);
}

TEST_F(CommandShell, PsqlStopsAtAnError) {
  std::filesystem::create_symlink("/bin/echo", directory_ / "psql");
  expect_prints("psql -X", "-v ON_ERROR_STOP=1 -X\n");
  std::ofstream(directory_ / "wrapper/psql") << kPsqlWrapper;
  options_.environment[kPsqlWrapperVariable] = directory_ / "wrapper/psql";
  for (const char* const text : {"psql -X", "timeout 9 psql -X", "#!/bin/sh\npsql -X"})
    expect_prints(text, "-v ON_ERROR_STOP=1 -X\n");
}

TEST_F(CommandShell, WithoutBashAPipelineNeedsPipefail) {
  options_.environment["PATH"] = directory_;
  expect_prints("false || echo a", "a\n");
  EXPECT_NE(run("echo $NOT_SET; true").status.code, 0);
  const bool has_pipefail = run("set -o pipefail").status.code == 0;
  EXPECT_EQ(run("false | true").status.code, has_pipefail ? 1 : 126);
}

}  // namespace
}  // namespace chamber
