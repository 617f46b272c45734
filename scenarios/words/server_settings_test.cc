// The servers' own settings in a stack: from a scenario's text to invariants, budgets and errors.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "fixtures/registry/registry.h"
#include "scenarios/words/cell_stack.h"
#include "scenarios/words/invariants.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

// The stack starts on line 8.
Result<Plan> plan_with_stack(const std::string& stack, const std::vector<std::string>& overrides = {}) {
  const std::string text =
      "name: own\nabout: Own.\nload: [{workload: postgres.append, rate: 5/s}]\n"
      "faults: [{at: 1s, do: lose_power, target: postgres.primary, for: 2s}]\nduration: 20s\n"
      "checks: [{outage: postgres.append, at_most: 9s}]\nstack:\n" +
      stack;
  return make_plan({.file = "own.yaml", .text = text, .overrides = overrides}, standard_vocabulary());
}

std::string refusal_of(const std::string& postgres, const std::string& vault = "1") {
  const auto plan = plan_with_stack(fmt::format("  postgres: {{nodes: 3, {}}}\n  vault: {}\n", postgres, vault));
  return plan ? "accepted" : plan.error().message();
}

std::string excuse_for_lost_acks(const std::string& setting) {
  const auto plan = plan_with_stack("  postgres: 3\n", {"stack.postgres." + setting});
  if (!plan) return plan.error().message();
  for (const Invariant& invariant : invariants_of(*plan)) {
    if (invariant.check.kind == "no_lost_acks") return invariant.not_guaranteed;
  }
  return "no such invariant";
}

TEST(ServerSettings, ExcuseNoLostWrite) {
  for (const char* const setting :
       {"parameters.synchronous_commit=false", "synchronous_commit=off", "parameters.fsync=off", "fsync=false",
        "patroni_config.synchronous_mode=off", "replication=asynchronous"})
    EXPECT_EQ(excuse_for_lost_acks(setting), "") << setting;
}

TEST(ServerSettings, NominalBudgetsFollowThem) {
  const auto budget = [](const char* component, const char* name, const std::vector<std::string>& overrides) {
    const chamber::Stack stack = cell_stack(plan_with_stack("  postgres: 3\n  vault: 3\n", overrides).value()).value();
    return find_definition(definitions(), component)->nominal_budgets(stack).at(name).value;
  };
  EXPECT_EQ(budget("postgres", "postgres.failover_budget", {"stack.postgres.patroni_config={ttl: 30, loop_wait: 10}"}),
            budget("postgres", "postgres.failover_budget", {}) + (30 - 8) + 2 * (10 - 1));
  EXPECT_EQ(budget("vault", "raft.election_budget", {"stack.vault.config.storage.raft.performance_multiplier=5"}), 26);
}

TEST(ServerSettings, MistakesForPostgresPointAtTheMap) {
  EXPECT_EQ(refusal_of("parameters: {port: 1}"), "own.yaml:8:36: parameters.port is set by chamber; remove it");
  for (const auto& [written, message] : std::map<std::string, std::string>{
           {"parameters: 3", "expected a map"},
           {"parameters: {SSL_Key_File: x}", "is set by chamber"},
           {"parameters: {'a b': 1}", "is not the name of a PostgreSQL parameter"},
           {"parameters: {search_path: [a, b]}", "write a list as 'a,b'"},
           {R"(parameters: {search_path: "a\nport = 1"})", "one line of text"},
           {"parameters: {synchronous_commit: maybe}", "must be on, off, local"},
           {"parameters: {fsync: off}, fsync: true", "parameters.fsync contradicts `fsync: true`"},
           {"parameters: {jit: on}, patroni_config: {postgresql: {parameters: {jit: on}}}", "repeats parameters.jit"},
           {"patroni_config: {loop_wiat: 2}", "did you mean \"loop_wait\"?"},
           {"patroni_config: {ttl: 30s}", "a whole number without a unit"},
           {"patroni_config: {loop_wait: 10}", "write a ttl of at least 16s"},
           {"patroni_config: {ttl: 30}, ttl: 30s", "accepted"},
           {"patroni_config: {master_start_timeout: 300}", "accepted"},
           {"patroni_config: {synchronous_mode: false, synchronous_mode_strict: true}", "has no effect"},
           {"patroni_config: {synchronous_node_count: 3}", "needs more than 3 nodes"},
           {"patroni_config: {postgresql: {data_dir: /x}}", "is set by chamber"}}) {
    EXPECT_THAT(refusal_of(written), testing::HasSubstr(message)) << written;
  }
}

TEST(ServerSettings, StrictReplicationNeedsAStandby) {
  const auto plan = plan_with_stack("  postgres: {nodes: 1, replication: strict}\n");
  ASSERT_FALSE(plan);
  EXPECT_THAT(plan.error().message(), testing::HasSubstr("a single node never commits"));
}

TEST(ServerSettings, PatronisSlotsPassUnlessItWouldIgnoreThem) {
  const std::string logical = "patroni_config: {slots: {a: {type: logical, database: postgres, plugin: pgoutput}}}";
  for (const auto& [written, message] : std::map<std::string, std::string>{
           {logical + ", parameters: {wal_level: logical}", "accepted"},
           {logical, "slots.a needs `parameters: {wal_level: logical}`"},
           {"patroni_config: {slots: {a: {type: physical}}, ignore_slots: [{name: b}]}", "accepted"},
           {"patroni_config: {slots: {a: {type: logical}}}", "needs both `database` and `plugin`"},
           {"patroni_config: {slots: {a: {typ: physical}}}", "did you mean \"type\"?"},
           {"patroni_config: {slots: {a: {}, b: null, c: {cluster_type: primary}}}", "accepted"},
           {"patroni_config: {slots: {a: {database: d, plugin: p}}}, parameters: {wal_level: logical}", "accepted"},
           {"patroni_config: {slots: {a: {database: d, plugin: p}}}", "needs `parameters: {wal_level: logical}`"},
           {"patroni_config: {slots: {a: {database: d}}}", "needs both `database` and `plugin`"},
           {"patroni_config: {slots: {a: physical}}", "slots.a must be a map"},
           {"patroni_config: {slots: [a]}", "slots must be a map"},
           {"patroni_config: {slots: {My-Slot: {type: physical}}}", "is not the name of a slot"},
           {"patroni_config: {slots: {a: {type: physical}}, postgresql: {use_slots: false}}", "has no effect"},
           {"patroni_config: {slot: {a: {type: physical}}}", "is not a supported key"},
           {"patroni_config: {ignore_slots: {name: b}}", "must be a list"},
           {"patroni_config: {member_slots_ttl: 30min}, patroni: 4.0.0", "accepted"},
           {"patroni_config: {member_slots_ttl: 30m}, patroni: 4.0.0", "such as 30min"},
           {"patroni_config: {member_slots_ttl: 0}, patroni: 3.3.0", "needs Patroni 4.0"},
           {"patroni_config: {postgresql: {recovery_conf: {recovery_min_apply_delay: 1s}}}", "accepted"},
           {"patroni_config: {standby_cluster: {host: a}}", "is not a supported key"},
           {"patroni_config: {pause: true, postgresql: {pg_hba: [local all all peer]}}", "accepted"}}) {
    EXPECT_THAT(refusal_of(written), testing::HasSubstr(message)) << written;
  }
}

TEST(ServerSettings, MistakesForPgBackRest) {
  EXPECT_THAT(refusal_of("pgbackrest_config: {process-max: 2}"), testing::HasSubstr("write `backups: true`"));
  for (const auto& [written, message] :
       std::map<std::string, std::string>{{"archive-push-queue-max: 64MB, start-fast: false", "accepted"},
                                          {"repo1-path: /x", "pgbackrest_config.repo1-path is set by chamber"},
                                          {"repo2-path: /x", "is not supported"},
                                          {"global: {process-max: 2}", "without a section"},
                                          {"compress-type: '{{ env 1 }}'", "without braces"}}) {
    EXPECT_THAT(refusal_of("backups: true, pgbackrest_config: {" + written + "}"), testing::HasSubstr(message));
  }
}

TEST(ServerSettings, QuorumModeAndTagsExcuseNoLoss) {
  for (const char* const setting : {"patroni_config.synchronous_mode=quorum", "patroni_config.synchronous_node_count=2",
                                    "tags.postgres-1.nosync=true"})
    EXPECT_EQ(excuse_for_lost_acks(setting), "") << setting;
}

TEST(ServerSettings, MistakesInPatronisModesAndTags) {
  EXPECT_THAT(refusal_of("tags: {postgres-3: {nosync: true}}"),
              testing::StartsWith("own.yaml:8:30: tags.postgres-3 is not a node"));
  for (const auto& [written, message] : std::map<std::string, std::string>{
           {"patroni_config: {synchronous_mode: most}", "true, false or quorum"},
           {"patroni_config: {synchronous_mode: quorum}, patroni: 3.3.0", "needs Patroni 4.0"},
           {"patroni_config: {synchronous_mode: quorum}, patroni: 4.0.0, replication: strict", "accepted"},
           {"patroni_config: {synchronous_mode: quorum}, replication: asynchronous", "contradicts"},
           {"tags: {postgres-1: nosync}", "must be a map"},
           {"tags: {postgres-1: {no_sync: true}}", "did you mean \"nosync\"?"},
           {"tags: {postgres-1: {nosync: 'false'}}", "must be true or false"},
           {"tags: {postgres-1: {failover_priority: 2}}, patroni: 3.1.2", "needs Patroni 3.2"},
           {"tags: {postgres-1: {sync_priority: 2}}, patroni: 4.0.5", "needs Patroni 4.1"},
           {"tags: {postgres-1: {failover_priority: 2, nofailover: true}}", "contradicts nofailover"},
           {"tags: {postgres-1: {failover_priority: 0, nofailover: true}}", "accepted"},
           {"tags: {postgres-1: {replicatefrom: vault-0}}", "must be one of postgres-0"},
           {"tags: {postgres-1: {replicatefrom: postgres-2}, postgres-2: {replicatefrom: postgres-1}}", "loop"},
           {"tags: {postgres-1: {replicatefrom: postgres-0}, postgres-2: {replicatefrom: postgres-1}}", "accepted"},
           {"tags: {postgres-0.nofailover: true, postgres-1.nofailover: true, postgres-2.nofailover: true}",
            "allow it for one"},
           {"tags: {postgres-1: {nosync: true}}, patroni_config: {synchronous_node_count: 2}", "needs 2"},
           {"tags: {postgres-1: {nosync: true}}, manager: cloudnative-pg", "tags is a setting of Patroni"}}) {
    EXPECT_THAT(refusal_of(written), testing::HasSubstr(message)) << written;
  }
}

TEST(ServerSettings, MistakesForPgBouncerPointAtTheMap) {
  for (const auto& [written, message] :
       std::map<std::string, std::string>{{"tcp_user_timeout: 3000", "accepted"},
                                          {"auth_type: trust", "own.yaml:8:30: config.auth_type is set by chamber"},
                                          {"databases: {app: x}", "is not a key of the section"},
                                          {"default_pool_size: 5", "the setting `pool_size`"},
                                          {R"(server_check_query: "x\n%include y")", "one line of text"}}) {
    const auto plan = plan_with_stack("  pooler: {nodes: 1, config: {" + written + "}}\n  postgres: 3\n");
    EXPECT_THAT(plan ? "accepted" : plan.error().message(), testing::HasSubstr(message)) << written;
  }
}

TEST(ServerSettings, MistakesForVaultPointAtTheMap) {
  EXPECT_EQ(refusal_of("fsync: true", "{config: {api_addr: x}}"),
            "own.yaml:9:19: config.api_addr is set by chamber; remove it");
  for (const auto& [written, message] : std::map<std::string, std::string>{
           {"{listener: {tcp: {tls_disable: true}}}", "accepted"},
           {"{telemetry: {statsd_address: a}}", "config.telemetry.statsd_address cannot be set"},
           {"{storage: {raft: {trailing_log: 1}}}", "did you mean \"trailing_logs\"?"},
           {"{storage: {consul: {path: x}}}", "is not supported"},
           {"{storage: {raft: {performance_multiplier: 11}}}", "from 1 to 10"},
           {"{storage: {raft: {performance_multiplier: 5}}}, performance_multiplier: 2", "contradicts"},
           {"{storage: {raft: {trailing_logs: many}}}", "must be a whole number"},
           {"{storage: {raft: {snapshot_interval: soon}}}", "a duration such as 10s"},
           {"{storage: {raft: {snapshot_interval: 60s, trailing_logs: 5000}}}", "accepted"},
           {"{API_ADDR: x}", "lower case"},
           {"{log_level: error}", "cannot be set: chamber reads the server's log"}}) {
    EXPECT_THAT(refusal_of("fsync: true", "{config: " + written + "}"), testing::HasSubstr(message)) << written;
  }
}

}  // namespace
}  // namespace chamber::language
