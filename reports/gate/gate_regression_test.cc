#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/gate/gate.h"
#include "reports/matrix/test_matrices.h"

namespace chamber {
namespace {

GateResult gate_on_downtimes(const std::vector<double>& downtimes) {
  matrix::MatrixResult result = test_matrix(0);
  add_repeats(result, "one", downtimes);
  result.cases[0].attempts[0].facts.notes = {"The limit was scaled."};
  Evidence evidence = evidence_of({{"result.json", result}}).value();
  evidence.earlier = EarlierRelease{"v1", {}};
  for (const double before : {1.44, 1.58, 1.76, 1.93, 2.11, 2.13, 4.1})
    evidence.earlier->figures.push_back(
        {"failover/scenario-0", "outage vault.register", "s", before, setup_of(result.cases[0])});
  return judge(read_gate("{name: g, about: x, rules: [{rule: no_regression}]}", "gate.yaml").value(), evidence,
               day_from("2026-11-21").value());
}

TEST(UndecidedRegression, BlocksWhenTheDowntimeGrewByHalfAndASecond) {
  const GateResult verdict = gate_on_downtimes({3.43, 4.09, 4.14, 4.25, 4.74, 5.37, 5.75});
  EXPECT_FALSE(verdict.pass);
  EXPECT_THAT(render_gate_text(verdict), testing::ContainsRegex("undecided.*interval -0.01.*needs about [0-9]+ runs"));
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

}  // namespace
}  // namespace chamber
