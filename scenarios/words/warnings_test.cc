#include "scenarios/words/warnings.h"

#include <gmock/gmock.h>

#include "scenarios/language/catalogue.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

// All that `chamber describe` says about a scenario with these keys in place of postgres-primary-killed's.
std::string said_of(const std::string& keys, const std::vector<std::string>& overrides = {}) {
  PlanRequest request{.file = "own.yaml",
                      .text = "name: own\nabout: A test.\nextends: postgres-primary-killed\n" + keys,
                      .scenarios = {"scenarios"}};
  request.overrides = overrides;
  const Reader reader(standard_vocabulary());
  const Result<Plan> plan = make_plan(request, reader);
  if (!plan) return "error: " + plan.error().message();
  if (const Result<void> supported = require_supported_versions(*plan); !supported) return supported.error().message();
  const std::vector<std::string> warnings = scenario_warnings(request, reader, *plan).value();
  return warnings.empty() ? why_nowhere(*plan) : warnings.front();
}

std::string fault_on(const std::string& event) {
  return "faults: [{at: 2s, when: " + event + ", within: 5s, do: kill, target: postgres.primary, for: 17s}]\n";
}

TEST(ScenarioWarnings, NameWhatCannotWork) {
  for (const auto& [keys, text] : std::map<std::string, std::string>{
           {"stack: {postgres: {nodes: 3, ttl: 30s}}", "lasts 17s, so it may end before the failover"},
           {"stack: {postgres: {nodes: 3, version: current}}", "own.yaml:4:39: `current` changes nothing"},
           {"stack: {postgres: {nodes: 3, version: 4.1.6}}", "write `patroni: 4.1.6`"},
           {"stack: {versions: current, postgres: {nodes: 3, version: 4.1.6}}", "write `patroni: 4.1.6`"},
           {"stack: {postgres: {nodes: 3, version: 14}}", "and not 14; write a version in that range"},
           {"stack: {postgres: {nodes: 3, version: 1.27}}", "write a version in that range"},
           {"stack: {postgres: {nodes: 3, manager: cloudnative-pg, version: 14}}", "write a version in that range"},
           {"stack: {postgres: {nodes: 3, patroni: 9.9.9}}", "and not 9.9.9"},
           {"stack: {postgres: {nodes: 3, rewind: false}}\n" + fault_on("postgres.rewind_started"), "cannot come"},
           {"stack: {postgres: 3, vault: 3}\n" + fault_on("vault.joined"), "stack.vault.seal=shamir"},
           {fault_on("{log: 'entering .* state', on: postgres.all}"), "not a regular expression"}}) {
    EXPECT_THAT(said_of(keys), testing::HasSubstr(text)) << keys;
  }
}

TEST(ScenarioWarnings, NameAFaultThatAnOverrideMadeTooShort) {
  const std::string keys =
      "stack: {postgres: {nodes: 3, ttl: 45s}}\nduration: 100s\n"
      "faults: [{at: 2s, do: kill, target: postgres.primary, for: 70s}]\n";
  EXPECT_EQ(said_of(keys, {"stack.postgres.ttl=50s"}), "");
  EXPECT_THAT(said_of(keys, {"stack.postgres.ttl=90s"}), testing::HasSubstr("write a `for` of at least"));
}

TEST(ScenarioWarnings, LeaveAloneWhatWorks) {
  for (const std::string& keys : std::vector<std::string>{
           "stack: {postgres: {nodes: 3, version: 15, patroni: 4, size: 1Gi}}", fault_on("postgres.rewind_started"),
           "stack: {postgres: {nodes: 3, patroni_config: {failsafe_mode: true}}}\n" + fault_on("postgres.failsafe")})
    EXPECT_EQ(said_of(keys), "") << keys;
  const Catalogue catalogue = Catalogue::open("scenarios").value();
  const Reader reader(standard_vocabulary());
  for (const CatalogueEntry& entry : catalogue.entries()) {
    const PlanRequest request = catalogue.request(entry.family + "/" + entry.name).value();
    const Plan plan = make_plan(request, reader).value();
    EXPECT_THAT(scenario_warnings(request, reader, plan).value(), testing::IsEmpty()) << entry.name;
  }
}

TEST(ScenarioWarnings, AdviceDoesNotLeadFromOneSubstrateToTheOtherAndBack) {
  const std::string said =
      said_of("stack: {postgres: {nodes: 3, manager: cloudnative-pg}}\n" + fault_on("postgres.promoted"));
  EXPECT_THAT(said, testing::AllOf(testing::HasSubstr("On local"), testing::HasSubstr("On kind"),
                                   testing::Not(testing::HasSubstr("--on"))));
}

TEST(ScenarioMistakes, NameTheFix) {
  for (const auto& [keys, text] : std::map<std::string, std::string>{
           {"versions: current", "it belongs at stack.versions"},
           {"ttl: 20s", "it belongs at stack.postgres.ttl"},
           {"stack: {postgres: {synchronous_mode: true}}", "it belongs at patroni_config.synchronous_mode"},
           {"stack: {postgres: {maximum_lag_on_failover: 0}}", "it belongs at patroni_config.maximum_lag_on_failover"},
           {"stack: {postgres: {synchronous_comit: local}}", "did you mean \"synchronous_commit\"?"},
           {"checks: [{no_lost_writes: postgres.append}]", "did you mean \"no_lost_acks\""},
           {"settle:", "the key \"settle\" has no value"},
           {"faults: [{at: 1s, do: stop_node, target: zone-a, for: 1s}]", "`scope: zone`"},
           {"faults: [{at: 1s, do: kill, target: primary, for: 1s}]", "did you mean \"postgres.primary\"?"},
           {"faults: [{at: 1s, do: kill, target: postgres-0, until: 10s}]", "10s is a time, not an event"}}) {
    EXPECT_THAT(said_of(keys), testing::HasSubstr(text)) << keys;
  }
}

}  // namespace
}  // namespace chamber::language
