#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/gate/gate.h"
#include "reports/matrix/test_matrices.h"

namespace chamber {
namespace {

GateResult gate_on_downtimes(const std::vector<double>& downtimes, const std::string& earlier_overrides = "") {
  matrix::MatrixResult result = test_matrix(0);
  add_repeats(result, "one", downtimes);
  result.cases[0].attempts[0].facts.notes = {"The limit was scaled."};
  Evidence evidence = evidence_of({{"result.json", result}}).value();
  evidence.earlier = EarlierRelease{"v1", {}};
  for (const double before : {1.44, 1.58, 1.76, 1.93, 2.11, 2.13, 4.1})
    evidence.earlier->figures.push_back(
        {"failover/scenario-0", "outage vault.register", "s", before, setup_of(result.cases[0]) + earlier_overrides});
  return judge(read_gate("{name: g, about: x, rules: [{rule: no_regression}]}", "gate.yaml").value(), evidence,
               day_from("2026-11-21").value());
}

TEST(Regression, BlocksWhenTheDowntimeDoubled) {
  EXPECT_FALSE(gate_on_downtimes({3.43, 4.09, 4.14, 4.25, 4.74, 5.37, 5.75}).pass);
}

TEST(UndecidedRegression, BlocksWhenItIsLargeAndSaysHowManyRunsAreMissing) {
  const GateResult verdict = gate_on_downtimes({1.4, 1.6, 1.8, 1.9, 2.1, 60, 61});
  EXPECT_FALSE(verdict.pass);
  EXPECT_THAT(
      render_gate_text(verdict),
      testing::ContainsRegex("undecided, but too large.*worst runs moved by .57.9 s.*add about [0-9]+ more runs"));
  EXPECT_THAT(render_gate_text(verdict), testing::HasSubstr("chamber explain no_regression\n"));
}

TEST(UndecidedRegression, StartsWithTheTailIfOnlyThatMovedAndSaysThatNoTestDecided) {
  const GateResult tail = gate_on_downtimes({1.4, 1.6, 1.8, 1.9, 2.1, 60, 61});
  EXPECT_THAT(
      tail.rules[0].offenders,
      testing::ElementsAre(testing::HasSubstr("outage vault.register: the worst runs moved by +57.9 s; median 1.9")));
  const auto is_the_note = testing::HasSubstr("not a statistical test");
  EXPECT_THAT(tail.notes, testing::Contains(is_the_note).Times(1));
  EXPECT_THAT(gate_on_downtimes({3.43, 4.09, 4.14, 4.25, 4.74, 5.37, 5.75}).notes,
              testing::Not(testing::Contains(is_the_note)));
}

// Each of these scenarios has seven runs on each side, and a p99 that the function gives.
GateResult gate_on_latencies(int scenarios, const std::function<double(int scenario, bool is_later, int run)>& p99) {
  matrix::MatrixResult result = test_matrix(0);
  EarlierRelease earlier{"v1", {}};
  matrix::CaseResult test = test_matrix(1).cases.front();
  for (int i = 0; i < scenarios * 7; ++i) {
    test.id = std::to_string(i);
    test.values.back() = fmt::format("s{}", i / 7);
    matrix::Facts& facts = test.attempts[0].facts;
    ++facts.seed;
    facts.services[0].p99_ms = p99(i / 7, false, i % 7);
    std::ranges::copy(figures_of(test.values.back(), facts, setup_of(test)), std::back_inserter(earlier.figures));
    facts.services[0].p99_ms = p99(i / 7, true, i % 7);
    result.cases.push_back(test);
  }
  Evidence evidence = evidence_of({{"result.json", result}}).value();
  evidence.earlier = earlier;
  return judge(read_gate("{name: g, about: x, rules: [{rule: no_regression}]}", "gate.yaml").value(), evidence,
               day_from("2026-11-21").value());
}

TEST(UndecidedRegression, BlocksANinetyfoldLatency) {
  const GateResult verdict = gate_on_latencies(10, [](int scenario, bool is_later, int run) {
    return scenario > 0 || !is_later ? 10 : run == 0 ? 9 : 900;
  });
  EXPECT_FALSE(verdict.pass);
  EXPECT_THAT(verdict.rules[0].offenders,
              testing::ElementsAre(testing::ContainsRegex("undecided.*p99 vault.register 900 ms.*more runs")));
}

TEST(Regression, SaysWhenSevenRunsAreTooFewForItsRateOfFalseAlarms) {
  const auto wide = [](int, bool, int run) { return 10 + 10 * run; };
  const auto has_note = testing::Contains(testing::ContainsRegex("90 figures vary widely.*up to 8 %.*Use 8 runs"));
  EXPECT_THAT(gate_on_latencies(90, wide).notes, has_note);
  EXPECT_THAT(gate_on_latencies(80, wide).notes, testing::Not(testing::Contains(testing::HasSubstr("vary widely"))));
}

TEST(UndecidedRegression, IsOtherwiseListedBesideTheNotesOfTheRuns) {
  const GateResult verdict = gate_on_downtimes({1.5, 2, 2.5, 2.9, 3, 3.1, 3.2});
  EXPECT_TRUE(verdict.pass);
  EXPECT_EQ(verdict.rules[0].undecided.size(), 1U);
  for (const auto render : {render_gate_text, render_gate_markdown, render_gate_json}) {
    EXPECT_THAT(render(verdict),
                testing::AllOf(testing::HasSubstr("before 1.93 s"), testing::HasSubstr("limit was scaled")));
  }
}

TEST(RegressionBaseline, IsDoubtedIfItsMachineIsUnknown) {
  const auto has_advice = testing::Contains(testing::HasSubstr("take turns on one machine"));
  EXPECT_THAT(gate_on_downtimes({1, 1, 1, 1, 1, 1, 1}).notes, has_advice);
  EXPECT_THAT(gate_on_latencies(1, [](int, bool, int) { return 10; }).notes, testing::Not(has_advice));
}

TEST(RegressionBaseline, IsNamedIfItHadOtherOverrides) {
  EXPECT_THAT(render_gate_text(gate_on_downtimes({1, 1, 1, 1, 1, 1, 1}, " with a=1")),
              testing::ContainsRegex("with other values: .*a=1"));
}

TEST(UndecidedRegression, AnUnfinishedOutageIsNeverTheSameOrBetter) {
  const auto seven_runs = [](double length, bool ended) {
    matrix::Facts facts;
    facts.faults = 1;
    facts.downtimes = {{"w", length, ended}};
    std::vector<Measured> all;
    for (const Measured& figure : figures_of("s", facts)) {
      if (figure.name.ends_with("outage w")) all.insert(all.end(), 7, figure);
    }
    return all;
  };
  const std::vector<Measured> before = seven_runs(5, true);
  EXPECT_EQ(differences(before, before).at(0).change, Change::kSame);
  EXPECT_EQ(differences(before, seven_runs(5, false)).at(0).change, Change::kUndecided);
  EXPECT_EQ(differences(before, seven_runs(2, false)).at(0).change, Change::kUndecided);
  EXPECT_EQ(differences(before, seven_runs(9, false)).at(0).change, Change::kWorse);
  EXPECT_EQ(differences(seven_runs(9, false), before).at(0).change, Change::kBetter);
}

}  // namespace
}  // namespace chamber
