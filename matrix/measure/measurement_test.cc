#include "matrix/measure/measurement.h"

#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/base/random.h"
#include "matrix/measure/variant.h"
#include "matrix/plan/scenario_digest.h"
#include "matrix/run/outcome.h"
#include "matrix/run/scheduler.h"
#include "matrix/run/violations.h"
#include "scenarios/language/times/shift.h"
#include "scenarios/words/invariants.h"
#include "scenarios/words/words.h"

namespace chamber::matrix {
namespace {

class Measuring : public testing::Test {
 protected:
  [[nodiscard]] Result<Plan> planned(std::vector<std::string> vary, std::vector<std::string> set = {}) const {
    return plan_measurement({"postgres-primary-killed", std::move(vary), std::move(set)}, catalogue_, words_);
  }
  // As its run saves it.
  [[nodiscard]] language::Plan scenario_of(const Case& one) const {
    auto request = catalogue_.request(one.arguments.front()).value();
    for (std::size_t i = 2; i < one.arguments.size(); i += 2) request.overrides.push_back(one.arguments[i]);
    return language::plan_from_json(to_json(language::make_plan(request, words_).value()).dump(), "plan.json").value();
  }

  const language::Catalogue catalogue_ = language::Catalogue::open("scenarios").value();
  const language::Vocabulary& words_ = language::standard_vocabulary();
};

TEST_F(Measuring, RepeatsShiftTheFaultsAndTheEndEvenlyOverTheLoop) {
  const Plan plan = planned({}, {"stack.postgres.ttl=12s", "stack.postgres.loop_wait=6s"}).value();
  ASSERT_EQ(plan.cases.size(), 10U);
  const language::Plan first = scenario_of(plan.cases[0]);
  for (const Case& one : plan.cases) {
    const language::Plan later = scenario_of(one);
    const Duration shift = std::chrono::milliseconds(600 * (one.round - 1));
    EXPECT_EQ(*later.faults[0].at, *first.faults[0].at + shift);
    EXPECT_EQ(later.faults[0].end(), first.faults[0].end() + shift);
    EXPECT_EQ(*later.duration, *first.duration + shift);
    EXPECT_EQ(*language::shifted(later).duration, *later.duration) << "it is applied once";
  }
  EXPECT_FALSE(ScenarioDigests(catalogue_, words_).changed(plan.cases.back()));
}

TEST_F(Measuring, VariantsTakeTurnsInEveryShard) {
  const Plan plan = plan_from_json(to_json(planned({"stack.postgres.ttl=20s,30s"}).value()).dump(), "p").value();
  EXPECT_EQ(plan.cases[0].variant, "stack.postgres.ttl=20s");
  EXPECT_EQ(plan.cases[3].id, "postgres-primary-killed.local.ttl-30s.2");
  Scheduler scheduler({}, 1);
  for (const std::size_t i : shard_cases(plan, 2, 5))
    scheduler.add({{i}, 0, plan.cases[i].estimate, plan.cases[i].round});
  std::vector<std::size_t> order;
  for (const Job& job : scheduler.waiting()) order.push_back(job.cases[0]);
  EXPECT_THAT(order, testing::ElementsAre(3, 2, 13, 12));
}

TEST_F(Measuring, RefusesABadValueBeforeItStarts) {
  for (const char* const bad : {"stack.postgres.ttl=20s,30", "stack.postgres.ttl=20s,4s", "stack.postgres.tll=20s,30s",
                                "duration", "duration=30s,", "duration=30s,30s", "stack.vault.shares=3,5",
                                "stack.postgres.size=1GiB,-1", "stack.postgres.dump=/nonexistent"}) {
    const Result<Plan> plan = planned({bad});
    ASSERT_FALSE(plan) << bad;
    EXPECT_EQ(plan.error().kind(), ErrorKind::kInput) << bad;
  }
}

TEST_F(Measuring, AVariedDependencyKeepsItsNodes) {
  EXPECT_EQ(scenario_of(planned({"stack.loadbalancer.check_every=1s,5s"}).value().cases[0]).stack.nodes("loadbalancer"),
            2);
}

TEST_F(Measuring, DataIsEstimatedAndVerified) {
  const Plan plan = planned({"stack.postgres.size=0B,1GiB"}).value();
  EXPECT_GT(plan.cases[1].estimate.memory_mib, plan.cases[0].estimate.memory_mib + 3072);
  EXPECT_EQ(invariants_of(scenario_of(plan.cases[1])).back().check.kind, "filled_data");
  EXPECT_EQ(invariants_of(scenario_of(plan.cases[1])).size(), invariants_of(scenario_of(plan.cases[0])).size() + 1);
}

TEST(Variants, JoinedValuesSplitIntoThemselves) {
  const std::array forms{"s", "[a, {b: c}]", "'a,]'", "\"it's, so\"", "/s"};
  Random random(3);
  for (int round = 0; round < 500; ++round) {
    std::vector<std::string> values;
    for (std::uint64_t i = 1 + random.below(5); i > 0; --i)
      values.push_back(std::to_string(i) + forms.at(random.below(forms.size())));
    EXPECT_EQ(split_values(fmt::to_string(fmt::join(values, random.chance(0.5) ? "," : ", "))).value(), values);
  }
  EXPECT_EQ(
      setup_of_command(R"(chamber run x --set shift=5% --set 'b[0]=it'\''s --set' --set a=1 --on kind)").variant(),
      "a=1, b[0]=it's --set");
}

RunResult failed_run(std::initializer_list<std::pair<const char*, Judgement>> judged) {
  std::vector<CheckResult> checks;
  for (const auto& [name, judgement] : judged) {
    checks.emplace_back().check = name;
    checks.back().judgement = judgement;
    checks.back().operations = 9;
  }
  checks.front().budget = Budget{checks.front().check, 8, 9, "s", "scenario"};
  return {.judgement = Judgement::kFail, .verdict = Verdict::of(std::move(checks))};
}

TEST(RunDowntime, IsTheLongestOutageAndTheLargestLossOfEachWorkload) {
  RunResult result = failed_run({{"outage w", Judgement::kFail},
                                 {"set_full w", Judgement::kPass},
                                 {"no_lost_acks w", Judgement::kPass},
                                 {"no_lost_acks w2", Judgement::kInconclusive}});
  result.verdict.results[1].violations = {{ViolationClass::kLost, 5}};
  result.verdict.results[2].violations = {{ViolationClass::kLost, 7}};
  result.observed.workloads.emplace_back().name = "w";
  result.observed.workloads.back().outages = {{0, 9, true, "", {{OutagePhase::kDetection, 0, 8}}},
                                              {20, 21, false, "", {}}};
  result.observed.workloads.emplace_back().name = "w2";
  const Facts facts = attempt_of(result).facts;
  EXPECT_THAT(facts.downtimes.at(0), testing::FieldsAre("w", 9, false, 8.0, false, testing::SizeIs(1), 7U,
                                                        LossState::kLost, "", testing::_, std::nullopt));
  EXPECT_FALSE(facts.downtimes.at(1).lost_writes);
  EXPECT_TRUE(facts.missed_only_limits);
}

TEST_F(Measuring, EveryVariedValueIsInTheId) {
  const Plan plan = planned({"about=pinned,healthy"}).value();
  EXPECT_NE(plan.cases[0].id, plan.cases[1].id);
}

TEST(RunDowntime, AMissedLimitFailsAMeasurement) {
  Attempt measured = attempt_of(failed_run({{"outage w", Judgement::kFail}, {"no_lost_acks w", Judgement::kPass}}));
  judge_as_measurement(measured);
  MatrixResult all;
  all.is_measurement = true;
  all.cases.push_back(result_of(Case(), {measured}));
  EXPECT_EQ(all.verdict(), "fail");
}

}  // namespace
}  // namespace chamber::matrix
