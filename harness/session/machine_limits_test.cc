#include "harness/session/machine_limits.h"

#include <gmock/gmock.h>

#include <nlohmann/json.hpp>

#include "scenarios/words/cell_stack.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

ChaosPlan half_an_hour_of_chaos() {
  return make_chaos_plan({.length = std::chrono::minutes(30), .seed = 7, .scenarios = {"scenarios"}},
                         language::standard_vocabulary())
      .value();
}

std::string limits_of_arm64(const Requirement& needed) {
  return needed.capability == Capability::kClockSkew ? "not x86-64" : "";
}

std::string limits_without_fuse(const Requirement& needed) {
  return needed.capability == Capability::kPowerLoss || needed.capability == Capability::kDiskFaults ? "no FUSE" : "";
}

TEST(MachineLimits, NameTheFaultOrTheSettingThatCannotRun) {
  language::Plan plan = half_an_hour_of_chaos().plan;
  EXPECT_EQ(*why_machine_cannot_run(plan, limits_of_arm64), "the fault skew_clock: not x86-64");
  plan.faults.clear();
  EXPECT_EQ(*why_machine_cannot_run(plan, limits_of_arm64), "");
  EXPECT_EQ(*why_machine_cannot_run(plan, limits_without_fuse),
            "no FUSE; or use --set stack.vault.can_lose_power=false");
}

TEST(MachineLimits, ChaosKeepsEveryOtherFaultOfTheSeed) {
  ChaosPlan chaos = half_an_hour_of_chaos();
  ChaosSchedule expected = chaos.schedule;
  ASSERT_GT(std::erase_if(expected.faults, [](const DrawnFault& fault) { return fault.kind == "skew_clock"; }), 0U);
  EXPECT_THAT(*omit_impossible_faults(chaos, limits_of_arm64),
              testing::ElementsAre(testing::Pair("skew_clock", "not x86-64")));
  EXPECT_EQ(describe(chaos.schedule), describe(expected));
  EXPECT_EQ(chaos.plan.faults.size(), expected.faults.size());
  EXPECT_EQ(*why_machine_cannot_run(chaos.plan, limits_of_arm64), "");
}

TEST(MachineLimits, ChaosWithoutFuseReplaysWithoutDisks) {
  ChaosPlan chaos = half_an_hour_of_chaos();
  ASSERT_TRUE(omit_impossible_faults(chaos, limits_without_fuse)->contains("lose_power"));
  const auto replayed = language::plan_from_json(language::to_json(chaos.plan).dump(), "plan.json");
  ASSERT_TRUE(replayed) << replayed.error().message();
  EXPECT_THAT(language::cell_stack(*replayed)->loses_power, testing::IsEmpty());
  EXPECT_EQ(replayed->faults.size(), chaos.schedule.faults.size());
}

TEST(MachineLimits, ChaosWithNoFaultLeftIsNotRun) {
  ChaosPlan chaos = half_an_hour_of_chaos();
  std::erase_if(chaos.plan.faults, [](const language::FaultEntry& fault) { return *fault.kind != "lose_power"; });
  const auto omitted = omit_impossible_faults(chaos, limits_without_fuse);
  ASSERT_FALSE(omitted);
  EXPECT_THAT(omitted.error().message(), testing::StartsWith("not run: "));
}

}  // namespace
}  // namespace chamber
