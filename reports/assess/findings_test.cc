#include "reports/assess/findings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/assess/assess_report.h"

namespace chamber {
namespace {

using Found = AssessFinding::Kind;

FailureOutcome outcome_with(const std::string& failure, Found kind, double size, const std::string& setting = "") {
  return {.failure = failure,
          .about = failure,
          .down_s = size,
          .lost = 0,
          .findings = {{kind, failure, "text", size, setting}}};
}

TEST(Assessments, RankByKindThenBySizeAndNameASettingOnce) {
  const std::vector<FailureOutcome> all{
      outcome_with("a", Found::kOutage, 30, "ttl"), outcome_with("b", Found::kOutage, 60, "ttl"),
      outcome_with("c", Found::kStall, 1), outcome_with("d", Found::kData, 2), outcome_with("e", Found::kOutage, 5)};
  std::string order;
  for (const AssessFinding& one : ranked_findings(all)) order += one.failure;
  EXPECT_EQ(order, "dcbe");
}

TEST(Assessments, FailOnlyForDataAndForAServiceThatStaysDown) {
  std::vector<FailureOutcome> all{outcome_with("a", Found::kStall, 1), outcome_with("b", Found::kData, 2)};
  EXPECT_EQ(assessment_exit_code(all), 1);
  all[1].findings[0].is_accepted = true;
  EXPECT_EQ(assessment_exit_code(all), 0);
  all[0].no_verdict = "inconclusive";
  EXPECT_EQ(assessment_exit_code(all), 4);
  all.push_back(outcome_with("c", Found::kStayedDown, 90));
  EXPECT_EQ(assessment_exit_code(all), 1);
  EXPECT_EQ(assessment_exit_code({}), 4);
}

TEST(Assessments, RecommendOnlyWhatWasBetterInEveryRun) {
  const auto runs = [](std::initializer_list<double> outages) {
    std::vector<FailureOutcome> all;
    for (const double one : outages) all.push_back(outcome_with("a", Found::kOutage, one));
    return all;
  };
  FixTrial trial{{"outage", {"a"}, {"stack.postgres.ttl=20s"}, "patroni", "ttl: 20"},
                 {Found::kOutage, "a", ""},
                 runs({30, 24, 33}),
                 runs({18, 20, 22})};
  EXPECT_TRUE(trial.is_recommended());
  const Assessment shown{.outcomes = runs({30}),
                         .tested = {},
                         .trials = {{trial}},
                         .places = {{"stack.postgres.ttl", "p.yml:9:5"}},
                         .files = {{"patroni", "p.yml"}}};
  EXPECT_THAT(to_terminal(assessment_document(shown, true)), testing::HasSubstr("In p.yml:9:5, write ttl: 20"));
  FixTrial harmful = trial;
  harmful.stalls = {outcome_with("stall", Found::kData, 1)};
  EXPECT_FALSE(harmful.is_recommended());
  for (const auto& spoil : std::vector<std::function<void(FailureOutcome&)>>{
           [](FailureOutcome& run) { run.down_s = 25; }, [](FailureOutcome& run) { run.no_verdict = "error"; },
           [](FailureOutcome& run) { run.is_lower_bound = true; },
           [](FailureOutcome& run) {
             run.findings.push_back({Found::kData, "a", ""});
           }}) {
    FixTrial spoiled = trial;
    spoil(spoiled.after[1]);
    EXPECT_FALSE(spoiled.is_recommended());
  }
}

}  // namespace
}  // namespace chamber
