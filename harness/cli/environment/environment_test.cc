// Tunings and environments, as the commands plan them in a team's project.
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <stdlib.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "harness/base/random.h"
#include "harness/cli/commands.h"
#include "harness/cli/matrix/matrix_commands.h"
#include "harness/result/run_setup.h"
#include "scenarios/language/plan.h"
#include "scenarios/language/tuning/tuning.h"

namespace chamber {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class TeamEnvironment : public testing::Test {
 protected:
  void SetUp() override {
    std::string pattern = std::filesystem::temp_directory_path() / "chamber-environment-XXXXXX";
    ASSERT_NE(::mkdtemp(pattern.data()), nullptr);
    root_ = pattern;
    ::setenv("CHAMBER_PROJECT", (root_ / ".chamber").c_str(), 1);
    ::unsetenv(language::kTuningVariable);
    write_scenario("stack: {vault: 3, postgres: 3}");
  }
  void TearDown() override {
    ::unsetenv("CHAMBER_PROJECT");
    ::setenv(language::kTuningVariable, language::kFast, 1);
    std::filesystem::remove_all(root_);
  }

  void write(const std::string& file, const std::string& text) const {
    std::filesystem::create_directories((root_ / file).parent_path());
    std::ofstream(root_ / file) << text;
  }
  void write_scenario(const std::string& stack) const {
    write(".chamber/scenarios/ours/mine.yaml", "about: Mine.\nextends: failover/vault-leader-killed\n" + stack);
  }
  // The default environment, with one file.
  void write_file(const std::string& kind, const std::string& text, const std::string& more = "") const {
    write("prod/file", text);
    write(".chamber/matrix/environments.yaml",
          fmt::format("default: live\nenvironments:\n  live: {{about: Ours., files: {{{}: prod/file}}, {}}}", kind,
                      more));
  }

  // Its output, then its messages.
  template <typename Command>
  static std::string output_of(const Command& command, int code = 0) {
    testing::internal::CaptureStdout();
    testing::internal::CaptureStderr();
    const int ended = command();
    std::fflush(stdout);
    std::string text = testing::internal::GetCapturedStdout();
    text += testing::internal::GetCapturedStderr();
    EXPECT_EQ(ended, code) << text;
    return text;
  }
  static std::string listed(int code = 0) {
    DescribeOptions options;
    options.common.environment = "live";
    return output_of([&] { return describe_command(options); }, code);
  }
  static std::string described(const std::string& scenario, std::vector<std::string> overrides = {},
                               const std::string& environment = "", int code = 0) {
    DescribeOptions options;
    options.common.environment = environment;
    options.scenario = scenario;
    options.overrides = std::move(overrides);
    return output_of([&] { return describe_command(options); }, code);
  }
  static auto has(const std::string& path, const std::string& value, const std::string& source = "") {
    return ContainsRegex(fmt::format("\n{} +{} +{}", path, value, source));
  }

  std::filesystem::path root_;
};

TEST_F(TeamEnvironment, OnlyBuiltInScenariosAreFastByDefault) {
  EXPECT_THAT(described("vault-leader-killed"),
              AllOf(has("stack.tuning", "fast"), has("stack.vault.performance_multiplier", "1")));
  EXPECT_THAT(
      described("mine"),
      AllOf(has("stack.vault.performance_multiplier", "5", "tuning: upstream"), has("stack.postgres.ttl", "30s"),
            has("stack.postgres.patroni", "4[.0-9]+"), has("stack.postgres.replication", "synchronous"),
            has("stack.dcs.election_timeout", "1s"), HasSubstr("around them 4.3 times as long")));
  write_scenario("stack: {tuning: fast}");
  EXPECT_THAT(described("mine"), AllOf(has("stack.vault.performance_multiplier", "1"), Not(HasSubstr("as long"))));
}

TEST_F(TeamEnvironment, EveryMeasurementHasUpstreamsTimeouts) {
  MatrixOptions options;
  options.measure.scenario = "postgres-primary-killed";
  options.plan_only = true;
  const auto measure = [&] { return measure_command(options); };
  EXPECT_THAT(output_of(measure), HasSubstr("with upstream's timeouts and synchronous replication"));
  options.measure.overrides = {"stack.tuning=fast"};
  EXPECT_THAT(output_of(measure), HasSubstr("with chamber's fast timeouts"));
}

TEST_F(TeamEnvironment, UnwrittenTimeoutsShrinkToFitAWrittenTtl) {
  EXPECT_THAT(described("mine", {"stack.postgres.ttl=20s"}),
              AllOf(has("stack.postgres.retry_timeout", "9s", "tuning: upstream, shortened"),
                    has("stack.postgres.loop_wait", "2s")));
  EXPECT_THAT(described("mine", {"stack.postgres.patroni_config.ttl=25", "stack.postgres.loop_wait=10s"}),
              has("stack.postgres.retry_timeout", "7s"));
  EXPECT_THAT(described("mine", {"stack.postgres.ttl=8s"}, "", 2), HasSubstr("`patroni: pinned`"));
}

TEST_F(TeamEnvironment, AScenarioWithoutAFailoverIsNotStretched) {
  const std::string checks = "checks=[{linearizable: vault.register}]";
  const std::string seal = "{at: 2s, do: vault.seal, target: vault.standby.one, for: 7s}";
  EXPECT_THAT(described("mine", {checks, "faults=[" + seal + "]"}), Not(HasSubstr("stretched")));
  EXPECT_THAT(
      described("mine", {checks, "faults=[" + seal + ", {at: 3s, do: kill, target: vault.standby.one, for: 2s}]"}),
      HasSubstr("stretched"));
}

TEST_F(TeamEnvironment, EachPlaceBeatsTheOneBeforeIt) {
  write_file("patroni", "ttl: 40\nloop_wait: 5\nretry_timeout: 6\nfailsafe_mode: on\nprimary_start_timeout: 9\n",
             "settings: {postgres: {nodes: 5, loop_wait: 4s, retry_timeout: 4s}}");
  write_scenario("stack: {postgres: {nodes: 3, retry_timeout: 3s, patroni_config: {primary_start_timeout: 7}}}");
  EXPECT_THAT(described("mine"),
              AllOf(has("stack.postgres.ttl", "40s", "prod/file:1:1"), has("stack.postgres.failsafe", "true"),
                    has("stack.postgres.loop_wait", "4s"), has("stack.postgres.retry_timeout", "3s"),
                    has("stack.postgres.nodes", "5"), has("stack.postgres.replication", "asynchronous"),
                    has("stack.postgres.rewind", "false"), HasSubstr(R"("primary_start_timeout":7)")));
  EXPECT_THAT(described("mine", {"stack.postgres.ttl=50s", "stack.postgres.nodes=2"}),
              AllOf(has("stack.postgres.ttl", "50s"), has("stack.postgres.nodes", "2")));
  EXPECT_THAT(described("vault-step-down"), AllOf(has("stack.tuning", "upstream"), Not(HasSubstr("\nstack.postgres"))));
  EXPECT_THAT(described("vault-leader-killed", {}, "as-written"), has("stack.tuning", "fast"));
  EXPECT_THAT(described("mine", {}, "liv", 2), HasSubstr("did you mean \"live\""));
}

TEST_F(TeamEnvironment, AKeyThatChangesBehaviourIsNeverCalledReplaced) {
  for (const auto& [kind, text] : {std::pair("patroni", "postgresql: {parameters: {synchronous_standby_names: 'db2'}}"),
                                   std::pair("patroni", "scope: a\nwatchdog: {mode: required}"),
                                   std::pair("minio", "MINIO_KMS_KES_ENDPOINT=https://kes"),
                                   std::pair("zitadel", "Database: {cockroach: {Host: a}}")}) {
    write_file(kind, text);
    EXPECT_THAT(listed(2), HasSubstr("not supported")) << text;
  }
}

TEST_F(TeamEnvironment, AKeyThatIsNotInForceIsNotCalledAsWritten) {
  for (const auto& [kind, text] :
       {std::pair("postgresql", "max_connections = 7"),
        std::pair("patroni", "{postgresql: {data_dir: /a/b, parameters: {wal_level: logical}}}"),
        std::pair("patroni", "postgresql: {parameters: {ssl: off}}")}) {
    write_file(kind, text);
    EXPECT_THAT(listed(), ContainsRegex("\nreplaced +[a-z.]*(max_connections|wal_level|ssl) ")) << text;
  }
}

TEST_F(TeamEnvironment, AHealthCheckThatMissesTheTeamsPatroniIsRefused) {
  write("prod/haproxy", "listen a\nbind :5000\noption httpchk\nserver a 10.0.0.1:5432 check port 8008\n");
  write_file("haproxy: prod/haproxy, patroni", "restapi: {listen: ':8009'}");
  EXPECT_THAT(listed(2), HasSubstr("prod/haproxy:4:1: this health check cannot pass"));
}

TEST_F(TeamEnvironment, TheFilesDecideHowManyNodesThereAre) {
  const std::string haproxy =
      "listen a\nbind :5000\noption httpchk\nserver a db1:5432 check port 8008\nserver b db2:5432 check port 8008\n";
  write_file("haproxy", haproxy);
  EXPECT_THAT(listed(), ContainsRegex("Your hosts\n +postgres-0 +db1\n +postgres-1 +db2\n"));
  EXPECT_THAT(described("mine"), has("stack.postgres.nodes", "2", "prod/file:"));
  EXPECT_THAT(described("mine", {"stack.postgres.nodes=5"}), has("stack.postgres.nodes", "5"));
  write_file("haproxy", haproxy, "settings: {postgres: {nodes: 4}}");
  EXPECT_THAT(described("mine"), has("stack.postgres.nodes", "4"));
}

TEST_F(TeamEnvironment, EachNodeMayHaveItsOwnFileAndItsOwnEtcd) {
  for (const char* const name : {"a", "b"})
    write(name, fmt::format("{{scope: s, etcd3: {{host: '127.0.0.1:2379'}}, "
                            "postgresql: {{data_dir: /a/b, connect_address: '{}:5432'}}}}",
                            name));
  write(".chamber/matrix/environments.yaml",
        "default: live\nenvironments: {live: {about: Ours., files: {patroni: [a, b]}}}");
  EXPECT_THAT(listed(), HasSubstr("b; on one host with dcs-1"));
  EXPECT_THAT(described("mine"), AllOf(has("stack.postgres.nodes", "2"), has("stack.dcs.nodes", "3")));
  EXPECT_THAT(described("mine", {"stack.postgres.nodes=5"}), has("stack.dcs.nodes", "5"));
}

TEST_F(TeamEnvironment, TheStandardFailuresFitTheNumberOfNodes) {
  const auto planned = [&](int nodes) {
    write(".chamber/matrix/environments.yaml",
          fmt::format("default: live\nenvironments: {{live: {{about: Ours., settings: {{postgres: {}}}}}}}", nodes));
    MatrixOptions options;
    options.plan_only = options.common.json = true;
    return output_of([&] { return assess_command(options); });
  };
  EXPECT_THAT(planned(4), AllOf(HasSubstr("target: postgres-3"), Not(HasSubstr("for=30s"))));
  EXPECT_THAT(planned(1), AllOf(HasSubstr("steps[0].for=30s"), HasSubstr("target: postgres-0}]")));
}

TEST_F(TeamEnvironment, AMatrixWithoutTheAxisUsesTheDefault) {
  write_file("vault", "storage \"raft\" { performance_multiplier = 7 }");
  write(".chamber/matrix/some.yaml", "name: some\nabout: Some.\naxes: {scenario: [ours/mine]}\n");
  MatrixOptions options;
  options.matrix = "some";
  options.format = "json";
  const auto plan = [&] { return matrix_plan_command(options); };
  EXPECT_THAT(output_of(plan), AllOf(HasSubstr("live.minimal.local.complete.mine"), HasSubstr("prod/file")));
  options.common.environment = "development";
  EXPECT_THAT(output_of(plan), AllOf(HasSubstr("\"development.minimal"), Not(HasSubstr("prod/file"))));
}

TEST_F(TeamEnvironment, TheVersionPinnedOfAMatrixBeatsTheTuning) {
  write(".chamber/matrix/some.yaml",
        "name: some\nabout: Some.\naxes: {versions: {patroni: [pinned]}, scenario: [ours/mine]}\n");
  MatrixOptions options;
  options.matrix = "some";
  options.format = "json";
  EXPECT_THAT(output_of([&] { return matrix_plan_command(options); }), HasSubstr("stack.postgres.patroni=pinned"));
}

TEST_F(TeamEnvironment, ARunbookGetsTheHostsThatItsStackHas) {
  write_file("vault", "", "hosts: {v1.example: vault-0, v2: vault-1, db: postgres-0}, units: {bao: vault}");
  write(".chamber/scenarios/ours/mine.yaml",
        "{about: Mine., extends: failover/vault-step-down, setup: [{run: ssh v2 date}], hosts: {v2: vault-2}}");
  EXPECT_THAT(described("mine"), AllOf(has("hosts.v1.example", "vault-0"), has("hosts.v2", "vault-2"),
                                       has("units.bao", "vault"), Not(HasSubstr("hosts.db"))));
  write(".chamber/matrix/some.yaml", "name: some\nabout: Some.\naxes: {scenario: [ours/mine]}\n");
  MatrixOptions options;
  options.matrix = "some";
  options.format = "json";
  EXPECT_THAT(output_of([&] { return matrix_plan_command(options); }),
              HasSubstr(R"(hosts={\"v1.example\":\"vault-0\",\"v2\":\"vault-2\"})"));
}

TEST_F(TeamEnvironment, EveryKeyThatIsNotSupportedIsRefusedUntilItIsIgnored) {
  const std::string text = "ui = true\nstorage \"consul\" {\n  path = \"v/\"\n}\nnew_key = 1\n";
  write_file("vault", text);
  EXPECT_THAT(listed(2), AllOf(ContainsRegex("What runs.*What differs.*What needs a decision.*Each key"),
                               ContainsRegex("as written +new_key +prod/file:5:1"),
                               HasSubstr("ignore: {vault: [storage.consul]}")));
  EXPECT_THAT(described("mine", {}, "", 2), HasSubstr("prod/file:2:1: storage.consul is not supported"));
  write_file("vault", text, "ignore: {vault: [storage.consul, new_key]}");
  EXPECT_THAT(listed(), AllOf(ContainsRegex("ignored +storage.consul"), ContainsRegex("ignored +new_key")));
}

TEST_F(TeamEnvironment, NoSecretOrOtherHostOfAFileReachesAPlan) {
  write_scenario("stack: production");
  for (const auto& [kind, text, kept] : std::vector<std::tuple<std::string, std::string, std::string>>{
           {"vault",
            "seal \"transit\" { token = \"hunter2\" }\ntelemetry { statsd_address = \"hunter2:1\" }\napi_addr = \"{{ "
            "GetPrivateIP }}\"",
            "seal +transit"},
           {"vault", R"({"listener": [{"tcp": {"address": "0.0.0.0:1", "max_request_size": 77}}]})",
            "as written +listener.tcp.max_request_size"},
           {"patroni",
            "name: hunter2\npostgresql: {data_dir: /a/b, "
            "authentication: {superuser: {password: hunter2}}, parameters: {work_mem: "
            "7MB}}",
            "as written +postgresql.parameters.work_mem"},
           {"postgresql",
            "primary_conninfo = 'password=hunter2'\napp.jwt_secret 'hunter2'\ncron.host = hunter2\nWork_Mem='7MB' # a",
            "as written +work_mem"},
           {"zitadel",
            "Database: {postgres: {Host: hunter2, MaxOpenConns: 33, User: {Password: hunter2}}}\nA: {ClientSecret: "
            "hunter2, B: 'https://hunter2'}",
            "connections +33"},
           {"minio", "MINIO_ROOT_PASSWORD=hunter22\nMINIO_X_AUTH_TOKEN=hunter2\nexport MINIO_API_REQUESTS_MAX=\"77\"",
            "as written +MINIO_API_REQUESTS_MAX"}}) {
    write_file(kind, text);
    EXPECT_THAT(listed() + described("mine"), AllOf(Not(HasSubstr("hunter2")), ContainsRegex(kept))) << text;
  }
}

TEST_F(TeamEnvironment, AFileGivesTheSameKeysHoweverItWasSaved) {
  const std::map<std::string, std::vector<std::string>> files{
      {"vault", {"ui = true", "storage \"raft\" {", "  performance_multiplier = \"2\"", "}"}},
      {"patroni", {"ttl: 31", "postgresql:", "  use_pg_rewind: yes"}},
      {"postgresql", {"work_mem = 4MB", "search_path = 'it''s, b'", "fsync off"}},
      {"haproxy", {"listen a", "bind :5000", "option httpchk", "server a 10.0.0.1:5432 check port 8008"}},
      {"minio", {"MINIO_A=on", "export MINIO_B='a b'"}}};
  for (const auto& [kind, lines] : files) {
    write_file(kind, fmt::format("{}\n", fmt::join(lines, "\n")));
    const std::string expected = listed();
    for (std::uint64_t seed = 0; seed < 8; ++seed) {
      Random random(seed);
      const std::vector<std::string> ends{"\n", "\r\n", "  \n", " # note\r\n"};
      std::string text = random.below(2) == 0 ? "\xEF\xBB\xBF" : "";
      for (const std::string& line : lines) text += line + ends[random.below(ends.size())];
      write_file(kind, text);
      EXPECT_EQ(listed(), expected) << text;
    }
  }
}

TEST_F(TeamEnvironment, MistakesInAFileHaveTheirPlace) {
  write_file("patroni", "# {{ ansible_managed }}\nttl: {{ patroni_ttl }}\n");
  EXPECT_THAT(listed(2), HasSubstr("prod/file:2:1: this is a template; give the rendered file"));
  write_file("postgresql", "work_mem = 4MB\nsearch_path = a, b\n");
  EXPECT_THAT(listed(2), HasSubstr("prod/file:2:1: expected `NAME = VALUE`"));
  write_file("valut", "ui = true");
  EXPECT_THAT(listed(2), HasSubstr("did you mean \"vault\""));
}

TEST(StoredTuning, RunsWithDifferentTuningsHaveDifferentVariants) {
  const std::string upstream = "chamber run a --environment live --set stack.tuning=upstream";
  EXPECT_EQ(setup_of_command(upstream).environment, "live");
  EXPECT_EQ(setup_of_command(upstream).with_tuning("duration=3s"), "duration=3s, stack.tuning=upstream");
  EXPECT_EQ(setup_of_command("chamber run a --seed 1").with_tuning(""), "");
  EXPECT_EQ(setup_of_command("chamber run a --on kind-prod.yaml").summary, "your platform's timeouts");
  EXPECT_EQ((RunSetup{.tuning = "upstream", .overrides = {{"duration", "3s"}}}).variant(),
            "duration=3s, stack.tuning=upstream");
}

}  // namespace
}  // namespace chamber
