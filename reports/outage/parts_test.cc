#include "reports/outage/parts.h"

#include "fixtures/platform/failover_steps.h"
#include "harness/history/earlier_events.h"
#include "harness/history/events.h"
#include "harness/history/test_seeds.h"
#include "reports/outage/test_outages.h"

namespace chamber {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST_F(OutagePartsTest, ATimerIsNamedOnlyIfTheLengthFits) {
  fault("kill postgres-0", 4, 30);
  promote(16, "postgres-1");
  plan({"stack.postgres.ttl=12s"});
  EXPECT_EQ(split("rows", 4, 18), "detection 12, election 0.5, setup 0.5, routing 0.5, client 0.5");
  EXPECT_THAT(advice_.cause, testing::EndsWith("It depends on stack.postgres.ttl (12s)."));
  plan({"stack.postgres.ttl=30s"});
  EXPECT_EQ(split("rows", 4, 16), "detection 12");
  EXPECT_EQ(parts_.front().setting, "");
  plan({"stack.postgres.ttl=7s"});
  EXPECT_EQ(split("rows", 4, 16), "unattributed 12");
}

TEST_F(OutagePartsTest, MaintenanceModeIsNamedAndNotTheTimerThatItsLengthFits) {
  for (const bool holder_returns : {true, false}) {
    forget();
    plan({"stack.postgres.ttl=20s"});
    fault("kill postgres-0", 4, holder_returns ? 7 : 50);
    if (holder_returns) line(8, "postgres-0", "INFO: PAUSE: removed leader lock because postgres is not running");
    for (int s = 3; s < 25; ++s) line(s, "postgres-1", "INFO: PAUSE: no action. I am (postgres-1)");
    promote(25, "postgres-1");
    EXPECT_EQ(split("rows", 4, 26), "maintenance 21, election 0.5, setup 0.5");
    EXPECT_THAT(advice_.cause, HasSubstr("Patroni was in maintenance mode"));
    EXPECT_THAT(advice_.cause, HasSubstr(holder_returns ? "removed leader lock" : "no action"));
    EXPECT_THAT(parts_, testing::Each(testing::Field(&OutagePart::setting, "")));
    EXPECT_EQ(remedy(), "");
  }
}

TEST_F(OutagePartsTest, APauseThatEndedBeforeTheLockExpiredDelaysNothing) {
  plan({"stack.postgres.ttl=20s"});
  fault("kill postgres-0", 4, 50);
  for (int s = 3; s < 12; ++s) line(s, "postgres-1", "INFO: PAUSE: no action. I am (postgres-1)");
  promote(24, "postgres-1");
  EXPECT_EQ(split("rows", 4, 24), "detection 20");
  EXPECT_EQ(parts_.front().setting, "stack.postgres.ttl");
}

TEST_F(OutagePartsTest, ALockThatWasRenewedOrRemovedDidNotExpire) {
  for (const char* text : {"starting as readonly because i had the session lock",
                           "removed leader key after trying and failing to start postgres"}) {
    forget();
    plan({"stack.postgres.ttl=20s"});
    fault("kill postgres-0", 4, 7);
    line(8, "postgres-0", text);
    promote(24, "postgres-1");
    split("rows", 4, 25);
    EXPECT_THAT(parts_, testing::Each(testing::Field(&OutagePart::setting, ""))) << text;
  }
}

TEST_F(OutagePartsTest, NodesThatStayedSealedAreNamedUntilOneIsUnsealed) {
  line(2, "vault-1", "core: Initializing version history cache for core");
  fault("vault.seal vault-0", 10, 25);
  line(10.1, "vault-0", "core: vault is sealed");
  line(40, "vault-0", "core: vault is unsealed");
  EXPECT_THAT(split("vault.register", 10, 42), Not(HasSubstr("sealed"))) << "a server that stops logs the same";
  for (const char* node : {"vault-0", "vault-1"})
    history_.events.emplace_back(at(12), NodeStateSeen{node, kSealedState, true});
  EXPECT_EQ(split("vault.register", 10, 42), "sealed 30, unattributed 2");
  EXPECT_THAT(advice_.cause, testing::StartsWith("vault-1 stayed sealed from 2.0 s, and vault-0 from 25.0 s."));
  line(9, "vault-1", "core: vault is unsealed");
  std::erase_if(history_.events, [](const Event& event) {
    return event.is<NodeStateSeen>() && event.as<NodeStateSeen>()->node == "vault-1";
  });
  EXPECT_THAT(split("vault.register", 10, 42), Not(HasSubstr("sealed"))) << "two of three are enough";
}

TEST_F(OutagePartsTest, AStaleEndpointNeedsItsWarningAndAPartialOutage) {
  fault("kill vault-0", 4, 50);
  elect(12, 13);
  record_.platform.emplace(RunRecord::Platform{.file = ""});
  EXPECT_THAT(split("vault.register", 4, 50, 9.5), testing::EndsWith("unattributed 37"));
  const Weakness stale{.evidence = Weakness::Evidence::kStaleEndpoint, .cause = "it stays", .edit = {.advice = "Set."}};
  record_.platform.emplace(RunRecord::Platform{.file = ""}).remarks = {
      {"stale", "Service vault/vault-active", "vault downtime", "", stale}};
  EXPECT_THAT(split("vault.register", 4, 50, 9.5), testing::EndsWith("routing 37"));
  EXPECT_THAT(advice_.cause, testing::EndsWith("because it stays."));
  EXPECT_EQ(advice_.next, "Set.");
  EXPECT_THAT(split("vault.register", 4, 50), testing::EndsWith("unattributed 37")) << "no connection was served";
  EXPECT_THAT(split("vault.register", 4, 50, 30), testing::EndsWith("unattributed 37")) << "the new leader served none";
}

TEST_F(OutagePartsTest, QuotesTheWholeLineThatMarksAStepUnlessItsLogHasASecret) {
  fault("kill postgres-0", 4, 30);
  promote(12, "postgres-1");
  split("rows", 4, 14);
  EXPECT_THAT(parts_.front().evidence, HasSubstr("postgres-1 logged \"Request failed to a member, password="));
  record_.secrets.reset();
  split("rows", 4, 14);
  EXPECT_THAT(parts_.front().evidence, testing::EndsWith("postgres-1 logged a line with \"Request failed to\""));
}

TEST_F(OutagePartsTest, ALowerTtlKeepsPatronisRules) {
  const auto remedy_for = [&](double ttl_s, const std::string& settings) {
    forget();
    plan({"stack.postgres={nodes: 3, " + settings + "}"});
    fault("kill postgres-0", 4, 55);
    promote(4 + ttl_s, "postgres-1");
    split("rows", 4, 5 + ttl_s);
    return remedy();
  };
  EXPECT_EQ(remedy_for(12, "ttl: 12s, loop_wait: 6s"), "stack.postgres.ttl=7s stack.postgres.loop_wait=1s");
  EXPECT_THAT(advice_.next, HasSubstr("since version 3.2"));
  EXPECT_EQ(remedy_for(30, "ttl: 30s, loop_wait: 10s, retry_timeout: 10s"),
            "stack.postgres.ttl=20s stack.postgres.retry_timeout=5s");
  EXPECT_EQ(remedy_for(30, "patroni: 4.1.6, patroni_config: {ttl: 30, retry_timeout: 10}"),
            "stack.postgres.patroni_config.ttl=20 stack.postgres.patroni_config.retry_timeout=5");
  EXPECT_EQ(remedy_for(30, "ttl: 30s, patroni_config: {ttl: 30}"),
            "stack.postgres.ttl=20s stack.postgres.patroni_config.ttl=20");
  EXPECT_EQ(remedy_for(20, "patroni: 4.1.6"), "");
  EXPECT_THAT(advice_.next, HasSubstr("at its minimum"));
  EXPECT_EQ(remedy_for(7, "ttl: 7s"), "");
  EXPECT_THAT(advice_.next, HasSubstr("at its minimum"));
}

TEST_F(OutagePartsTest, VaultsMultiplierIsLoweredWhereItWasWritten) {
  fault("kill vault-0", 4, 30);
  elect(7, 8);
  split("vault.register", 4, 8);
  EXPECT_THAT(advice_.next, HasSubstr("performance_multiplier is at its minimum"));
  for (const std::string written : {"performance_multiplier=2", "config={storage: {raft: {performance_multiplier: 2}}}",
                                    "config={storage.raft.performance_multiplier: 2}"}) {
    plan({"stack.vault." + written});
    split("vault.register", 4, 8);
    EXPECT_NE(remedy(), "");
    split("vault.register", 4, 8);
    EXPECT_EQ(parts_.front().value, "1") << written;
  }
}

TEST_F(OutagePartsTest, APlatformGetsNoOverrides) {
  record_.platform = RunRecord::Platform{"platform.yaml"};
  fault("kill postgres-0", 4, 50);
  promote(30, "postgres-1");
  EXPECT_EQ(split("rows", 4, 30), "detection 26");
  EXPECT_EQ(advice_.next, "");
  write_bytes(folder_ / "budgets.json", R"({"patroni.demotion_budget": {"value": 30.0}})");
  split("rows", 4, 30);
  EXPECT_THAT(advice_.next, HasSubstr("Lower Patroni's ttl in the platform's own configuration"));
  EXPECT_EQ(remedy(), "");
}

TEST_F(OutagePartsTest, AWaitForTheSealIsTheNewLeadersSetup) {
  fault("pause transit-0", 2, 18);
  fault("kill vault-0", 4, 20);
  for (const double s : {7, 8, 9}) line(s, "vault-2", "[ERROR] failed to heartbeat to");
  line(16, "vault-2", R"({"@level":"warn","@message":"error encrypting with seal"})");
  elect(6, 16.5);
  EXPECT_EQ(split("vault.register", 4, 16.5), "detection 2, election 0.5, setup 10");
  EXPECT_THAT(advice_.cause + advice_.next, Not(HasSubstr("multiplier")));
}

TEST_F(OutagePartsTest, UnattributedTimeNamesItsFaultAndNoCause) {
  fault("vault.block-audit vault-0", 2, 16);
  fault("kill vault-0", 12, 18);
  elect(14, 15);
  EXPECT_EQ(split("vault.register", 2, 15), "unattributed 10, detection 2, election 0.5, setup 0.5");
  EXPECT_EQ(parts_.front().evidence, "during \"vault.block-audit vault-0\"");
  EXPECT_EQ(advice_.cause, "");
}

TEST_F(OutagePartsTest, AFaultLastsUntilItsNodesHaveRecovered) {
  fault("replace postgres-1", 3, 20);
  history_.events.emplace_back(at(5), FaultUndo{fault_named("replace postgres-1")});
  split("rows", 7, 12);
  EXPECT_EQ(parts_.front().evidence, "during the recovery from \"replace postgres-1\"");
}

TEST_F(OutagePartsTest, ALostMajorityNamesEveryFaultAndCountsTheVoters) {
  plan({"stack.vault=4"});
  fault("kill vault-1", 2, 26);
  fault("kill vault-0", 8, 20);
  EXPECT_EQ(split("vault.register", 8, 20), "fault 12");
  EXPECT_THAT(advice_.cause,
              HasSubstr("with \"kill vault-1\" and \"kill vault-0\", two of four voters were up; three are needed"));
}

TEST_F(OutagePartsTest, APrimaryThatDemotedItselfWaitsForItsDcs) {
  fault("stall_disk dcs-0, dcs-1, dcs-2", 3, 25);
  demote(17.5, 18);
  promote(25.5, "postgres-0");
  EXPECT_EQ(split("rows", 17.5, 27), "dependency 8, election 0.5, setup 0.5, routing 0.5");
  EXPECT_EQ(remedy(), "stack.postgres.failsafe=true");
  split("rows", 17.5, 27);
  EXPECT_EQ(parts_.front().setting, "");
}

TEST_F(OutagePartsTest, AShutdownOutlastsTheLossOfTheDcs) {
  fault("pause postgres-1", 2, 29.5);
  fault("pause dcs-0, dcs-1, dcs-2", 3, 12);
  demote(6, 30);
  promote(31, "postgres-0");
  EXPECT_EQ(split("rows", 6, 32), "dependency 6, shutdown 18, restart 1, election 0.5, setup 0.5");
  EXPECT_THAT(advice_.cause, HasSubstr("500 ms after \"pause postgres-1\" was undone"));
  EXPECT_THAT(parts_, testing::Each(testing::Field(&OutagePart::setting, "")));
}

TEST_F(OutagePartsTest, AStandbyThatLagsTooFarLeavesTheWaitForThePrimary) {
  plan({"faults=[{at: 2s, do: partition, target: postgres.primary, to: postgres.replica, for: 20s}]"});
  fault("partition postgres-0", 2, 22);
  fault("kill postgres-0", 5, 37);
  line(13, "postgres-1", "INFO: My wal position exceeds maximum replication lag");
  line(40, "postgres-0", "LOG:  database system is ready to accept read-only connections");
  promote(40, "postgres-0");
  EXPECT_EQ(split("rows", 5, 41), "fault 32, restart 3, election 0.5, setup 0.5");
  EXPECT_THAT(remedy(), HasSubstr("patroni_config.maximum_lag_on_failover="));
}

TEST_F(OutagePartsTest, APoolerBacksOffAfterASwitchover) {
  plan({"stack.pooler.server_login_retry=15s"});
  line(4, "postgres-0", "LOG:  received fast shutdown request");
  line(4.5, "postgres-0", "LOG:  database system is shut down");
  line(5, "postgres-0", "INFO: Leader key released");
  promote(5.5, "postgres-1");
  line(18.9, "pooler-0", "WARNING pooler error: server login has been failing, try again later");
  EXPECT_EQ(split("pooler.append", 4, 19), "shutdown 1, election 1, setup 0.5, routing 0.5, client 12");
  EXPECT_EQ(remedy(), "stack.pooler.server_login_retry=7s");
}

TEST_F(OutagePartsTest, ASealedLeaderHandsOver) {
  fault("vault.seal vault-0", 4, 14);
  line(4, "vault-0", "pre-seal teardown starting");
  line(5, "vault-0", "pre-seal teardown complete");
  elect(5, 6, false);
  EXPECT_EQ(split("vault.register", 4, 6), "shutdown 1, election 0.5, setup 0.5");
  EXPECT_THAT(parts_, testing::Each(testing::Field(&OutagePart::setting, "")));
}

TEST_F(OutagePartsTest, AnOperatorsFailoverHasItsOwnSteps) {
  record_.engines = {{"postgres", "postgresql", "15.18", "cloudnative-pg/cloudnative-pg", {}}};
  fault("stop_node postgres-0", 4, 58);
  line(44, "pgoperator-0", "Current primary isn't healthy, initiating a failover");
  line(50, "postgres-1", kReady);
  role(50.5, "postgres.primary", "postgres-1");
  EXPECT_EQ(split("rows", 4, 50), "detection 40, election 6");
  EXPECT_EQ(parts_.front().setting, "");
  for (const char* text : {"This is the former primary instance", "This is an old primary node"}) {
    forget();
    line(4, "postgres-0", text);
    line(6, "postgres-0", "database system is shut down");
    line(9, "postgres-1", kReady);
    role(9.5, "postgres.primary", "postgres-1");
    EXPECT_EQ(split("rows", 4, 9), "shutdown 2, election 3");
  }
}

TEST_F(OutagePartsTest, ALostSynchronousStandbyIsReplacedInEachMode) {
  for (const char* text : {"Assigning synchronous standby status to", "Setting synchronous replication to 1 of 1",
                           "Assigning synchronous_standby_names to"}) {
    forget();
    role(0, "postgres.sync", "postgres-1");
    fault("pause postgres-1", 4, 30);
    line(12, "postgres-0", text);
    line(13, "postgres-0", "standby \"postgres-2\" is now a candidate for quorum synchronous standby");
    EXPECT_EQ(split("rows", 4, 13), "detection 8, election 1");
  }
}

TEST_F(OutagePartsTest, ASingleServerWithoutAManagerHoldsNoElection) {
  plan({"stack.postgres.nodes=1"});
  fault("kill postgres-0", 4, 7);
  role(4.5, "postgres.primary", "");
  line(15, "postgres-0", kReady);
  role(15.5, "postgres.primary", "postgres-0");
  EXPECT_EQ(split("rows", 3, 15), "unattributed 1, fault 3, restart 8");
}

TEST_F(OutagePartsTest, OnlyADependentServiceWithoutAnotherFaultIsBlamedForALongTail) {
  fault("kill postgres-0", 4, 50);
  promote(12, "postgres-1");
  EXPECT_THAT(split("identity.token", 4, 30), testing::EndsWith("routing 0.5, client 16.5"));
  EXPECT_THAT(split("rows", 4, 30), testing::EndsWith("routing 0.5, unattributed 16.5"));
  fault("delay identity-0", 10, 29);
  EXPECT_THAT(split("identity.token", 4, 30), testing::EndsWith("unattributed 15.5, unattributed 1"));
  EXPECT_EQ(split("vault.register", 4, 20), "unattributed 6, unattributed 10");
  EXPECT_EQ(parts_text(parts_), "");
}

TEST_F(OutagePartsTest, WithoutLogsAFailoverIsOnePartAndNamesNothing) {
  fault("kill postgres-0", 6, 50);
  role(14, "postgres.primary", "postgres-1");
  EXPECT_EQ(split("identity.token", 4, 20), "unattributed 2, failover 8, unattributed 6");
  EXPECT_EQ(parts_[1].setting, "");
}

TEST_F(OutagePartsTest, RoutingLastsUntilTheOldPrimaryIsDroppedForGood) {
  fault("kill postgres-0", 4, 50);
  line(5, "loadbalancer-0", "Server postgres/postgres-0 is DOWN");
  line(11, "loadbalancer-0", "Server postgres/postgres-0 is UP");
  promote(12, "postgres-1");
  line(15, "loadbalancer-0", "Server postgres/postgres-0 is DOWN");
  EXPECT_THAT(split("rows", 4, 15.5), testing::EndsWith("routing 2, client 0.5"));
}

TEST_F(OutagePartsTest, RoutingNamesTheChecksThatEndedIt) {
  plan({"stack.loadbalancer.check_every=2s", "stack.loadbalancer.rise=4", "stack.loadbalancer.fall=3"});
  fault("kill postgres-0", 4, 50);
  line(12, "postgres-1", "INFO: promoted self to leader by acquiring session lock");
  line(13, "postgres-1", kReady);
  role(13.25, "postgres.primary", "postgres-1");
  line(19, "loadbalancer-0", "Server postgres/postgres-1 is UP");
  EXPECT_THAT(split("rows", 4, 19), testing::EndsWith("routing 6"));
  EXPECT_EQ(parts_.back().setting, "stack.loadbalancer.check_every");
  line(19.5, "loadbalancer-1", "Server postgres/postgres-0 is DOWN");
  EXPECT_THAT(split("rows", 4, 19.5), testing::EndsWith("routing 6.5"));
  EXPECT_EQ(parts_.back().setting, "stack.loadbalancer.check_every") << "it has not found the new primary";
  line(20, "loadbalancer-0", "Server postgres/postgres-0 is DOWN");
  EXPECT_THAT(split("rows", 4, 20), testing::EndsWith("routing 7"));
  EXPECT_EQ(parts_.back().setting, "stack.loadbalancer.fall");
}

TEST_F(OutagePartsTest, TwoFailoversInOneOutage) {
  fault("kill postgres-0", 4, 50);
  promote(12, "postgres-1");
  fault("kill postgres-1", 13.75, 50);
  promote(21, "postgres-2");
  EXPECT_EQ(split("rows", 4, 22),
            "detection 8, election 0.5, setup 0.5, routing 0.5, detection 7.5, election 0.5, setup 0.5");
  EXPECT_THAT(parts_text(parts_), testing::StartsWith("detection 15.5 s, election 1"));
}

TEST_F(OutagePartsTest, ARestartInPlaceDoesNotDependOnTheTtl) {
  fault("crash postgres-0", 4, 4.1);
  line(5, "postgres-0", "INFO: starting primary after failure");
  line(7, "postgres-0", kReady);
  EXPECT_EQ(split("rows", 4, 7), "detection 1, restart 2");
  EXPECT_EQ(parts_.front().setting, "stack.postgres.loop_wait");
}

TEST_F(OutagePartsTest, ATimerIsNotNamedIfAnotherFaultHeldUpTheDetection) {
  plan({"stack.postgres.ttl=20s", "stack.postgres.loop_wait=5s",
        "faults=[{at: 3s, do: pause, target: postgres.primary, program: patroni, for: 6s}]"});
  fault("pause postgres-0", 3, 9);
  fault("crash postgres-0", 5, 5.1);
  line(9.25, "postgres-0", "INFO: starting primary after failure");
  line(11, "postgres-0", kReady);
  EXPECT_EQ(split("rows", 5, 11), "detection 4.25, restart 1.75");
  EXPECT_EQ(parts_.front().setting, "");
  EXPECT_THAT(advice_.cause, HasSubstr("after \"pause postgres-0\" was undone"));

  forget();
  fault("kill postgres-0", 4, 30);
  fault("pause dcs-0, dcs-1, dcs-2", 7, 13);
  promote(13.5, "postgres-1");
  split("rows", 4, 14.5);
  EXPECT_THAT(parts_, testing::Each(testing::Field(&OutagePart::setting, "")));
}

TEST_F(OutagePartsTest, TimeWithoutAQuorumIsNoElection) {
  fault("pause vault-0, vault-1", 4, 20);
  line(5, "vault-2", "heartbeat timeout reached, starting election");
  line(5, "vault-2", "entering candidate state");
  elect(21, 22, false);
  EXPECT_EQ(split("vault.register", 4, 22), "fault 16, unattributed 1, election 0.5, setup 0.5");
  EXPECT_EQ(split("identity.token", 4, 20), "unattributed 16");
}

TEST_F(OutagePartsTest, VaultRoutesUntilItsStandbysKnowTheLeader) {
  fault("kill vault-0", 4, 20);
  elect(6, 7);
  line(7.5, "vault-1", "post-unseal setup complete");
  Operation& refused = history_.operations.emplace_back();
  refused.start = at(8);
  refused.workload = history_.intern("vault.register");
  refused.error = history_.intern("no active node");
  EXPECT_EQ(split("vault.register", 4, 8.5), "detection 2, election 0.5, setup 0.5, routing 1, client 0.5");
  fault("skew_clock vault-2", 1, 30);
  EXPECT_EQ(split("vault.register", 4, 8.5), "failover 3.25, routing 0.75, client 0.5");
}

TEST_F(OutagePartsTest, AFaultThatWasNotInjectedSplitsNothing) {
  fault("stall_disk vault-0", 4, 11);
  fault("kill vault.leader", 9, 9.002);
  history_.events.emplace_back(at(9.001), FaultNotProved{fault_named("kill vault.leader"), "no node is vault.leader"});
  EXPECT_EQ(split("vault.register", 4, 11), "unattributed 7");
}

TEST_F(OutagePartsTest, AFaultExplainsOnlyAnOutageThatSpansIt) {
  fault("pause identity-0", 4, 8);
  EXPECT_EQ(split("identity.token", 4, 9), "fault 4, unattributed 1");
  EXPECT_EQ(split("rows", 4, 8), "unattributed 4");
  fault("pause postgres-0", 20, 25);
  EXPECT_EQ(split("rows", 20, 25), "fault 5");
  EXPECT_EQ(split("rows", 20, 22), "unattributed 2");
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
    forget();
    Random random(seed);
    for (int round = 0; round < 40; ++round) {
      const std::string node = fmt::format("postgres-{}", random.below(3));
      const double s = 45 * random.unit();
      if (random.chance(0.3)) fault("kill " + node, s, s + 10 * random.unit());
      if (random.chance(0.3)) promote(50 * random.unit(), node);
      if (random.chance(0.1)) demote(s, s + 10 * random.unit());
      if (random.chance(0.1)) line(s, node, "starting as a secondary");
      split(random.chance(0.5) ? "rows" : "identity.token", s, s + 0.01 + 14 * random.unit());
    }
  }
}

}  // namespace
}  // namespace chamber
