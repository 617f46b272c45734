#include "reports/gate/gate_record.h"

#include <gmock/gmock.h>

#include <nlohmann/json.hpp>

#include "reports/matrix/test_matrices.h"

namespace chamber {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class GateRecord : public testing::Test {
 protected:
  void SetUp() override {
    evidence_.cases = {test_matrix(1).cases.front()};
    facts().budgets.clear();
    facts().downtimes = {
        {.workload = "rows", .seconds = 13.8, .limit_s = 90, .met_limit = true, .data_loss = LossState::kNone}};
    facts().losses_beyond_rpo.emplace();
    facts().origin = RunOrigin{.git_commit = std::string(40, 'c'), .git_clean = true, .user = "<ada>"};
  }
  matrix::Facts& facts() { return evidence_.cases.front().attempts.front().facts; }
  void lose(std::optional<double> lost_s) {
    facts().downtimes[0].data_loss = LossState::kLost;
    facts().downtimes[0].lost_writes = 10;
    facts().budgets.clear();
    if (lost_s) facts().budgets = {{"lost_since rows", 60, *lost_s, "s", true}};
  }
  GateResult judged(const std::string& keys, const std::string& waivers = "") {
    return judged_by("rule: rpo, " + keys, waivers);
  }
  GateResult judged_by(const std::string& rule, const std::string& waivers = "") {
    gate_ = read_gate(fmt::format("name: g\nabout: x\nrules: [{{{}}}]\nwaivers: [{}]", rule, waivers), "g").value();
    return judge(gate_, evidence_, day_from("2026-11-21").value());
  }
  std::vector<std::string> objectives() {
    std::vector<std::string> rows;
    for (const GateObjective& one : objectives_of(gate_, evidence_))
      rows.push_back(
          fmt::format("{}|{}|{}|{}|{}", one.kind, one.objective, one.measured, one.previous, one.met == true));
    return rows;
  }
  nlohmann::json statement(const GateResult& result) {
    return nlohmann::json::parse(render_gate_statement(evidence_, result, inputs_));
  }

  Evidence evidence_;
  Gate gate_;
  GateInputs inputs_{{"gate.yaml", std::string(64, 'a')}, {{"result.json", std::string(64, 'b')}}, "v2"};
};

TEST_F(GateRecord, TheRpoRuleHoldsOnlyForAMeasuredLossWithinIt) {
  EXPECT_TRUE(judged("at_most: 0s").pass);
  EXPECT_FALSE(judged("at_most: 5s, workload: other").pass);
  lose(1.4);
  EXPECT_TRUE(judged("at_most: 5s").pass);
  EXPECT_FALSE(judged("at_most: 1s").pass);
  for (const std::optional<double> unmeasured : {std::optional<double>(), std::optional(0.0)}) {
    lose(unmeasured);
    EXPECT_THAT(judged("at_most: 1h").rules.at(0).offenders,
                testing::ElementsAre(HasSubstr("no read showed how much")));
  }
  facts().downtimes[0].lost_writes.reset();
  facts().downtimes[0].data_loss = LossState::kRolledBack;
  EXPECT_FALSE(judged("at_most: 1h").pass) << "`lost_since` found no loss at another fault than the restore";
  facts().budgets.clear();
  for (const LossState state : {LossState::kUnknown, LossState::kRolledBack, LossState::kNotChecked}) {
    facts().downtimes[0].data_loss = state;
    EXPECT_FALSE(judged("at_most: 1h").pass);
  }
}

TEST_F(GateRecord, EachObjectiveStandsBesideItsValueAndThePreviousOne) {
  lose(1.4);
  const std::string scenario = evidence_.cases.front().values.back();
  evidence_.earlier = {"v1", {{scenario, "outage rows", "s", 9}, {scenario, "outage rows", "s", 11}}};
  const GateResult result = judged("at_most: 1s");
  EXPECT_THAT(objectives(), testing::ElementsAre("RTO|at most 90 s|13.8 s|11 s|true", "RPO|at most 1 s|1.4 s||false"));
  EXPECT_THAT(render_gate_html(gate_, evidence_, result, inputs_),
              AllOf(HasSubstr("Release v2"), HasSubstr("previous release: v1"), HasSubstr(">Failed<"),
                    HasSubstr(">10 acknowledged writes"), HasSubstr("&lt;ada&gt;"), Not(HasSubstr("<script"))));
}

TEST_F(GateRecord, TheStatementHasTheVerdictAndTheDigests) {
  const nlohmann::json passed = statement(judged("at_most: 1s"));
  EXPECT_EQ(passed["_type"], "https://in-toto.io/Statement/v1");
  EXPECT_EQ(passed["subject"][0]["digest"]["gitCommit"], std::string(40, 'c'));
  EXPECT_EQ(passed["subject"][1]["digest"]["sha256"], std::string(64, 'b'));
  EXPECT_EQ(passed["predicate"]["configuration"][0]["digest"]["sha256"], std::string(64, 'a'));
  EXPECT_EQ(passed["predicate"]["result"], "PASSED");
  lose(2);
  facts().origin->git_clean = false;
  const nlohmann::json failed = statement(judged("at_most: 1s"));
  EXPECT_EQ(failed["predicate"]["result"], "FAILED");
  EXPECT_EQ(failed["predicate"]["failedTests"][0], "rpo");
  EXPECT_EQ(failed["subject"].size(), 1U) << "a changed checkout is not its commit";
  const nlohmann::json waived = statement(judged("at_most: 1s", "{rule: rpo, owner: A, reason: x, until: 2027-01-01}"));
  EXPECT_EQ(waived["predicate"]["result"], "WARNED");
  EXPECT_EQ(waived["predicate"]["warnedTests"][0], "rpo");
}

TEST_F(GateRecord, TheRpoRuleSeesTheLongestOfSeveralLosses) {
  lose(2);
  facts().downtimes[0].losses = {{.cause = "first", .count = 40, .length_s = 20, .is_restore = true},
                                 {.cause = "second", .count = 6, .length_s = 2, .limit_s = 8}};
  EXPECT_FALSE(judged("at_most: 10s").pass);
  EXPECT_TRUE(judged("at_most: 20s").pass);
}

TEST_F(GateRecord, ALossAsLongAsTheInjectedLagMeetsNoRpoOfTheGate) {
  lose({});
  facts().downtimes[0].losses = {{.cause = "kill", .count = 40, .length_s = 2.1, .limit_s = 5, .at_least = true}};
  EXPECT_THAT(judged("at_most: 5s").rules.at(0).offenders, testing::ElementsAre(HasSubstr("lost at least 2.1 s")));
  EXPECT_EQ(objectives().back(), "RPO|at most 5 s|at least 2.1 s||false");
  EXPECT_TRUE(judged("at_most: 5s", "{rule: rpo, owner: A, reason: x, until: 2027-01-01}").pass);
  EXPECT_TRUE(judged_by("rule: required_cells").pass) << "the stack's rpo accepts it";
  EXPECT_EQ(objectives().back(), "RPO|at most 5 s|at least 2.1 s||true");
}

TEST_F(GateRecord, TheRuleOutagesHoldsOutagesWithoutABudgetToItsOwnLimit) {
  facts().downtimes[0].limit_s.reset();
  facts().downtimes[0].met_limit = false;
  EXPECT_FALSE(judged_by("rule: outages").pass);
  EXPECT_FALSE(judged_by("rule: outages, at_most: 10s").pass);
  EXPECT_FALSE(judged_by("rule: outages, at_most: 60s, workload: other").pass);
  EXPECT_TRUE(judged_by("rule: outages, at_most: 20s").pass);
  EXPECT_THAT(objectives(), testing::ElementsAre("RTO|at most 20 s|13.8 s||true"));
}

TEST_F(GateRecord, AnOutageThatChamberEndedMeetsNoLimit) {
  facts().budgets = {{"outage rows", 90, 13.8, "s", true}};
  EXPECT_TRUE(judged_by("rule: outages").pass);
  facts().downtimes[0].at_least_because = "chamber unsealed Vault";
  for (const char* const rule : {"rule: outages", "rule: outages, at_most: 20s"}) {
    EXPECT_THAT(judged_by(rule).rules.at(0).offenders, testing::ElementsAre(HasSubstr("at least 13.8 s")));
    EXPECT_THAT(objectives().front(), testing::EndsWith("|at least 13.8 s||false"));
    EXPECT_TRUE(judged_by(rule, "{rule: outages, owner: A, reason: x, until: 2027-01-01}").pass);
  }
}

}  // namespace
}  // namespace chamber
