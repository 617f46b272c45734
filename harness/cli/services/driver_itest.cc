// A team's driver, through the real program: every model, every kind of misconduct, and the shipped examples.
#include <fmt/format.h>

#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;
using testing::Not;

// It keeps the data of every model in memory, and saves it for the final reads. Its argument is its mistake.
constexpr const char* kMemoryDriver = R"py(#!/usr/bin/python3
import collections, json, os, pickle, signal, sys
mistake = sys.argv[1]
greeting = json.loads(sys.stdin.readline())
model = greeting["model"]
registers, lists, live = {}, collections.defaultdict(list), set()
accounts = [greeting.get("balance")] * greeting.get("accounts", 0)
saved = f"/node/data/{greeting['run']}-{model}"
if greeting.get("reopen"): registers, lists, accounts, live = pickle.load(open(saved, "rb"))
REFUSED = {"kind": "fail", "error": "conflict"}
def say(text): print(text, flush=True)

def perform(op, key, value, keep, forgets):
    if op == "read":
        return {"value": {"register": registers.get(key), "bank": accounts}.get(model, lists[key])}
    if op == "txn":
        steps = []
        for kind, key, item in value:
            if kind == "append" and not forgets: lists[key].append(item)
            steps.append([kind, key, item if kind == "append" else list(lists[key])])
        return {"value": steps}
    if op == "issue":
        secret = "sk-" + os.urandom(12).hex()
        print("issued", secret, file=sys.stderr, flush=True)
        live.add(secret)
        return {"keep": {"secret": secret}, "kind": "okay" if forgets and mistake == "leaks" else "ok"}
    if op == "use": return {} if keep["secret"] in live else REFUSED
    if op == "cas" and registers.get(key) != value[0]: return REFUSED
    if op == "transfer":
        if accounts[value[0]] < value[2]: return REFUSED
        accounts[value[0]] -= value[2]
    if forgets and mistake == "forgets": return {}
    if op == "transfer": accounts[value[1]] += value[2]
    elif op == "revoke": live.discard(keep["secret"])
    elif op in ("add", "append"): lists[key].append(value)
    else: registers[key] = value[1] if op == "cas" else value
    return {}

if mistake == "banner": say("Connecting...")
if mistake == "crashes": sys.exit("no such module")
say('{"ready":true,"cas":true,"reopen":true}')
answer = None
for count, line in enumerate(sys.stdin):
    r = json.loads(line)
    late = count > 60
    if late and mistake == "dies": os._exit(0)
    if late and mistake == "silent": continue
    answer = json.dumps({"id": r["id"], "kind": "ok", **perform(
        r["op"], r.get("key"), r.get("value"), r.get("keep"), late and mistake in ("forgets", "leaks"))})
    say(answer)
    if "okay" in answer: mistake = "none"
    if count == 60 and mistake == "noise": say("\x1b[1mpool resized")
with open(saved, "wb") as file: pickle.dump((registers, lists, accounts, live), file)
if mistake == "twice": say(answer)
if mistake == "goodbye": sys.stdout.write("bye")
if mistake == "exits": sys.exit(3)
if mistake == "stays": signal.pause()
)py";

class DriverTest : public ProjectTest {
 protected:
  void SetUp() override {
    ProjectTest::SetUp();
    add_file("driver.py", kMemoryDriver);
    std::string service = "settings: {mistake: none}\nworkloads:\n";
    for (const char* const model : {"none", "register", "set", "append", "handed-out", "list-append", "bank"})
      service += fmt::format("  {0}: {{model: {0}, driver: [./driver.py, '${{mistake}}']}}\n", model);
    add_service("app", service);
  }

  Ended run_models(const std::vector<std::string>& models, const std::string& mistake) {
    std::string load;
    for (const std::string& model : models)
      load += fmt::format("  - {{workload: app.{}, rate: 80/s, timeout: 1s}}\n", model);
    add_scenario("drive", fmt::format("stack: {{app: {{nodes: 1, mistake: {}}}}}\nload:\n{}duration: 2s\nsettle: 0s\n"
                                      "checks: [{{availability: app.{}, at_least: 10%}}]\n",
                                      mistake, load, models.front()));
    return run("drive");
  }

  void expect_inconclusive(const std::string& model, const std::string& mistake, const std::string& words) {
    const Ended ended = run_models({model}, mistake);
    EXPECT_EQ(ended.code, 4) << ended.out << ended.err;
    EXPECT_EQ(judgement_of("driver app." + model), "inconclusive");
    const Ended again = chamber({"check", last_run()});
    EXPECT_EQ(again.code, 4) << again.out << again.err;
    EXPECT_THAT(text_of(last_run() / "verdict.json"), HasSubstr(words));
  }
};

TEST_F(DriverTest, EveryModelPassesWithACorrectDriver) {
  const Ended ended = run_models({"none", "register", "set", "append", "handed-out", "list-append", "bank"}, "none");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_THAT(text_of(last_run() / "logs/app-0.driver-app.handed-out.log"), HasSubstr("issued ********"));
  const Ended doctor = chamber({"doctor", "app"});
  EXPECT_EQ(doctor.code, 0) << doctor.out << doctor.err;
  EXPECT_THAT(doctor.out + doctor.err, HasSubstr("transfer"));
}

TEST_F(DriverTest, EveryModelFailsWhenChangesAreLost) {
  const Ended ended = run_models({"register", "set", "append", "handed-out", "list-append", "bank"}, "forgets");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  for (const char* const check :
       {"linearizable app.register", "no_lost_acks app.set", "no_lost_acks app.append",
        "credentials_live app.handed-out", "isolation app.list-append serializable", "bank app.bank"})
    EXPECT_EQ(judgement_of(check), "fail") << check;
}

TEST_F(DriverTest, NoiseIsQuoted) {
  expect_inconclusive("append", "noise", "`pool resized`");
}

TEST_F(DriverTest, ADeadDriverAccusesNobody) {
  expect_inconclusive("append", "dies", "exited with code 0 before its input was closed");
}

TEST_F(DriverTest, MisconductAfterTheLastOperationIsNoPass) {
  expect_inconclusive("register", "twice", "a second time");
  expect_inconclusive("none", "goodbye", "has no line break: `bye`");
  expect_inconclusive("none", "exits", "exited with code 3");
  expect_inconclusive("none", "stays", "did not exit");
}

TEST_F(DriverTest, ADriverThatStopsAnsweringIsAnOutage) {
  const Ended ended = run_models({"none"}, "silent");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("service restored app.none"), "fail");
  EXPECT_EQ(judgement_of("driver app.none"), "inconclusive");
}

TEST_F(DriverTest, ASecretInAMalformedAnswerReachesNoReport) {
  expect_inconclusive("handed-out", "leaks", "okay");
  for (const auto& file : fs::directory_iterator(last_run())) {
    if (!file.is_regular_file()) continue;
    EXPECT_THAT(text_of(file), Not(testing::ContainsRegex("sk-[0-9a-f]{24}"))) << file.path();
  }
}

TEST_F(DriverTest, MisconductAtTheStartIsAMistakeWithItsPosition) {
  for (const auto& [mistake, words] :
       {std::pair("banner", "`Connecting...`"), std::pair("crashes", "no such module")}) {
    const Ended ended = run_models({"none"}, mistake);
    EXPECT_EQ(ended.code, 2) << ended.out << ended.err;
    EXPECT_THAT(ended.err, HasSubstr("app.yaml:3:"));
    EXPECT_THAT(ended.err, HasSubstr(words));
  }
}

class ExampleDriverTest : public ProjectTest {
 protected:
  void SetUp() override {
    ProjectTest::SetUp();
    copy_in("fixtures/service/drivers");
  }
};

TEST_F(ExampleDriverTest, PsycopgRunsTransactions) {
  const Ended ended = run("pool-transactions");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
}

TEST_F(ExampleDriverTest, GoRunsARegisterOnVault) {
  SpawnOptions build;
  build.arguments = {"/bin/sh", "-c", R"sh("$(ci/go-folder)/go" build -C "$0" vault_driver.go)sh", repository_};
  build.environment = servers::Surroundings::of_process().environment;
  build.working_directory = fs::current_path();
  const CommandOutput built = run_program(build, "", Deadline::in(std::chrono::minutes(5))).value();
  ASSERT_TRUE(built.status.success()) << built.output;
  const Ended ended = run("kv-linearizable");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
}

using LostHostAtNight = ExampleDriverTest;

TEST_F(LostHostAtNight, APoolFollowsALostHostWithTcpTimeouts) {
  const Ended ended = run("pool-survives-lost-host");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_THAT(text_of(last_run() / "logs/pool-0.driver-pool.append.log"), HasSubstr("Connection timed out"));
}

TEST_F(LostHostAtNight, APoolStaysWithALostHostWithoutTcpTimeouts) {
  const Ended ended = run("pool-survives-lost-host", {"--set", "stack.pool.tcp_timeout=0"});
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("outage pool.append"), "fail");
  // The database did fail over, and no connection of the pool gave up on the lost host.
  EXPECT_EQ(judgement_of("roles_changed postgres.primary"), "pass");
  EXPECT_EQ(judgement_of("no_lost_acks pool.append"), "pass");
  EXPECT_THAT(text_of(last_run() / "logs/pool-0.driver-pool.append.log"), Not(HasSubstr("timed out")));
}

}  // namespace
}  // namespace chamber::test
