// What `needs` gives to a service, used with real client libraries; and the example project fixtures/service/api-keys.
#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;

constexpr const char* kAccountsService = R"(run: [/usr/bin/python3, accounts.py]
port: 8000
needs: [vault, postgres, redis, objectstore, identity]
secrets: [signing_key]
workloads:
  accounts:
    operations:
      vault: {get: /vault}
      postgres: {get: /postgres}
      redis: {get: /redis}
      objectstore: {get: /objectstore}
      identity: {get: /identity}
  userinfo:
    to: identity
    operations:
      ask: {get: /oidc/v1/userinfo, headers: {Authorization: "Bearer ${identity.token}"}}
  secret:
    to: vault
    operations:
      write: {post: "/v1/${vault.path}/x", json: {data: {n: "${value}"}}, headers: {X-Vault-Token: "${vault.token}"}}
environment:
  VAULT_ADDR: ${vault.url}
  VAULT_PATH: ${vault.path}
  VAULT_TOKEN: ${vault.token}
  SIGNING_KEY_FILE: ${secrets.signing_key_file}
  DATABASE: ${postgres.database}
  DATABASE_URL_FILE: ${postgres.url_file}
  DATABASE_USER_FILE: ${postgres.user_file}
  REDIS_URL: ${redis.url}
  REDIS_DATABASE: ${redis.database}
  S3_URL: ${objectstore.url}
  BUCKET: ${objectstore.bucket}
  AWS_DEFAULT_REGION: ${objectstore.region}
  AWS_ACCESS_KEY_ID: ${objectstore.access_key}
  AWS_SECRET_ACCESS_KEY: ${objectstore.secret_key}
  ISSUER: ${identity.issuer}
  CLIENT_ID: ${identity.client_id}
  CLIENT_SECRET: ${identity.client_secret}
)";

using Needs = ProjectTest;

// The trial before the load sends every request once. The load then repeats them after the restarts, and for
// longer than a leased login lasts.
TEST_F(Needs, EachAccountWorksAfterRestartsAndOpensNothingOfAnotherService) {
  copy_in("harness/cli/services/accounts.py");
  const std::string service = kAccountsService;
  add_service("web-shop", service + "  NAME: web-shop\n  NEIGHBOUR: app\n  PGPASSWORD: ${postgres.password}\n");
  add_service("app", service + "  NAME: app\n  NEIGHBOUR: web-shop\ndatabase_login: leased\n");
  add_scenario("accounts", R"(stack: {web-shop: 1, app: 1, vault: {nodes: 1, password_lifetime: 10s}}
load:
  - {workload: web-shop.accounts, rate: 10/s}
  - {workload: app.accounts, rate: 10/s}
  - {workload: app.userinfo, rate: 10/s}
  - {workload: app.secret, rate: 10/s}
faults:
  - {at: 2s, do: kill, target: redis-0, for: 1s}
  - {at: 2s, do: kill, target: app-0, for: 1s}
duration: 20s
checks:
  - {availability: web-shop.accounts, at_least: 100%, when: no_fault}
  - {availability: app.accounts, at_least: 100%, when: no_fault}
  - {availability: app.userinfo, at_least: 100%}
  - {availability: app.secret, at_least: 100%}
)");
  const Ended ended = run("accounts");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
}

TEST_F(Needs, ALeasedLoginHasNoFixedValues) {
  add_scenario("idle", "stack: {app: 1}\nload: [{workload: app.pages, rate: 5/s}]\nduration: 5s\n");
  for (const std::string name : {"postgres.user", "postgres.password", "postgres.url"}) {
    add_service("app",
                "run: [/bin/false]\nport: 8000\nneeds: [vault, postgres]\ndatabase_login: leased\n"
                "environment:\n  LOGIN: ${" +
                    name + "}\nworkloads: {pages: {operations: {home: {get: /}}}}\n");
    const Ended ended = run("idle");
    EXPECT_EQ(ended.code, 2) << ended.out << ended.err;
    EXPECT_THAT(ended.err, HasSubstr("app.yaml:6:10: ${" + name + "} changes with each lease"));
    EXPECT_THAT(ended.err, HasSubstr("${" + name + "_file}"));
  }
}

class ApiKeysExample : public ProjectTest {
 protected:
  void SetUp() override {
    ProjectTest::SetUp();
    copy_in("fixtures/service/api-keys");
  }

  void expect_caught(const std::string& mistake, const std::string& summary) {
    const Ended ended = run("key-revoked", {"--set", "stack.keys.mistake=" + mistake});
    ASSERT_EQ(ended.code, 1) << ended.out << ended.err;
    EXPECT_EQ(judgement_of("credentials_live keys.api"), "fail");
    EXPECT_THAT(text_of(last_run() / "verdict.json"), ContainsRegex(summary));
  }
};

constexpr const char* kAcceptsRevokedKeys = " 0 refused that were never revoked, [1-9][0-9]* accepted more than";

TEST_F(ApiKeysExample, Passes) {
  const Ended ended = run("key-revoked");
  ASSERT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("credentials_live keys.api"), "pass");
}

TEST_F(ApiKeysExample, FailsWhenRotationLeavesTheOldKeyCached) {
  expect_caught("stale", kAcceptsRevokedKeys);
}

using ApiKeysExampleAtNight = ApiKeysExample;

TEST_F(ApiKeysExampleAtNight, FailsWhenTheCounterUndoesARevocation) {
  expect_caught("no_cas", kAcceptsRevokedKeys);
}

TEST_F(ApiKeysExampleAtNight, FailsWhenAnErrorIsAnsweredAsNoSuchKey) {
  expect_caught("error_as_missing", " [1-9][0-9]* refused that were never revoked, 0 accepted more than");
}

}  // namespace
}  // namespace chamber::test
