// Events from a scenario's text to its plan, and through all that changes a plan.
#include <gmock/gmock.h>

#include "harness/base/random.h"
#include "scenarios/language/events/trigger.h"
#include "scenarios/language/where.h"
#include "scenarios/runner/chaos_plan.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

using std::chrono_literals::operator""s;
using std::chrono_literals::operator""ms;
using testing::HasSubstr;

// The fault "first" lasts from 2 s to 6 s, and `fault` is in line 8.
Result<Plan> plan_with_event(const std::string& fault, std::vector<std::string> overrides = {}) {
  static const Reader reader(standard_vocabulary());
  const std::string text =
      "name: x\nabout: A test.\nstack: {vault: 3, postgres: 1}\nload: [{workload: vault.register, rate: 10/s}]\n"
      "duration: 30s\nfaults:\n- {at: 2s, as: first, do: kill, target: vault.leader, for: 4s}\n- {" +
      fault + "}\nchecks: [{roles_changed: vault.leader}]\n";
  return make_plan({.file = "x.yaml", .text = text, .overrides = std::move(overrides)}, reader);
}

std::string pause_when(const std::string& event, const std::string& target = "vault.event_node") {
  return fmt::format("at: 2s, when: {}, within: 10s, after: 400ms, do: pause, target: {}, for: 3s", event, target);
}

TEST(EventPlan, EveryFormSurvivesInASavedPlan) {
  for (const std::string event : {"vault.elected", "{event: vault.unsealed, on: vault.hit_by.first}",
                                  R"({log: "a \"b\", {c}", on: [vault-0, postgres.all]})", "{role: vault.leader}",
                                  "{start_of: first}", "{end_of: first}", "{recovery_from: first}"}) {
    const auto plan = plan_with_event(pause_when(event) + ", until: {event: vault.active, after: 1s}");
    ASSERT_TRUE(plan) << plan.error().message();
    const auto saved = plan_from_json(to_json(*plan).dump(), "plan.json");
    ASSERT_TRUE(saved) << saved.error().message();
    EXPECT_EQ(to_json(*saved), to_json(*plan));
    EXPECT_EQ(to_text(**saved->faults[1].when), event);
    EXPECT_EQ(to_text(**saved->faults[1].until), "{event: vault.active, after: 1s}");
    EXPECT_EQ(saved->faults[1].end(), 15400ms);
  }
}

TEST(EventPlan, AnyLogTextIsWrittenSoThatItReadsBack) {
  Random random(1);
  for (int i = 0; i < 50; ++i) {
    Trigger trigger{Trigger::Kind::kLog, "x", "vault.all"};
    for (auto left = random.below(30); left > 0; --left) trigger.subject += static_cast<char>(' ' + random.below(95));
    const auto plan = plan_with_event(pause_when(to_text(trigger)));
    ASSERT_TRUE(plan) << plan.error().message();
    EXPECT_EQ((*plan->faults[1].when)->subject, trigger.subject);
  }
}

TEST(EventPlan, MistakesHaveAPlaceAndARemedy) {
  const std::string restart = "do: restart, target: vault-0, ";
  const std::string pause = "do: pause, target: vault-0, at: 2s, for: 2s, ";
  const std::vector<std::pair<std::string, std::string>> mistakes = {
      {pause_when("vault.electd"), "did you mean \"vault.elected\""},
      {pause_when("objectstore.healing_started"), "isn't in the stack"},
      {pause_when("{event: vault.elected, on: postgres.all}"), "postgres does not log vault.elected"},
      {pause_when("{log: x, on: clients}"), "has no log"},
      {pause_when("{log: x, on: vault-5}"), "needs at least 6 nodes"},
      {pause_when("{log: x, on: vault.event_peers}"), "only after the event"},
      {pause_when(R"({log: "a\nb", on: vault.all})"), "one log line"},
      {pause_when("{role: postgres.primary}"), "needs at least 2 nodes"},
      {pause_when("{end_of: nobody}"), "add `as: nobody`"},
      {pause_when("{start_of: me}") + ", as: me", "not an earlier fault"},
      {pause_when("vault.elected", "postgres.event_node"), "comes from no node of postgres"},
      {pause_when("postgres.started", "postgres.event_peers"), "needs at least 2 nodes"},
      {pause_when("vault.elected", "postgres.hit_by.first"), "targets no node of postgres"},
      {"at: 1s, do: restart, target: vault.hit_by.first", "has no nodes before 2s"},
      {"at: 1s, do: restart, target: vault.event_node", "add `when`"},
      {restart + "at: 1s, when: vault.elected", "`within: 10s`"},
      {restart + "at: 1s, when: vault.elected, within: 30s", "lower `within`"},
      {restart + "at: 1s, after: 1s", "add `when`"},
      {restart + "at: 1s, until: vault.elected", "until"},
      {restart + "at: 1s, as: first", "a second fault named"},
      {restart + "at: 3s, when: {start_of: first}, within: 9s", "lower `at`"},
      {restart + "at: 3s, when: {end_of: first}, within: 2s", "raise `within`"},
      {pause + "until: {end_of: first}", "raise `for`"},
      {pause + "as: me, until: {end_of: me}", "cannot wait for itself"},
      {pause + "until: {event: vault.elected, after: 2s}", "leaves time"}};
  for (const auto& [fault, words] : mistakes) {
    const auto plan = plan_with_event(fault);
    ASSERT_FALSE(plan) << fault;
    EXPECT_EQ(plan.error().kind(), ErrorKind::kInput);
    EXPECT_THAT(plan.error().message(), testing::AllOf(testing::StartsWith("x.yaml:8:"), HasSubstr(words))) << fault;
  }
}

TEST(EventPlan, StretchingKeepsAfterAndShiftingMovesOnlyTheStart) {
  const Plan slow =
      plan_with_event(pause_when("vault.elected"), {"stack.vault.performance_multiplier=5", "stretch=true"}).value();
  ASSERT_GT(slow.stretch.value().factor, 2);
  EXPECT_NEAR(seconds(**slow.faults[1].within), 10 * slow.stretch->factor, 0.01);
  EXPECT_EQ(slow.faults[1].delay(), 400ms);
  const Plan later = plan_with_event(pause_when("vault.elected"), {"shift=50%"}).value();
  EXPECT_EQ(*later.faults[1].at, 2s + later.shifted_by.value());
  EXPECT_EQ(later.faults[1].end() - *later.faults[1].at, 13400ms);
}

TEST(EventPlan, ShrinkingKeepsTheFaultsThatOthersName) {
  const auto left = [](const std::string& fault) {
    return with_faults(plan_with_event(fault).value(), {1}).faults.size();
  };
  EXPECT_EQ(left(pause_when("vault.elected")), 1U);
  EXPECT_EQ(left(pause_when("{end_of: first}")), 2U);
  EXPECT_EQ(left(pause_when("{log: x, on: vault.hit_by.first}")), 2U);
  EXPECT_EQ(left("at: 9s, do: partition, target: vault.leader, to: vault.hit_by.first, for: 1s"), 2U);
}

TEST(EventPlan, KindHasOnlyRoleAndFaultEvents) {
  const auto why_not = [](const char* substrate, const char* event) {
    return why_not_on(*find_substrate(substrate), plan_with_event(pause_when(event)).value(), standard_vocabulary());
  };
  EXPECT_EQ(why_not(kLocal, "vault.elected"), "");
  EXPECT_THAT(why_not(kKind, "vault.elected"), HasSubstr("the event vault.elected: the logs of pods"));
  EXPECT_EQ(why_not(kKind, "{role: vault.leader}"), "");
  EXPECT_EQ(why_not(kKind, "{end_of: first}"), "");
}

TEST(EventPlan, TheComponentsDeclareConsistentEvents) {
  const Vocabulary& vocabulary = standard_vocabulary();
  EXPECT_EQ(vocabulary.events_problem, "");
  for (const EventSpec& event : vocabulary.events) {
    EXPECT_EQ(vocabulary.event(event.name), &event) << event.name;
    EXPECT_TRUE(event.ended_by.empty() || vocabulary.event(event.ended_by) != nullptr) << event.name;
  }
}

}  // namespace
}  // namespace chamber::language
