// `chamber matrix` as users run it. Where the scheduler itself is looked at, a small script stands in for `chamber
// run`, so that what is measured is the matrix and not the servers.
#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include <random>

#include "harness/base/random.h"
#include "harness/base/text.h"
#include "harness/cli/test_program.h"
#include "harness/result/run_result.h"
#include "matrix/plan/plan.h"

namespace chamber::test {
namespace {

using nlohmann::json;
using std::chrono::milliseconds;
using testing::HasSubstr;

constexpr int kNullCases = 200;

class MatrixTest : public ProgramTest {
 protected:
  // A run that takes `takes` and passes.
  std::string null_runner(const std::string& takes) {
    CheckResult check;
    check.check = "history complete";
    check.judgement = Judgement::kPass;
    RunResult result{.judgement = Judgement::kPass, .verdict = Verdict::of({check})};
    result.run.seed = 1;
    result.run.started = "2026-11-21T12:00:00.000Z";
    result.run.command = "none";
    const fs::path file = write("null.json", to_json(result).dump());
    const fs::path script = write("runner", fmt::format("#!/bin/sh\nfor out; do :; done\n{}\nmkdir -p \"$out\"\n"
                                                        "cp {} \"$out/result.json\"\n",
                                                        takes, file.string()));
    fs::permissions(script, fs::perms::owner_all);
    return script;
  }
  std::string plan_of(int cases) {
    matrix::Plan plan{.matrix = "null", .about = "nothing is run", .axes = {"scenario"}};
    for (int i = 0; i < cases; ++i) {
      matrix::Case test{.id = fmt::format("case-{}", i), .values = {fmt::format("none/{}", i)}};
      test.arguments = {"none"};
      test.required = true;
      test.limit_s = 60;
      test.estimate = {1, 1, 0.5};
      plan.cases.push_back(std::move(test));
    }
    return write("plan.json", matrix::to_json(plan).dump());
  }
  static double resident_mib(pid_t pid) {
    std::ifstream file(fmt::format("/proc/{}/statm", pid));
    double size = 0;
    double resident = 0;
    file >> size >> resident;
    return resident * static_cast<double>(sysconf(_SC_PAGESIZE)) / (1U << 20U);
  }
  [[nodiscard]] int ends() const {
    const std::string text = text_of(root_ / "out-matrix/journal.jsonl");
    int count = 0;
    for (std::size_t at = text.find("\"end\":"); at != std::string::npos; at = text.find("\"end\":", at + 1)) ++count;
    return count;
  }
  [[nodiscard]] std::string out() const { return (root_ / "out-matrix").string(); }
};

TEST_F(MatrixTest, NoEarlierVerdictSurvivesAMistakeInTheGatesCommandLine) {
  ASSERT_EQ(chamber({"matrix", "run", plan_of(1), "--runner", null_runner(""), "--out", out()}).code, 0);
  const std::string rules = write("rules.yaml", "name: a\nabout: A test.\nrules: [{rule: required_cells}]\n");
  const std::string gate = root_ / "gate";
  for (const std::vector<std::string>& mistaken :
       std::vector<std::vector<std::string>>{{"gate", out(), "--rule", rules, "--out", gate},
                                             {"gate", "--out=" + gate},
                                             {"gate", out(), "--out", gate, "--rules"},
                                             {"gate", out(), "--out", gate, "--server", "nonsense"}}) {
    ASSERT_EQ(chamber({"gate", out(), "--rules", rules, "--out", gate}).code, 0);
    EXPECT_EQ(chamber({"gate", "--out", gate, "--help"}).code, 0);
    ASSERT_TRUE(fs::exists(fs::path(gate) / "gate.intoto.json"));
    EXPECT_EQ(chamber(mistaken).code, 2);
    EXPECT_TRUE(fs::is_empty(gate)) << fmt::format("{}", mistaken);
  }
  fs::copy_file(rules, gate + "/gate.json");
  EXPECT_EQ(chamber({"gate", out(), "--rule=" + gate + "/gate.json", "--out", gate}).code, 2);
  EXPECT_TRUE(fs::exists(gate + "/gate.json")) << "it is an input";
}

TEST_F(MatrixTest, AResultThatIsNotWrittenIsAnErrorAndAMessageIsNot) {
  const std::string plan = plan_of(1);
  const std::string runner = null_runner("");
  const auto with = [&](const std::string& redirection, const std::vector<std::string>& arguments) {
    wrapper_ = {"/bin/sh", "-c", "exec \"$@\" " + redirection, "sh"};
    return chamber(arguments);
  };
  for (const std::string lost : {">/dev/full", ">&-"}) {
    // Less than a buffer of output, and more.
    for (const std::vector<std::string>& command : std::vector<std::vector<std::string>>{
             {"matrix", "run", plan, "--runner", runner, "--json"}, {"assess", "--plan-only", "--json"}, {"--help"}}) {
      const Ended ended = with(lost, command);
      EXPECT_EQ(ended.code, 3) << lost << " " << command.front();
      EXPECT_THAT(ended.err, HasSubstr("could not be written to standard output"));
    }
    fs::remove_all(out());
    const Ended ran =
        with("2" + lost, {"measure", "vault-leader-killed", "--times", "1", "--runner", runner, "--out", out()});
    EXPECT_EQ(ran.code, 0) << lost;
    EXPECT_THAT(ran.out, HasSubstr("1 of 1 case passed"));
    EXPECT_TRUE(fs::is_empty(out() + "/matrix.lock")) << "no file takes the place of a closed stream";
    EXPECT_EQ(with("2" + lost, {"describe", "no-such-scenario"}).code, 2);
  }
}

TEST_F(MatrixTest, ACaseCostsLittleAndMemoryStaysFlat) {
  const Instant begin = now();
  const Process process =
      start({"matrix", "run", plan_of(kNullCases), "--jobs", "1", "--out", out(), "--runner", null_runner(":")});
  double early = 0;
  double late = 0;
  const auto ended = eventually({"the matrix", Deadline::in(std::chrono::minutes(2))}, [&]() -> Result<void> {
    const int done = ends();
    const double now_mib = resident_mib(process.pid());
    if (done >= 20 && early <= 0) early = now_mib;
    if (now_mib > 0) late = now_mib;
    if (process.exit_status()) return {};
    return fail(ErrorKind::kUnavailable, "{} cases", done);
  });
  ASSERT_TRUE(ended) << ended.error().message();
  const double case_ms = seconds(now() - begin) * 1000 / kNullCases;
  EXPECT_EQ(end_of(process).code, 0);
  const json result = json_of(root_ / "out-matrix/result.json");
  EXPECT_EQ(result.at("counts").at("passed"), kNullCases);
  std::printf("%d null cases: %.1f ms a case, its own process in it; %.1f MiB early, %.1f MiB late\n", kNullCases,
              case_ms, early, late);
  EXPECT_LT(late, early + 8);
  // Alone on a machine; beside others a process waits for its turn.
  double load = 0;
  if (getloadavg(&load, 1) == 1 && load < 1.5) {
    EXPECT_LT(case_ms, 50);
  }
}

TEST_F(MatrixTest, SurvivesTwentySigkills) {
  constexpr int kCases = 80;
  constexpr int kKills = 20;
  std::uint64_t seed = std::random_device{}();
  if (const char* given = std::getenv("CHAMBER_TEST_SEED")) seed = std::strtoull(given, nullptr, 10);
  SCOPED_TRACE(fmt::format("CHAMBER_TEST_SEED={}", seed));
  Random random(seed);
  const std::string plan = plan_of(kCases);
  const std::vector<std::string> command{"matrix", "run", plan,       "--jobs",   "3",
                                         "--out",  out(), "--resume", "--runner", null_runner("sleep 0.3")};
  int killed = 0;
  for (int i = 0; i < kKills; ++i) {
    const Process process = start(command);
    const Deadline moment = Deadline::in(milliseconds(random.below(500)));
    const auto ended = process.wait(moment);
    if (ended) break;
    ASSERT_TRUE(process.signal(SIGKILL));
    ASSERT_TRUE(process.wait(Deadline::in(std::chrono::seconds(10))));
    ++killed;
    // The kernel ends its cases with it.
    expect_nothing_left({});
  }
  EXPECT_GT(killed, kKills / 2);
  const Ended last = chamber(command);
  EXPECT_EQ(last.code, 0) << last.err;
  const json result = json_of(root_ / "out-matrix/result.json");
  ASSERT_EQ(result.at("cells").size(), std::size_t{kCases});
  std::set<std::string> seen;
  int interrupted = 0;
  for (const json& test : result.at("cells")) {
    EXPECT_TRUE(seen.insert(test.at("id").get<std::string>()).second);
    EXPECT_EQ(test.at("status"), "passed");
    ASSERT_EQ(test.at("attempts").size(), 1U) << "pass each shard once";
    EXPECT_EQ(test.at("flaky"), false) << "what was cut short is no flake";
    EXPECT_TRUE(fs::exists(root_ / "out-matrix" / test.at("attempts").at(0).at("folder").get<std::string>()));
    interrupted += test.at("interrupted").get<int>();
  }
  EXPECT_EQ(ends(), kCases) << "no case was done twice";
  std::printf("%d kills, %d attempts cut short, %d cases, each done once\n", killed, interrupted, kCases);
}

TEST_F(MatrixTest, CtrlCIsTidyAndResumes) {
  const std::string plan = plan_of(3);
  const std::vector<std::string> command{"matrix", "run", plan, "--jobs", "1", "--out", out(), "--resume"};
  std::vector<std::string> slow = command;
  slow.insert(slow.end(), {"--runner", null_runner("sleep 30 & trap \"kill $!; exit 130\" INT; wait")});
  const Process process = start(slow);
  wait_for_words(process, "begin");
  ASSERT_TRUE(process.signal(SIGINT));
  EXPECT_EQ(end_of(process).code, 130);
  const json result = json_of(root_ / "out-matrix/result.json");
  EXPECT_EQ(result.at("counts").at("not run"), 3);
  EXPECT_EQ(result.at("exit_code"), 130);
  EXPECT_THAT(text_of(root_ / "out-matrix/summary.md"), HasSubstr("interrupted: matrix null"));
  std::vector<std::string> quick = command;
  quick.insert(quick.end(), {"--runner", null_runner(":")});
  EXPECT_EQ(chamber(quick).code, 0);
}

TEST_F(MatrixTest, ShardsMergeAndTheGateAnswers) {
  const std::string plan = plan_of(7);
  const std::string runner = null_runner(":");
  for (const char* shard : {"1", "2"}) {
    const Ended ended = chamber({"matrix", "run", plan, "--shard", std::string(shard) + "/2", "--out",
                                 root_ / ("shard-" + std::string(shard)), "--runner", runner});
    EXPECT_EQ(ended.code, 0) << ended.err;
  }
  const Ended merged = chamber({"matrix", "merge", root_ / "shard-1", root_ / "shard-2", "--out", root_ / "merged"});
  EXPECT_EQ(merged.code, 0) << merged.err;
  EXPECT_THAT(merged.out, HasSubstr("7 of 7 cases passed"));
  const std::string rules = write("gate.yaml", "name: g\nabout: a test\nrules: [{rule: required_cells}]\n");
  EXPECT_EQ(chamber({"gate", root_ / "merged", "--rules", rules}).code, 0);
  const Ended alone = chamber({"gate", root_ / "shard-1", "--rules", rules});
  EXPECT_EQ(alone.code, 2);
  EXPECT_THAT(alone.err, HasSubstr("shard 2/2 is missing"));
  EXPECT_EQ(chamber({"gate", root_ / "shard-2", root_ / "shard-1", "--rules", rules}).code, 0);
  const Ended often = chamber({"gate", root_ / "merged", root_ / "shard-2", root_ / "merged", "--rules", rules});
  EXPECT_EQ(often.code, 0);
  EXPECT_THAT(often.out, HasSubstr("7 of 7 required cases passed")) << "each counts once";
  const Ended half = chamber({"matrix", "merge", root_ / "shard-1", "--out", root_ / "half"});
  EXPECT_EQ(half.code, 4);
  EXPECT_THAT(half.out, HasSubstr("no shard has a result for it"));
  const Ended no = chamber({"gate", root_ / "half", "--rules", rules});
  EXPECT_EQ(no.code, 1);
  EXPECT_THAT(no.out, HasSubstr("FAILED: Rules met: "));
}

// What is run is what the scenarios say, not only what they are called.
TEST_F(MatrixTest, AChangedScenarioIsNeitherResumedNorMerged) {
  const fs::path home = root_ / "checkout";
  const fs::path scenario = home / "scenarios/latency/steady.yaml";
  fs::create_directories(scenario.parent_path());
  fs::create_directories(home / "matrix");
  fs::copy("matrix/environments.yaml", home / "matrix");
  fs::create_directory_symlink(fs::absolute("fixtures"), home / "fixtures");
  std::ofstream(scenario)
      << "name: steady\nabout: a test\nstack: {vault: 1}\nload:\n  - {workload: vault.register, rate: "
         "10/s}\nduration: 20s\nchecks:\n  - {availability: vault.register, at_least: 99%}\n";
  environment_["CHAMBER_HOME"] = home;
  const std::string matrix = write("two.yaml",
                                   "name: two\nabout: a test\naxes: {environment: [development, production], "
                                   "configuration: [minimal], scenario: ['latency/*']}\n");
  const auto shard = [&](const std::string& number) {
    return chamber({"matrix", "run", matrix, "--shard", number + "/2", "--resume", "--out", root_ / ("s" + number),
                    "--runner", null_runner(":")});
  };
  EXPECT_EQ(shard("1").code, 0);
  EXPECT_EQ(shard("1").code, 0) << "there is nothing left to do";
  std::ofstream(scenario, std::ios::app) << "settle: 7s\n";
  const Ended resumed = shard("1");
  EXPECT_EQ(resumed.code, 2);
  EXPECT_THAT(resumed.err, HasSubstr("latency/steady was changed"));
  EXPECT_EQ(shard("2").code, 0);
  const Ended merged = chamber({"matrix", "merge", root_ / "s1", root_ / "s2", "--out", root_ / "merged"});
  EXPECT_EQ(merged.code, 2);
  EXPECT_THAT(merged.err, HasSubstr("latency/steady was changed"));
  EXPECT_FALSE(fs::exists(root_ / "merged")) << "nothing half-done";
}

TEST_F(MatrixTest, ARunThatWasDeletedIsTold) {
  ASSERT_EQ(chamber({"matrix", "run", plan_of(2), "--out", out(), "--runner", null_runner(":")}).code, 0);
  fs::remove_all(root_ / "out-matrix/cells/case-1");
  const Ended merged = chamber({"matrix", "merge", out(), "--out", root_ / "merged"});
  EXPECT_THAT(merged.out, HasSubstr("! The run of case-1 (attempt 1) no longer exists"));
  EXPECT_THAT(text_of(root_ / "merged/summary.md"), HasSubstr("no longer exists"));
}

TEST_F(MatrixTest, NoCommandTestsAStandInThatNobodyAskedFor) {
  environment_["CHAMBER_CACHE"] = root_ / "empty";
  environment_["PATH"] = "/usr/bin:/bin";
  for (const char* const name : {"CHAMBER_ZITADEL", servers::kAllowStandIn}) environment_.erase(name);
  const std::vector<std::vector<std::string>> commands{{"run", "vault-leader-killed"},
                                                       {"chaos", "--for", "5m"},
                                                       {"measure", "vault-leader-killed"},
                                                       {"explore", "--like", "identity-node-killed"}};
  for (const std::vector<std::string>& command : commands) {
    const Ended ended = chamber(command);
    EXPECT_EQ(ended.code, 3) << command.front();
    EXPECT_THAT(ended.err, HasSubstr("set CHAMBER_ALLOW_STANDIN=1")) << command.front();
  }
}

TEST_F(MatrixTest, APatternLeavesOutLoginsOnTheStandIn) {
  fs::create_directories(root_ / "team/matrix");
  write("team/matrix/environments.yaml", "environments: {fake: {about: x, settings: {identity: {engine: standin}}}}\n");
  environment_["CHAMBER_PROJECT"] = root_ / "team";
  const std::string matrix = write(
      "logins.yaml",
      "name: logins\nabout: x\naxes: {environment: [fake], scenario: [failover/logins-*, failover/identity-*]}\n");
  const std::string plan = chamber({"matrix", "plan", matrix}).out;
  EXPECT_THAT(plan, HasSubstr("the case asks for another engine"));
}

TEST_F(MatrixTest, CasesOnKindGetTheServersThatTheBuiltNodeImageLacks) {
  environment_["CHAMBER_CACHE"] = root_ / "cache";
  environment_.erase("CHAMBER_NODE_IMAGE");
  const std::string matrix = write("pods.yaml",
                                   "name: pods\nabout: x\naxes: {environment: [as-written], configuration: [minimal], "
                                   "substrate: [kind], scenario: [failover/ingress-survives-eviction, "
                                   "failover/pooler-follows-switchover, deployment/vault-upgraded-node-by-node]}\n");
  std::string usual = chamber({"servers", "get", "--dry-run"}).out;
  usual.erase(usual.rfind('\n', usual.find('@')) + 1);  // the current versions, which this matrix does not use
  const std::vector<std::string> get{"servers", "get", "--dry-run", "--for", matrix};
  EXPECT_EQ(chamber(get).out, usual + "pgbouncer\ntraefik\nvault@1.21.0\nvault@1.21.1\n")
      << "an official node image has none of them";

  fs::create_directories(root_ / "cache/images");
  write("cache/images/node.json",
        R"({"image": "chamber/node:1", "archive": "a", "kind": "k", "kubectl": "c", "kubernetes": "v1.34.4",
            "servers": {"pgbouncer": {"version": "1.18.0", "source": "", "image": "p", "programs": {}}}})");
  const Ended built = chamber(get);
  EXPECT_EQ(built.out, usual + "traefik\nvault@1.21.0\nvault@1.21.1\n") << built.err;

  write("cache/images/node.json", "{}");
  const Ended damaged = chamber(get);
  EXPECT_EQ(damaged.out, usual) << "cases that cannot run do not stop the command";
  EXPECT_THAT(damaged.err, HasSubstr("ingress-survives-eviction cannot run, so it gets no servers"));
}

TEST_F(MatrixTest, APlatformGetsNoControllerThatItDeploysItself) {
  environment_["CHAMBER_CACHE"] = root_ / "cache";
  environment_.erase("CHAMBER_NODE_IMAGE");
  const auto get_for = [&](const std::string& on) {
    return chamber({"servers", "get", "--dry-run", "--for",
                    write("pods.yaml",
                          "name: pods\nabout: x\naxes: {environment: [as-written], configuration: [minimal], "
                          "scenario: [delivery/secret-stays-without-controller], substrate: [" +
                              on + "]}\n")});
  };
  write("controller.yaml", R"(apiVersion: apps/v1
kind: Deployment
metadata: {name: external-secrets}
spec:
  selector: {matchLabels: {app: secrets}}
  template:
    metadata: {labels: {app: secrets}}
    spec: {containers: [{name: external-secrets, image: "external-secrets:1"}]}
)");
  const std::string broken = write("broken.yaml", "source: [{render: 'false'}]\n");
  fs::create_directories(root_ / "cache/images");
  write("cache/images/node.json",
        R"({"image": "n:1", "archive": "a", "kind": "k", "kubectl": "c", "kubernetes": "v1.34.4", "servers": {}})");
  EXPECT_THAT(get_for("kind").out, HasSubstr("external-secrets"));
  EXPECT_THAT(get_for(broken).err, HasSubstr("cannot run, so it gets no servers"));
  EXPECT_THAT(get_for(write("wrong.yaml", "sauce: []\n")).err, HasSubstr("cannot run, so it gets no servers"));
  for (const char* text : {"source: [{manifests: controller.yaml}]\n", "attach: {context: staging}\n"}) {
    const Ended own = get_for(write("own.yaml", text));
    EXPECT_EQ(own.err, "") << text;
    EXPECT_THAT(own.out, testing::Not(HasSubstr("external-secrets"))) << text;
  }
}

TEST_F(MatrixTest, BadInputIsToldBeforeAnythingRuns) {
  for (const char* day : {"18.12.2026", "12/18/2026", "0", "2026-12-32", "2026-12-18 "}) {
    const Ended gate = chamber({"gate", root_, "--today", day});
    EXPECT_EQ(gate.code, 2) << day;
    EXPECT_THAT(gate.err, HasSubstr("expected a day such as 2026-12-31")) << day;
  }
  const Ended format = chamber({"matrix", "plan", plan_of(1), "--format", "xml"});
  EXPECT_EQ(format.code, 2);
  EXPECT_THAT(format.err, HasSubstr("table, json, github or gitlab"));
  EXPECT_EQ(chamber({"matrix", "run", plan_of(1), "--shard", "3/2"}).code, 2);
  EXPECT_EQ(chamber({"matrix", "plan", "no-such-matrix"}).code, 2);
  const std::string bad = write("bad.yaml",
                                "name: bad\nabout: x\naxes: {environment: [moon], configuration: [minimal], "
                                "scenario: ['*']}\n");
  const Ended moon = chamber({"matrix", "plan", bad});
  EXPECT_EQ(moon.code, 2);
  EXPECT_THAT(moon.err, HasSubstr("bad.yaml:3:22: \"moon\" is no environment"));
}

TEST_F(MatrixTest, AMeasurementIsShardedAndMergedLikeAMatrix) {
  for (const std::string shard : {"1", "2"}) {
    const Ended ran = chamber({"measure", "postgres-primary-killed", "--vary", "stack.postgres.ttl=20s,30s", "--times",
                               "4", "--shard", shard + "/2", "--out", out() + shard, "--runner", null_runner(":")});
    EXPECT_EQ(ran.code, 0) << ran.err;
    EXPECT_THAT(ran.err, HasSubstr("4 runs of 2 variants, about "));
  }
  EXPECT_THAT(chamber({"matrix", "merge", out() + "1", out() + "2", "--out", out()}).out, HasSubstr("8 of 8 cases"));
  EXPECT_THAT(chamber({"matrix", "plan", out() + "1/plan.json", "--times", "2"}).err,
              HasSubstr("already has its repeats"));
}

TEST_F(MatrixTest, DataThatDoesNotFitIsRefusedBeforeAnythingStarts) {
  const Ended refused =
      chamber({"measure", "postgres-primary-killed", "--vary", "stack.postgres.size=0B,1024GiB", "--out", out()});
  EXPECT_EQ(refused.code, 3);
  EXPECT_THAT(refused.err, HasSubstr("the data needs about"));
  EXPECT_FALSE(fs::exists(out()));
}

TEST_F(MatrixTest, ADumpThatFailsLeavesNoRowBehind) {
  const fs::path dump = write("dump.sql", "CREATE TABLE t (n int);\nCOPY t FROM stdin;\n1\nmarked-row\n\\.\n");
  const fs::path scenario = write("filled.yaml", "about: A dump.\nstack: {postgres: {dump: " + dump.string() +
                                                     "}}\nload: [{workload: postgres.append, rate: 5/s}]\nduration: "
                                                     "2s\nchecks: [{errors: postgres.append, never: timeout}]\n");
  const Ended ran = chamber({"run", scenario, "--out", out()});
  EXPECT_THAT(ran.out + ran.err,
              testing::AllOf(HasSubstr("line 5 failed with SQLSTATE 22P02"), testing::Not(HasSubstr("marked-row"))));
  for (const auto& file : fs::recursive_directory_iterator(out())) {
    if (file.is_regular_file()) {
      EXPECT_EQ(text_of(file).find("marked-row"), std::string::npos) << file;
    }
  }
}

TEST_F(MatrixTest, AMeasurementFillsEachComponentAndReadsItBack) {
  const fs::path dump = write("dump.sql", "CREATE TABLE \"it's\" AS SELECT generate_series(1, 100) AS t;\n");
  const fs::path scenario = write("filled.yaml", R"(about: Filled data survives a restart.
stack:
  vault: {secrets: 20, mounts: 2, entities: 20, leases: 20}
  postgres: {size: 1MiB}
  objectstore: {objects: 20}
load: [{workload: vault.register, rate: 20/s, timeout: 1s}]
faults: [{at: 1s, do: kill, target: vault-0, for: 1s}]
duration: 15s
checks: [{linearizable: vault.register}]
)");
  const Ended ran =
      chamber({"measure", scenario, "--times", "1", "--set", "stack.postgres.dump=" + dump.string(), "--out", out()});
  EXPECT_EQ(ran.code, 0) << ran.out << ran.err;
  EXPECT_THAT(fmt::format("{}", fmt::join(text::words(ran.out), " ")),
              testing::AllOf(HasSubstr("Downtime of vault.register"), HasSubstr("leases: 20), and a sample of 62 was"),
                             HasSubstr("dump.sql), and a sample of 2 was"),
                             HasSubstr("(objects: 20), and a sample of 20 was")));
}

}  // namespace
}  // namespace chamber::test
