#include "reports/outage/parts.h"

#include <gmock/gmock.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "harness/history/test_files.h"
#include "harness/history/test_seeds.h"
#include "reports/run/test_runs.h"
#include "scenarios/language/plan.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

class OutagePartsTest : public testing::Test {
 protected:
  static constexpr const char* kReady = "LOG:  database system is ready to accept connections";

  void SetUp() override {
    std::filesystem::create_directory(folder_ / "logs");
    history_.origin_wall = record_.started = "2026-11-21T12:00:00.000Z";
    history_.complete_until = at(60);
    plan({});
    role(0, "postgres.primary", "postgres-0");
    role(0, "vault.leader", "vault-0");
  }
  void plan(const std::vector<std::string>& overrides) {
    const std::string text = R"(
name: parts
about: A test.
stack: {vault: 3, postgres: 3, identity: 1}
load:
  - {workload: postgres.append, as: rows, rate: 10/s, timeout: 2s}
  - {workload: vault.register, rate: 10/s}
  - {workload: identity.token, rate: 10/s}
duration: 60s
checks: [{outage: rows, at_most: 1s}]
)";
    const auto made = language::make_plan({"ours/parts.yaml", text, overrides}, language::standard_vocabulary());
    ASSERT_TRUE(made) << made.error().message();
    std::ofstream(folder_ / "plan.json") << language::to_json(*made);
  }
  static Instant at(double s) { return Instant(std::chrono::round<Duration>(std::chrono::duration<double>(s))); }
  void role(double s, const char* name, const std::string& holder) {
    history_.events.push_back({at(s), EventKind::kRoleChange, name, holder});
  }
  void fault(const std::string& name, double from_s, double until_s) {
    history_.events.push_back({at(from_s), EventKind::kFaultStart, name, ""});
    history_.events.push_back({at(until_s), EventKind::kFaultEnd, name, ""});
  }
  // In local time without a zone, as Patroni writes it.
  void line(double s, const std::string& node, const std::string& text) {
    std::ofstream(folder_ / ("logs/" + node + ".server.log"), std::ios::app)
        << fmt::format("2026-11-21 14:00:{:06.3f} {}\n", s, text);
  }
  void promote(double s, const std::string& node) {
    line(s, node, "WARNING: Request failed to a member, password=hunter2");
    line(s + 1, node, kReady);
    role(s + 1.25, "postgres.primary", node);
    line(s + 1.5, "loadbalancer-0", "Server postgres/" + node + " is UP, reason: Layer7 check passed");
  }
  std::string split(const char* workload, double start_s, double end_s) {
    std::ofstream(folder_ / "run.json") << to_json(record_);
    history_.sort();
    parts_ = OutageSplitter(folder_ / "", history_).split(workload, start_s, end_s);
    std::string text;
    for (const OutagePart& part : parts_) {
      EXPECT_EQ(part.start_s, std::exchange(start_s, part.end_s));
      EXPECT_GT(part.length_s(), 0);
      EXPECT_THAT(part.evidence, testing::Not(testing::HasSubstr("hunter2")));
      text += fmt::format("{}{} {:.3g}", text.empty() ? "" : ", ", to_string(part.phase), part.length_s());
    }
    EXPECT_EQ(start_s, end_s);
    return text;
  }

  TestFolder folder_;
  History history_;
  RunRecord record_ = test_record();
  std::vector<OutagePart> parts_;
};

TEST_F(OutagePartsTest, AFailoverHasFourPartsAndNamesTheSettingThatWasInEffect) {
  fault("kill postgres-0", 4, 9);
  promote(12, "postgres-1");
  EXPECT_EQ(split("rows", 4, 14), "detection 8, election 1, routing 0.5, client 0.5");
  EXPECT_EQ(parts_advice(parts_), "The longest part, detection, depends on stack.postgres.ttl (8s).");

  plan({"stack.postgres.patroni_config={ttl: 30}"});
  write_bytes(folder_ / "budgets.json", R"({"patroni.demotion_budget": {"value": 30.0}})");
  split("rows", 4, 14);
  EXPECT_THAT(parts_advice(parts_), testing::EndsWith("ttl in stack.postgres.patroni_config (30s)."));

  record_.substrate = "attached";
  split("rows", 4, 14);
  EXPECT_THAT(parts_advice(parts_), testing::HasSubstr("Patroni's ttl"));
}

TEST_F(OutagePartsTest, AnOperatorsFailoverHasItsOwnStepsAndSettings) {
  record_.engines = {{"postgres", "postgresql", "15.18", "cloudnative-pg/cloudnative-pg", {}}};
  fault("stop_node postgres-0", 4, 58);
  line(44, "pgoperator-0", "Current primary isn't healthy, initiating a failover");
  line(50, "postgres-1", kReady);
  role(50.5, "postgres.primary", "postgres-1");
  EXPECT_THAT(split("rows", 4, 50), "detection 40, election 6");
  EXPECT_THAT(parts_advice(parts_), testing::HasSubstr("failoverDelay"));
  EXPECT_THAT(parts_advice(parts_), testing::Not(testing::ContainsRegex("Patroni|ttl")));
}

TEST_F(OutagePartsTest, ASingleServerWithoutAManagerHoldsNoElection) {
  plan({"stack.postgres.nodes=1"});
  fault("kill postgres-0", 4, 7);
  role(4.5, "postgres.primary", "");
  line(15, "postgres-0", kReady);
  role(15.5, "postgres.primary", "postgres-0");
  EXPECT_EQ(split("rows", 4, 15), "fault 3, restart 8");
  EXPECT_EQ(split("rows", 3, 15), "unattributed 1, fault 3, restart 8");
  EXPECT_THAT(parts_advice(parts_), testing::Not(testing::HasSubstr("ttl")));
}

TEST_F(OutagePartsTest, OnlyADependentServiceIsBlamedForALongTail) {
  promote(12, "postgres-1");
  fault("delay identity-0", 30, 35);
  EXPECT_EQ(split("identity.token", 4, 32), "detection 8, election 1, routing 0.5, client 16.5, unattributed 2");
  EXPECT_EQ(split("rows", 4, 30), "detection 8, election 1, routing 0.5, unattributed 16.5");
  EXPECT_EQ(parts_advice(parts_), "");
  EXPECT_EQ(split("vault.register", 4, 30), "unattributed 26");
  EXPECT_EQ(parts_text(parts_), "");
}

TEST_F(OutagePartsTest, AClientIsNotBlamedWhileTheLoadBalancerHasNoServer) {
  line(5, "loadbalancer-0", "Server postgres/postgres-0 is DOWN");
  role(12, "postgres.primary", "postgres-1");
  EXPECT_EQ(split("identity.token", 4, 20), "failover 8, unattributed 8");
}

TEST_F(OutagePartsTest, TwoFailoversInOneOutage) {
  fault("kill postgres-0", 4, 50);
  promote(12, "postgres-1");
  fault("kill postgres-1", 13.5, 50);
  promote(20, "postgres-2");
  EXPECT_EQ(split("rows", 4, 21.5), "detection 8, election 1, routing 0.5, detection 6.5, election 1, routing 0.5");
}

TEST_F(OutagePartsTest, ASwitchoverHasNoDetection) {
  line(4.5, "postgres-0", "INFO: Leader key released");
  promote(5, "postgres-1");
  EXPECT_EQ(split("rows", 4, 6.5), "election 2, routing 0.5");
  EXPECT_EQ(split("rows", 4, 5.5), "election 1.5");
}

TEST_F(OutagePartsTest, TimeBeforeTheLeaderFailedIsNoPartOfItsFailover) {
  fault("kill vault-0", 10, 20);
  role(12, "vault.leader", "vault-1");
  EXPECT_EQ(split("vault.register", 4, 12), "unattributed 6, failover 2");
}

TEST_F(OutagePartsTest, ARestartInPlaceDoesNotDependOnTheTtl) {
  line(5, "postgres-0", "INFO: starting primary after failure");
  line(7, "postgres-0", kReady);
  EXPECT_EQ(split("rows", 4, 7), "detection 1, restart 2");
  EXPECT_EQ(parts_.front().setting, "stack.postgres.loop_wait");
}

TEST_F(OutagePartsTest, ALeaderThatReloadsItsDataHasNoElection) {
  line(9, "vault-0", "post-unseal setup complete");
  EXPECT_EQ(split("vault.register", 4, 9), "restart 5");
  EXPECT_EQ(parts_advice(parts_), "");
}

TEST_F(OutagePartsTest, TimeWithoutAQuorumIsNoElection) {
  fault("pause vault-0, vault-1", 4, 20);
  line(5, "vault-2", "heartbeat timeout reached, starting election");
  line(22, "vault-2", "post-unseal setup complete");
  role(22.25, "vault.leader", "vault-2");
  EXPECT_EQ(split("vault.register", 4, 22), "fault 16, failover 2");
}

TEST_F(OutagePartsTest, VaultRoutesUntilItsStandbysKnowTheLeader) {
  line(6, "vault-2", "heartbeat timeout reached, starting election");
  line(7, "vault-2", "post-unseal setup complete");
  line(7.5, "vault-1", "post-unseal setup complete");
  role(7.25, "vault.leader", "vault-2");
  Operation& refused = history_.operations.emplace_back();
  refused.start = at(8);
  refused.workload = history_.intern("vault.register");
  refused.error = history_.intern("no active node");
  EXPECT_EQ(split("vault.register", 4, 8.5), "detection 2, election 1, routing 1, client 0.5");
  fault("skew_clock vault-2", 1, 30);
  EXPECT_EQ(split("vault.register", 4, 8.5), "failover 3.25, routing 0.75, client 0.5");
}

TEST_F(OutagePartsTest, AnOutageWithoutAFailoverWaitsForTheFault) {
  fault("pause identity-0", 4, 8);
  EXPECT_EQ(split("identity.token", 4, 9), "fault 4, unattributed 1");
  EXPECT_EQ(parts_.front().setting, "stack.identity.nodes");
  EXPECT_EQ(split("rows", 4, 9), "unattributed 5");
  fault("pause postgres-0", 20, 23);
  EXPECT_EQ(split("rows", 20, 23), "fault 3");
}

TEST_F(OutagePartsTest, ADamagedPlanIsNamed) {
  write_bytes(folder_ / "plan.json", "{");
  EXPECT_EQ(split("rows", 4, 9), "unattributed 5");
  EXPECT_THAT(parts_.front().evidence, testing::HasSubstr("plan.json"));
}

// split() has the assertions.
TEST_F(OutagePartsTest, ThePartsAddUpWhateverWasRecorded) {
  for (const std::uint64_t seed : test_seeds()) {
    SCOPED_TRACE(seed);
    std::filesystem::remove_all(folder_ / "logs");
    history_ = {};
    SetUp();
    Random random(seed);
    for (int round = 0; round < 40; ++round) {
      const std::string node = fmt::format("postgres-{}", random.below(3));
      const double s = 45 * random.unit();
      if (random.chance(0.3)) fault("kill " + node, s, s + 10 * random.unit());
      if (random.chance(0.3)) promote(50 * random.unit(), node);
      if (random.chance(0.1)) line(s, node, "starting as a secondary");
      split(random.chance(0.5) ? "rows" : "identity.token", s, s + 0.01 + 14 * random.unit());
    }
  }
}

}  // namespace
}  // namespace chamber
