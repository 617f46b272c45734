#include "scenarios/language/times/stretch.h"

#include <gmock/gmock.h>
#include <unistd.h>

#include <fstream>

#include "scenarios/language/catalogue.h"
#include "scenarios/language/invariant.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

language::Plan on_platform(const language::Plan& plan, const std::vector<language::SlowerComponent>& slower) {
  return stretched(plan, slower, language::standard_vocabulary());
}

TEST(Stretch, TimesOfFaultsAndTheWholeAreLonger) {
  const language::PlanRequest request{.file = "x.yaml", .text = R"(
name: x
about: A leader is lost.
stretch: true
stack: {vault: 3}
load: [{workload: vault.register, rate: 50/s, timeout: 2s}]
faults:
  - {at: 4s, do: kill, target: vault.leader, for: 10s}
  - {at: 20s, do: vault.step-down}
duration: 25s
checks: [{linearizable: vault.register}]
)"};
  const auto plan = language::make_plan(request, language::standard_vocabulary());
  ASSERT_TRUE(plan) << plan.error().message();
  const language::Plan longer = on_platform(*plan, {{"vault", 26.0 / 6.0, "its time-outs are five times ours"}});
  EXPECT_EQ(longer.faults[0].at.value, std::chrono::milliseconds(17333));
  EXPECT_EQ(longer.faults[0].length->value, std::chrono::milliseconds(43333));
  EXPECT_FALSE(longer.faults[1].length);
  EXPECT_EQ(longer.duration.value, std::chrono::milliseconds(108333));
  EXPECT_THAT(longer.duration.source.text(), testing::HasSubstr("× 4.3: its time-outs"));
  EXPECT_EQ(longer.load[0].timeout.value, std::chrono::seconds(2));
}

TEST(Stretch, APlatformChangesNoLimitFromTheCommand) {
  const auto plan =
      language::make_plan({.file = "scenarios/failover/vault-quorum-lost-and-back.yaml",
                           .overrides = {"checks=[{outage: vault.register, at_most: 16s, total: raft.election_budget}, "
                                         "{latency: vault.register, p99: 1s}]",
                                         "fails_when.checks=[outage]"}},
                          language::standard_vocabulary());
  ASSERT_TRUE(plan) << plan.error().message();
  const language::Plan longer = on_platform(*plan, {{"vault", 4, "slower"}});
  EXPECT_EQ(longer.checks[0].parameters.get<language::Budget>("at_most")->fixed, std::chrono::seconds(16));
  EXPECT_EQ(*longer.duration, *plan->duration);
  EXPECT_EQ(scaled_limits_note(longer), "");
  EXPECT_EQ(longer.checks[0].parameters.get<language::Budget>("total")->name, "raft.election_budget");
  EXPECT_EQ(*longer.checks[1].parameters.get<Duration>("p99"), std::chrono::seconds(1));
}

TEST(Stretch, TheBuiltInLimitOfAnActionAllowsForTheSlowerFailover) {
  const auto age = [](std::vector<std::string> overrides) {
    const auto plan = language::make_plan(
        {.file = "scenarios/rotation/rotations-on-schedule.yaml", .overrides = std::move(overrides)},
        language::standard_vocabulary());
    return on_platform(plan.value(), {{"vault", 2, "slower"}}).faults[0].parameters.get<Duration>("at_most").value();
  };
  EXPECT_EQ(age({}), std::chrono::seconds(40));
  EXPECT_EQ(age({"faults[0].at_most=15s"}), std::chrono::seconds(15));
}

TEST(Stretch, FaultsLessThanASecondApartStayTogether) {
  const auto plan =
      language::make_plan({.file = "scenarios/failover/vault-leader-host-lost.yaml"}, language::standard_vocabulary());
  const language::Plan longer = on_platform(plan.value(), {{"vault", 4, "slower"}});
  EXPECT_EQ(*longer.faults[0].at, std::chrono::milliseconds(16000));
  EXPECT_EQ(*longer.faults[1].at, std::chrono::milliseconds(16200));
  language::Plan in_turn = plan.value();
  in_turn.faults[0].length->value = std::chrono::milliseconds(100);
  EXPECT_EQ(*on_platform(in_turn, {{"vault", 4, "slower"}}).faults[1].at, std::chrono::milliseconds(16800));
}

constexpr const char* kPatroni4 = "stack.postgres.patroni=4.1.5";

Result<language::Plan> failover_plan(const std::string& name, std::vector<std::string> overrides) {
  return language::make_plan({.file = "scenarios/failover/" + name + ".yaml", .overrides = std::move(overrides)},
                             language::standard_vocabulary());
}

// One fault of 10 s.
language::Plan plan_with_stack(const std::string& stack, std::vector<std::string> overrides,
                               const std::string& target = "postgres.primary") {
  const std::string text =
      "{name: x, about: A node is lost., stretch: true, stack: {" + stack +
      "}, load: [{workload: postgres.append, rate: 5/s}], faults: [{at: 2s, do: kill, target: " + target +
      ", for: 10s}], duration: 20s, checks: [{no_lost_acks: postgres.append}]}";
  return language::make_plan({.file = "x.yaml", .text = text, .overrides = std::move(overrides)},
                             language::standard_vocabulary())
      .value();
}

double fault_seconds(const language::Plan& plan) {
  return seconds(**plan.faults.at(0).length);
}

TEST(Stretch, Patroni4RaisesTheDefaultTtlAndSaysWhy) {
  const language::Plan plan = failover_plan("postgres-switchover", {kPatroni4}).value();
  const auto* const ttl = plan.stack.find("postgres")->settings.find("ttl");
  EXPECT_EQ(to_text(ttl->value), "20s");
  EXPECT_EQ(ttl->source.text(), "Patroni 4.1.5 takes no ttl below 20 s");
  EXPECT_EQ(stretch_note(language::plan_from_json(to_json(plan).dump(), "plan.json").value()),
            "chamber made the faults and the time around them 2.5 times as long, because Patroni's ttl is 20 s and its "
            "loop_wait 1 s.");
}

TEST(Stretch, ATtlThatPatroni4WouldRaiseIsRefused) {
  for (const char* const ttl :
       {"stack.postgres.ttl=8s", "stack.postgres.ttl=19s", "stack.postgres.patroni_config.ttl=8"}) {
    EXPECT_TRUE(failover_plan("postgres-switchover", {ttl})) << ttl;
    const auto refused = failover_plan("postgres-switchover", {kPatroni4, ttl});
    ASSERT_FALSE(refused) << ttl;
    EXPECT_EQ(refused.error().kind(), ErrorKind::kInput);
    EXPECT_THAT(refused.error().message(), testing::HasSubstr("takes no ttl below 20 s"));
  }
}

TEST(Stretch, FollowsTheTimeoutThatGrewMost) {
  EXPECT_EQ(fault_seconds(plan_with_stack("postgres: {nodes: 3, patroni: 4.1.5}", {})), 25);
  EXPECT_EQ(fault_seconds(plan_with_stack("postgres: 3", {kPatroni4}, "dcs.majority")), 25);
  EXPECT_EQ(fault_seconds(plan_with_stack("postgres: 3", {"stack.postgres.patroni_config={ttl: 30, loop_wait: 10}"})),
            43.333);
  EXPECT_EQ(
      fault_seconds(plan_with_stack("postgres: 3, vault: 3", {"stack.vault.performance_multiplier=5"}, "vault.leader")),
      43.333);
  EXPECT_FALSE(plan_with_stack("postgres: 3", {"stack.postgres.ttl=7s"}).stretch);
  EXPECT_FALSE(plan_with_stack("postgres: 3, vault: 3", {kPatroni4}, "vault.leader").stretch);
}

TEST(Stretch, TheUsersTimesStayAsWritten) {
  const language::Plan plan = plan_with_stack("postgres: 3", {kPatroni4, "stretch=false"});
  EXPECT_EQ(fault_seconds(plan), 10);
  EXPECT_EQ(fault_seconds(on_platform(plan, {{"postgres", 4, "a platform"}})), 10);
  EXPECT_EQ(seconds(*outlasting(plan, std::chrono::seconds(200)).duration), 20);
}

TEST(Stretch, AFileInheritsItUnlessItHasItsOwnFaults) {
  const auto catalogue = language::Catalogue::open().value();
  const auto stretches = [&](const std::string& more) {
    language::PlanRequest request = catalogue.request("failover/vault-leader-killed").value();
    request.file = std::filesystem::temp_directory_path() / fmt::format("01-mine-{}.yaml", getpid());
    std::ofstream(request.file) << "about: Mine.\nextends: failover/vault-leader-killed\n" << more;
    const language::Plan plan = language::make_plan(request, language::standard_vocabulary()).value();
    std::filesystem::remove(request.file);
    EXPECT_THAT(*plan.name, testing::StartsWith("01-mine"));
    return plan.stretches;
  };
  const std::string faults = "faults: [{at: 2s, do: kill, target: vault.leader, for: 2s}]\n";
  EXPECT_TRUE(stretches(""));
  EXPECT_FALSE(stretches(faults));
  EXPECT_TRUE(stretches(faults + "stretch: true\n"));
}

TEST(Stretch, TimesThatWereWrittenForATimeoutStay) {
  for (const char* const stack : {"postgres: {nodes: 3, ttl: 20s}", "postgres: {nodes: 3, patroni_config: {ttl: 30}}"})
    EXPECT_FALSE(plan_with_stack(stack, {kPatroni4}).stretch) << stack;
  for (const language::Plan& plan : {plan_with_stack("postgres: {nodes: 3, ttl: 20s}", {"stack.postgres.ttl=40s"}),
                                     plan_with_stack("postgres: 3", {kPatroni4, "faults[0].for=10s"})}) {
    EXPECT_EQ(fault_seconds(plan), 10);
    EXPECT_THAT(stretch_note(plan), testing::HasSubstr("are not stretched"));
  }
}

double limit_seconds(const language::Plan& plan, std::size_t check, const char* name) {
  return seconds(plan.checks.at(check).parameters.get<language::Budget>(name)->fixed);
}

TEST(Stretch, ATeamsOwnLimitIsNotLoosened) {
  for (const bool fails_over : {false, true}) {
    const std::string text = std::string(R"(
name: x
about: The RTO is 15 s.
stretch: true
stack: {postgres: {nodes: 3, patroni: 4.1.5}}
load: [{workload: postgres.append, rate: 5/s}]
faults: [{at: 2s, do: kill, target: postgres.primary, for: 10s}]
duration: 40s
checks:
  - {outage: postgres.append, at_most: 15s}
)") + (fails_over ? "  - {roles_changed: postgres.primary}\n" : "");
    const auto plan = language::make_plan({.file = "x.yaml", .text = text}, language::standard_vocabulary()).value();
    EXPECT_EQ(limit_seconds(plan, 0, "at_most"), 15);
    EXPECT_EQ(fault_seconds(plan), fails_over ? 25 : 10);
    EXPECT_THAT(stretch_note(plan), testing::HasSubstr("your own limits"));
    const language::Plan slower = on_platform(plan, {{"postgres", 4, "a platform"}});
    EXPECT_EQ(limit_seconds(slower, 0, "at_most"), 15);
    EXPECT_EQ(fault_seconds(slower), fails_over ? 40 : 10);
  }
}

// "CHECK PARAMETER SECONDS" for each limit that grew, after the plan was saved and read again.
std::vector<std::string> grown_limits(const language::Plan& plan) {
  const language::Plan saved = language::plan_from_json(to_json(plan).dump(), "plan.json").value();
  std::vector<std::string> limits;
  for (const language::ScaledLimit& limit : saved.stretch.value().limits)
    limits.push_back(fmt::format("{} {} {:g}", limit.check, limit.parameter, seconds(limit.used)));
  return limits;
}

TEST(Stretch, ALimitFromTheCommandStaysBesideABuiltInOneThatFollows) {
  const auto checks = failover_plan("vault-disk-full", {}).value().checks;
  const auto outage =
      static_cast<std::size_t>(std::ranges::find(checks, "outage", &language::CheckEntry::kind) - checks.begin());
  const auto plan =
      on_platform(failover_plan("vault-disk-full", {fmt::format("checks[{}].at_most=5s", outage)}).value(),
                  {{"vault", 2, "slower"}});
  EXPECT_EQ(limit_seconds(plan, outage, "at_most"), 5);
  EXPECT_EQ(limit_seconds(plan, outage, "total"), 30);
  EXPECT_THAT(scaled_limits_note(plan), testing::HasSubstr("outage vault.register total from 15 s to 30.0 s"));
}

TEST(Stretch, OnlyLimitsThatContainTheFailoverGrow) {
  const auto plan = failover_plan("rolling-restart", {kPatroni4}).value();
  EXPECT_THAT(grown_limits(plan),
              testing::ElementsAre("outage identity.token total 20", "outage postgres.append total 20"));
  EXPECT_THAT(grown_limits(on_platform(plan, {{"postgres", 3, "slower"}, {"vault", 5, "slowest"}})),
              testing::IsSupersetOf({"outage postgres.append total 24"}));
  EXPECT_THAT(grown_limits(failover_plan("store-leader-stands-still", {kPatroni4}).value()), testing::IsEmpty());
  EXPECT_THAT(grown_limits(on_platform(failover_plan("vault-leader-killed", {}).value(), {{"vault", 4, "slower"}})),
              testing::IsEmpty());
}

TEST(Stretch, OnlyLimitsThatContainTheFaultGrow) {
  EXPECT_THAT(grown_limits(failover_plan("postgres-primary-disk-full", {kPatroni4}).value()),
              testing::ElementsAre("outage postgres.append at_most 35", "outage postgres.append total 35"));
  const auto all_off =
      language::make_plan({.file = "scenarios/recovery/whole-platform-off-and-on.yaml", .overrides = {kPatroni4}},
                          language::standard_vocabulary());
  EXPECT_THAT(grown_limits(all_off.value()), testing::Contains("outage vault.register at_most 37.5"));
}

TEST(Stretch, APlatformStretchesNothingWithoutAFaultOnItsSlowComponent) {
  for (const language::Plan& plan :
       {plan_with_stack("postgres: 3", {"faults=[]"}), plan_with_stack("postgres: 3, vault: 3", {}, "vault.leader")})
    EXPECT_FALSE(on_platform(plan, {{"postgres", 6, "slower"}}).stretch);
}

TEST(Stretch, APlatformAndAStackDoNotMultiply) {
  const language::Plan plan = plan_with_stack("postgres: 3", {kPatroni4});
  EXPECT_EQ(fault_seconds(on_platform(plan, {{"postgres", 2, "a platform"}})), 25);
  EXPECT_EQ(fault_seconds(on_platform(plan, {{"postgres", 4, "a platform"}})), 40);
}

TEST(Stretch, TheLoadOutlastsALongOutage) {
  const language::Plan plan = plan_with_stack("postgres: 3", {});
  EXPECT_EQ(seconds(*outlasting(plan, std::chrono::seconds(5)).duration), 20);
  EXPECT_EQ(seconds(*outlasting(plan, std::chrono::seconds(200)).duration), 212);
}

// The faults that must last until Patroni's lock expires, because a check expects a new holder or a demotion.
std::vector<language::FaultEntry> faults_that_await_the_lock(const language::Plan& plan) {
  std::vector<language::FaultEntry> faults;
  for (const language::FaultEntry& fault : plan.faults) {
    if (!fault.length || !fault.target || fault.parameters.find("to") != nullptr) continue;
    const auto awaits = [&](const language::CheckEntry& check) {
      if (!check.subject->starts_with("postgres.")) return false;
      if (check.kind == "refused") return (*fault.target)->starts_with("dcs.");
      return check.kind == "roles_changed" && *check.subject == **fault.target &&
             check.parameters.find("within") == nullptr;
    };
    if (std::ranges::any_of(plan.checks, awaits)) faults.push_back(fault);
  }
  return faults;
}

void expect_faults_outlast_the_lock(const std::vector<std::string>& overrides) {
  const language::Reader reader(language::standard_vocabulary());
  const auto catalogue = language::Catalogue::open().value();
  int tested = 0;
  for (const language::CatalogueEntry& entry : catalogue.entries()) {
    const std::string name = entry.family + "/" + entry.name;
    language::PlanRequest request = catalogue.request(name).value();
    const language::Plan written = language::make_plan(request, reader).value();
    if (faults_that_await_the_lock(written).empty()) continue;
    if (language::text_of(written.stack.find("postgres")->settings, "manager") == "cloudnative-pg") continue;
    request.overrides = overrides;
    const language::Plan plan = language::make_plan(request, reader).value();
    const language::Parameters& settings = plan.stack.find("postgres")->settings;
    for (const language::FaultEntry& fault : faults_that_await_the_lock(plan)) {
      const int loops = *fault.kind == "drain" ? 0 : 2;  // an evicted Patroni releases the lock before it expires
      const Duration needed = *settings.get<Duration>("ttl") + loops * *settings.get<Duration>("loop_wait");
      EXPECT_GT(seconds(**fault.length), seconds(needed)) << name << ": " << fault.name();
    }
    ++tested;
  }
  EXPECT_GE(tested, 11);
}

TEST(Stretch, NoBuiltInFaultEndsBeforePatroni4FailsOver) {
  expect_faults_outlast_the_lock({kPatroni4});
  expect_faults_outlast_the_lock({kPatroni4, "stack.postgres.ttl=30s", "stack.postgres.loop_wait=10s"});
}

}  // namespace
}  // namespace chamber
