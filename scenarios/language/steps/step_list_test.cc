#include "scenarios/language/steps/step_list.h"

#include <gmock/gmock.h>

#include "scenarios/language/steps/commands.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

using std::chrono_literals::operator""s;

// The steps are on line 3, and the other keys on line 4.
Result<Plan> plan_with_steps(const std::string& steps, const std::string& more = "",
                             std::vector<std::string> overrides = {}) {
  return make_plan({.file = "ours/s.yaml",
                    .text = fmt::format("{{name: s, about: A test., stack: {{postgres: 3}},\n"
                                        "load: [{{workload: postgres.append, rate: 9/s}}],\nsteps: [{}],\n{}\n"
                                        "checks: [{{outage: postgres.append, at_most: postgres.failover_budget}}]}}",
                                        steps, more),
                    .overrides = std::move(overrides)},
                   standard_vocabulary());
}

constexpr const char* kThreeSteps =
    "{name: a, run: 'true', on: postgres.primary}, {wait: 2s}, {wait: 1s}, "
    "{name: b, do: kill, target: postgres.hit_by.a, for: 4s}, {name: c, run: 'true', target: postgres.all, "
    "rolls_back_to: a}";

TEST(StepList, BecomesTheFirstFaultsAndGivesTheDuration) {
  const Plan plan =
      plan_with_steps(kThreeSteps, "faults: [{when: {end_of: b}, do: pause, target: postgres-0, for: 3s}],").value();
  ASSERT_EQ(plan.faults.size(), 4U);
  EXPECT_EQ(plan.faults[0].step->then_wait, 3s);
  EXPECT_EQ(*plan.faults[1].at, 8s);
  EXPECT_EQ(*plan.faults[3].at, 12s);
  EXPECT_EQ(*plan.duration, 15s + kLoadAfterSteps);
  EXPECT_EQ(path_of_fault(plan.faults, 1), "steps[3]");
  EXPECT_EQ(path_of_fault(plan.faults, 3), "faults[0]");
  EXPECT_THAT(commands_text(plan), testing::HasSubstr("steps[0].run on postgres.primary: true"));
  EXPECT_EQ(to_json(plan_from_json(to_json(plan).dump(), "plan.json").value()), to_json(plan));
}

TEST(StepList, AWrittenDurationIsTheLeastOne) {
  EXPECT_EQ(*plan_with_steps(kThreeSteps, "duration: 2s,").value().duration, 12s + kLoadAfterSteps);
  EXPECT_EQ(*plan_with_steps(kThreeSteps, "duration: 90s,").value().duration, 90s);
}

TEST(StepList, SlowerServersStretchItsFaultsButNotItsWaits) {
  const Plan plan = plan_with_steps(kThreeSteps, "stretch: true,", {"stack.postgres.ttl=30s"}).value();
  EXPECT_EQ(*plan.faults[1].at, 8s);
  EXPECT_GT(plan.faults[1].longest(), 4s);
  EXPECT_EQ(*plan.duration, plan.faults[1].end() + kLoadAfterSteps);
}

TEST(StepList, MistakesSayWhatToWrite) {
  const auto expect_refused = [](const std::string& steps, const std::string& more, const std::string& text) {
    const Result<Plan> plan = plan_with_steps(steps, more);
    EXPECT_THAT(plan ? "accepted" : plan.error().message(), testing::HasSubstr(text)) << steps;
  };
  expect_refused("{run: x, at: 2s}", "", "s.yaml:3:18: a step starts when the one before it has ended");
  expect_refused("{run: x, as: a}", "", "a step has a `name`");
  expect_refused("{command: x}", "", "its command under `run`");
  expect_refused("{run: x, do: kill}", "", "exactly one of the keys");
  expect_refused("x", "", "a step, such as {run: COMMAND}");
  expect_refused("{wait: 1s}", "", "these steps only wait");
  expect_refused("{run: x, name: a}, {run: y, name: a}", "", "a second fault named \"a\"");
  expect_refused("{run: x, on: postgres.hit_by.b}, {name: b, run: y, on: postgres-0}", "", "not an earlier fault");
  expect_refused("{run: x}", "hosts: {db1: postgres-3},", "the stack has no node \"postgres-3\"");
  expect_refused("{run: x}", "faults: [{do: restart, target: postgres-0}],", "needs the key \"at\"");
  expect_refused("{run: x, name: a}", "faults: [{at: 1s, when: {end_of: a}, do: restart, target: postgres-0}],",
                 "remove `at`");
  expect_refused("", "", "needs the key \"duration\"");
}

TEST(StepList, TheRestOfARunbookHasNoLoadAndNoClaimAboutEarlierSteps) {
  const Plan whole = plan_with_steps(kThreeSteps, "faults: [{at: 1s, do: restart, target: postgres-0}],").value();
  const Plan rest = from_step(whole, "b").value();
  ASSERT_EQ(rest.faults.size(), 2U);
  EXPECT_EQ(*rest.faults[0].at, 0s);
  EXPECT_EQ(rest.faults[1].parameters.find("rolls_back_to"), nullptr);
  EXPECT_TRUE(rest.load.empty());
  EXPECT_EQ(rest.resumes_at, "b");
  EXPECT_THAT(from_step(whole, "other").error().message(), testing::HasSubstr("a, b, c"));
}

}  // namespace
}  // namespace chamber::language
