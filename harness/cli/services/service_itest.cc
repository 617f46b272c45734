// A team's HTTP service in a local cell, from its file to a verdict.
#include "harness/base/test_built_program.h"
#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kStoreService = R"(run: [/usr/bin/python3, store.py]
port: 8000
ready: /health
settings: {mistake: none, address: 0.0.0.0}
environment: {MISTAKE: "${mistake}", ADDRESS: "${address}", NODE: "${node}"}
workloads:
  items:
    model: register
    read: {get: "/items/${key}", value: /value, keep: {version: /version}}
    write: {put: "/items/${key}", json: {value: "${value}"}}
    cas: {put: "/items/${key}", json: {value: "${value}", if_version: "${version}"}}
  lists:
    model: append
    read: {get: "/lists/${key}", value: body, each: /n}
    append: {post: "/lists/${key}", json: {n: "${value}"}}
  todos:
    model: set
    read: {get: /todos, value: body, each: /title}
    add: {post: /todos, body: '{"title": "${value}"}'}
  keys:
    model: handed-out
    issue: {post: /keys, keep: {id: /id, secret: /api_key}}
    use: {get: /whoami, headers: {X-Api-Key: "${secret}"}}
    revoke: {delete: "/keys/${id}"}
  pages:
    operations:
      health: {get: /health, weight: 3}
      note: {put: "/notes/${key}", json: {value: "${value}"}}
)";

class OwnService : public ProjectTest {
 protected:
  void SetUp() override {
    ProjectTest::SetUp();
    copy_in("harness/cli/services/store.py");
    add_service("my-store", kStoreService);
    add_scenario("killed", R"(stack: {my-store: 1}
load:
  - {workload: my-store.items, rate: 40/s, keys: 3}
  - {workload: my-store.lists, rate: 20/s, keys: 3}
  - {workload: my-store.todos, rate: 20/s}
  - {workload: my-store.keys, rate: 40/s}
faults: [{at: 2s, do: kill, target: my-store-0, for: 1s}]
duration: 7s
checks:
  - {outage: my-store.items, at_most: 5s}
  - {credentials_live: my-store.keys, within: 200ms}
)");
  }

  void edit_service(const std::string& from, const std::string& to) {
    std::string text = kStoreService;
    ASSERT_THAT(text, HasSubstr(from));
    add_service("my-store", text.replace(text.find(from), from.size(), to));
  }
};

TEST_F(OwnService, PassesWithEveryModelAndIsJudgedAgainWithoutItsFile) {
  const Ended ended = run("killed");
  ASSERT_EQ(ended.code, 0) << ended.out << ended.err;
  for (const char* check : {"linearizable my-store.items", "no_lost_acks my-store.lists", "no_lost_acks my-store.todos",
                            "credentials_live my-store.keys", "no_secret_leaked"})
    EXPECT_EQ(judgement_of(check), "pass") << check;
  for (const auto& file : fs::recursive_directory_iterator(last_run()))
    EXPECT_THAT(file.is_regular_file() ? text_of(file) : "", Not(HasSubstr("touch /node/run/hacked"))) << file.path();
  fs::remove_all(repository_ / ".chamber/services");
  const Ended again = chamber({"check", last_run()});
  EXPECT_EQ(again.code, 0) << again.out << again.err;
  EXPECT_THAT(again.out, HasSubstr("linearizable my-store.items"));
}

TEST_F(OwnService, FailsEveryModelWhenItForgetsItsData) {
  const Ended ended = run("killed", {"--set", "stack.my-store.mistake=forgets"});
  ASSERT_EQ(ended.code, 1) << ended.out << ended.err;
  for (const char* check :
       {"no_lost_acks my-store.lists", "no_lost_acks my-store.todos", "credentials_live my-store.keys"})
    EXPECT_EQ(judgement_of(check), "fail") << check;
}

TEST_F(OwnService, FailsWhenItIgnoresVersionsOrLogsKeptSecrets) {
  add_scenario("quiet", R"(stack: {my-store: 1}
load: [{workload: my-store.items, rate: 100/s, keys: 2}, {workload: my-store.keys, rate: 50/s}]
duration: 2s
checks: [{linearizable: my-store.items}]
)");
  EXPECT_EQ(run("quiet", {"--set", "stack.my-store.mistake=ignores_version"}).code, 1);
  EXPECT_EQ(judgement_of("linearizable my-store.items"), "fail");
  const Ended ended = run("quiet", {"--set", "stack.my-store.mistake=logs_keys"});
  EXPECT_EQ(judgement_of("no_secret_leaked"), "fail");
  EXPECT_THAT(ended.out + ended.err + text_of(last_run() / "report.html"), Not(HasSubstr("hacked")));
  std::string logs;
  for (const auto& file : fs::directory_iterator(last_run() / "logs")) logs += text_of(file);
  EXPECT_THAT(logs, testing::AllOf(HasSubstr("********"), Not(HasSubstr("hacked"))));
}

TEST_F(OwnService, SendsRequestsOnlyToReadyNodesAndRestartsOneThatExits) {
  add_scenario("two", R"(stack: {my-store: 2}
load: [{workload: my-store.pages, rate: 50/s}]
faults:
  - {at: 1s, do: kill, target: my-store-0, for: 4s}
  - {at: 7s, do: crash, target: my-store-1, program: python3}
duration: 10s
checks: [{availability: my-store.pages, at_least: 85%}]
)");
  const Ended ended = run("two");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_THAT(ended.err, HasSubstr("restarts of my-store: 1;"));
}

TEST_F(OwnService, DoctorShowsEachOperationWithoutSecrets) {
  const Ended ended = chamber({"doctor", "my-store"});
  ASSERT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_THAT(ended.err, HasSubstr("POST /keys -> 201 with /api_key, /id"));
  EXPECT_THAT(ended.err, HasSubstr("refused  GET /whoami -> 401"));
  EXPECT_THAT(ended.err, Not(HasSubstr("hacked")));
}

TEST_F(OwnService, AMistakeThatOnlyTheServerShowsIsAnInputErrorAndNoVerdict) {
  const std::vector<std::array<const char*, 3>> cases{
      {"value: /value,", "value: /data/value,",
       "my-store.yaml:9:41: the answer to GET /items/${key} has no whole number at /data/value; it has /value, "
       "/version"},
      {"secret: /api_key", "secret: /key",
       "my-store.yaml:22:50: the answer to POST /keys has no text or number at /key; it has /api_key, /id"},
      {"get: \"/lists/${key}\"", "get: \"/list/${key}\"",
       "my-store.yaml:14:11: read does not return the value that append sent"},
      {"\"${version}\"}}", "\"${version}\"}, refused: [400]}", "returned the status 409"},
      {"address: 0.0.0.0", "address: 127.0.0.1", "my-store-0 listens on 127.0.0.1:8000"},
      {"/usr/bin/python3", ".venv/bin/python", "my-store.yaml:1:7: "}};
  for (const auto& [from, to, message] : cases) {
    edit_service(from, to);
    const Ended ended = run("killed");
    EXPECT_EQ(ended.code, 2) << to;
    EXPECT_THAT(ended.err, HasSubstr(message));
    EXPECT_THAT(ended.err, Not(HasSubstr("hacked")));
    EXPECT_FALSE(fs::exists(last_run() / "verdict.json"));
  }
}

TEST_F(OwnService, AMistakeInTheFileStartsNothingAndDoesNotBlockCleanUp) {
  edit_service("ready:", "redy:");
  const Ended ended = run("killed");
  EXPECT_EQ(ended.code, 2);
  EXPECT_THAT(ended.err, HasSubstr(".chamber/services/my-store.yaml:3:1: unknown key \"redy\""));
  EXPECT_TRUE(folders().empty());
  EXPECT_EQ(chamber({"reap"}).code, 0);
}

TEST_F(OwnService, RunsInAVirtualEnvironmentAndCannotWriteToTheRepository) {
  const auto made =
      run_program({.arguments = {"/usr/bin/python3", "-m", "venv", "--without-pip", repository_ / ".venv"},
                   .environment = {},
                   .inherited = {},
                   .namespaces = {},
                   .credentials = {},
                   .timer_slack = {}},
                  "", Deadline::in(std::chrono::minutes(1)));
  ASSERT_TRUE(made && made->status.success());
  fs::permissions(repository_, fs::perms::all);
  add_service("writer", "run: [.venv/bin/python, -c, \"import sys; print(sys.prefix); open('new', 'w')\"]\nport: 80\n");
  const Ended ended = chamber({"doctor", "writer"});
  EXPECT_EQ(ended.code, 3);
  EXPECT_THAT(ended.err, HasSubstr((repository_ / ".venv").string()));
  EXPECT_THAT(ended.err, HasSubstr("Read-only file system"));
}

TEST_F(OwnService, RunsTwiceInOneCell) {
  const Ended up = chamber({"up", "killed"});
  ASSERT_EQ(up.code, 0) << up.err;
  const std::string cell = up.out.substr(0, up.out.find('\n'));
  EXPECT_THAT(chamber({"env", cell}).out, HasSubstr("MY_STORE_URL="));
  for (int i = 0; i < 2; ++i) {
    const Ended ended = run("killed", {"--in", cell, "--set", "faults=[]", "--set", "duration=2s"});
    EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  }
  edit_service("weight: 3", "weight: 4");
  EXPECT_THAT(run("killed", {"--in", cell}).err, HasSubstr("my-store.yaml was changed after this cell was created"));
}

TEST_F(OwnService, InitWritesAValidServiceAndScenario) {
  ASSERT_EQ(chamber({"init", "--service", "shop"}).code, 0);
  const Ended described = chamber({"describe", "shop-survives-failover"});
  EXPECT_EQ(described.code, 0) << described.err;
  EXPECT_THAT(described.out, HasSubstr("shop.api"));
  const Ended mutants = chamber({"selftest", "--mutants", "--only", "shop-survives-failover"});
  EXPECT_EQ(mutants.code, 0) << mutants.out << mutants.err;
  SpawnOptions completion;  // "complete" must be the first argument
  completion.arguments = {built_program(), "complete", "--", "doctor", "sh"};
  completion.environment = environment_;
  EXPECT_EQ(run_program(completion, "", Deadline::in(std::chrono::minutes(1))).value().output, "shop\n");
  EXPECT_EQ(chamber({"init", "--service", "vault"}).code, 2);
  EXPECT_EQ(chamber({"init", "--service", "../x"}).code, 2);
}

}  // namespace
}  // namespace chamber::test
