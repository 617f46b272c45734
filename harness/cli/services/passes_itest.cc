// A team's own tests as the check `passes`, with the real pytest and GoogleTest.
#include <fmt/format.h>

#include "harness/base/test_built_program.h"
#include "harness/cli/services/test_switch_service.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;

class PassesTest : public SwitchServiceTest {
 protected:
  // Each test is checked with `passes`.
  Ended run_tests(const std::map<std::string, std::string>& tests) {
    std::string declared = "tests:\n";
    std::string checks;
    for (const auto& [name, keys] : tests) {
      declared += fmt::format("  {}: {{{}}}\n", name, keys);
      checks += fmt::format("{}{{passes: web.{}}}", checks.empty() ? "" : ", ", name);
    }
    add_web(declared);
    add_web_scenario("1s", "", checks);
    return run("web");
  }
  void add_pytest() {
    add_file("test_web.py",
             "import os, pytest, urllib.request\n"
             "def test_home(): urllib.request.urlopen(os.environ['URL'])\n"
             "@pytest.mark.skip\ndef test_later(): pass\n");
  }
};

TEST_F(PassesTest, WhenPicksTheRoundsAndFailedCasesAreEvidence) {
  add_pytest();
  add_web(
      fmt::format("tests: {{smoke: {{run: [pytest-3, '--junitxml=${{junit}}'], every: 100ms}}}}\n"
                  "actions: {{off: {{{}, {}}}}}\n",
                  kSwitchOff, kSwitchOn));
  add_web_scenario("7s", "{at: 500ms, do: web.off, target: web-0, for: 6s}",
                   "{passes: web.smoke, when: no_fault}, {passes: web.smoke, when: fault}");
  const Ended ended = run("web");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("passes web.smoke no_fault"), "pass");
  EXPECT_EQ(judgement_of("passes web.smoke fault"), "fail");
  EXPECT_THAT(text_of(last_run() / "report.html"), HasSubstr("test_web.test_home"));
  EXPECT_THAT(text_of(last_run() / "logs/web-client-0.test-web.smoke.log"), HasSubstr("1 passed"));
  const Ended again = chamber({"check", last_run()});
  EXPECT_EQ(again.code, 1);
  EXPECT_THAT(again.out, HasSubstr("HTTPError"));
}

TEST_F(PassesTest, PytestWithoutATestIsNoPass) {
  add_pytest();
  const Ended ended = run_tests({{"none", "run: [pytest-3, -k, nothing, '--junitxml=${junit}']"},
                                 {"plain", "run: [pytest-3, -k, nothing]"},
                                 {"skipped", "run: [pytest-3, -k, later]"},
                                 {"swallowed", "run: [sh, -c, 'pytest-3 -k nothing; true']"}});
  EXPECT_EQ(ended.code, 4) << ended.out << ended.err;
  for (const std::string name : {"none", "plain", "skipped", "swallowed"})
    EXPECT_EQ(judgement_of("passes web." + name), "inconclusive") << name;
}

// The GoogleTest program of the next test is this one.
TEST(PassesSample, HasOneCase) {
  EXPECT_TRUE(fs::exists("/proc/self/exe"));
}

TEST_F(PassesTest, GoogleTestWithoutATestIsNoPass) {
  copy_built_program("/proc/self/exe", repository_ / "gtests");
  const Ended ended =
      run_tests({{"one", "run: [./gtests, --gtest_filter=PassesSample.*]"},
                 {"none", "run: [./gtests, --gtest_filter=Nothing, '--gtest_output=xml:${junit}']"},
                 {"plain", "run: [./gtests, --gtest_filter=Nothing]"},
                 {"elsewhere", "run: [./gtests, --gtest_filter=Nothing, '--gtest_output=xml:/node/r.xml']"}});
  EXPECT_EQ(ended.code, 4) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("passes web.one"), "pass");
  for (const std::string name : {"none", "plain", "elsewhere"})
    EXPECT_EQ(judgement_of("passes web." + name), "inconclusive") << name;
}

TEST_F(PassesTest, LaterRoundsAreJudgedByThemselves) {
  add_file("second-time", "#!/bin/sh\nif [ -e /node/$1 ]; then shift; exec \"$@\"; fi\ntouch /node/$1\n");
  add_file("report-once",
           "#!/bin/sh\n[ -e /node/once ] || echo '<testsuite><testcase/></testsuite>' >$1\ntouch /node/once\n");
  const Ended ended = run_tests({{"hangs", "run: [./second-time, a, sleep, 600], timeout: 2s"},
                                 {"listed", "run: [./second-time, b, sh, -c, exit 99], fails: [99]"},
                                 {"unlisted", "run: [./second-time, c, sh, -c, exit 99]"},
                                 {"stale", "run: [./report-once, '${junit}']"},
                                 {"never", "run: ['false']"}});
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  for (const std::string name : {"hangs", "listed"}) EXPECT_EQ(judgement_of("passes web." + name), "fail") << name;
  for (const std::string name : {"unlisted", "stale", "never"})
    EXPECT_EQ(judgement_of("passes web." + name), "inconclusive") << name;
}

TEST_F(PassesTest, MutantsCopeWithTestsDriversAndOwnFaults) {
  add_web(fmt::format("tests: {{smoke: {{run: ['true']}}}}\nactions: {{off: {{{}, {}, holds: ['true']}}}}\n",
                      kSwitchOff, kSwitchOn));
  add_service("db", "workloads: {lists: {model: list-append, driver: [./d]}, bank: {model: bank, driver: [./d]}}\n");
  add_scenario("all", R"(stack: {web: 1, db: 1}
load: [{workload: db.lists, rate: 20/s}, {workload: db.bank, rate: 20/s}]
faults: [{at: 2s, do: web.off, target: web-0, for: 4s}]
duration: 20s
checks: [{passes: web.smoke, when: fault}, {passes: web.smoke}, {upheld: web.off}]
)");
  const Ended ended = chamber({"selftest", "--mutants", "--only", "all", "--json"});
  const nlohmann::json result = nlohmann::json::parse(ended.out, nullptr, false);
  ASSERT_TRUE(result.is_array()) << ended.out << ended.err;
  EXPECT_FALSE(result.at(0).contains("error")) << result;
  EXPECT_GT(result.at(0).at("killed"), 0);
}

}  // namespace
}  // namespace chamber::test
