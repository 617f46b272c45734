// The gate never says yes because something was left out, retried, not compared or excused.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/document/parse.h"
#include "matrix/merge.h"
#include "reports/gate/gate.h"
#include "reports/matrix/test_matrices.h"

namespace chamber {
namespace {

using matrix::CaseResult;
using matrix::MatrixResult;
using matrix::Status;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class GateOmissions : public testing::Test {
 protected:
  // Each result goes through its file format, as it does for `chamber gate`.
  static Evidence evidence(const std::vector<MatrixResult>& results) {
    std::vector<GivenResult> given;
    for (const MatrixResult& result : results) {
      given.push_back({"result.json", matrix::matrix_result_from_json(to_json(result), "result.json").value()});
    }
    return evidence_of(given).value();
  }
  static GateResult judged_by(const std::string& rules, const Evidence& given) {
    return judge(read_gate(rules, "gate.yaml").value(), given, day_from("2026-11-21").value());
  }
  static GateResult shipped_gate(const std::vector<MatrixResult>& results, const std::string& waivers = "") {
    return judged_by(document::read_text("ci/gate.yaml").value() + waivers, evidence(results));
  }
  static RuleResult rule(const GateResult& verdict, const std::string& name) {
    return verdict.rules.at(
        static_cast<std::size_t>(std::ranges::find(verdict.rules, name, &RuleResult::rule) - verdict.rules.begin()));
  }

  // Runs the plan of `whole`, narrowed as --only and --times do it. Every case passes.
  static MatrixResult narrowed(const MatrixResult& whole, const std::vector<std::string>& scenarios, int times) {
    matrix::Plan plan{.matrix = whole.matrix, .about = whole.about, .axes = whole.axes};
    for (const CaseResult& test : whole.cases) {
      plan.cases.push_back({.id = test.id, .values = test.values, .required = test.required});
    }
    EXPECT_TRUE(keep_only(plan, {{"scenario", scenarios}}));
    repeat(plan, times);
    plan = matrix::plan_from_json(to_json(plan).dump(), "plan.json").value();
    MatrixResult shard{.matrix = plan.matrix, .about = plan.about, .digest = plan.digest(), .axes = plan.axes};
    for (const matrix::Case& test : plan.cases) {
      shard.cases.push_back(result_of(test, {test_attempt(Status::kPassed, 1, test.id)}));
    }
    return matrix::merge(plan, {{"shard", "", shard}}).value();
  }

  static GateResult against_baseline(const MatrixResult& before, const MatrixResult& now,
                                     const std::string& rules = "[{rule: no_regression}]") {
    Evidence given = evidence({now});
    given.earlier = EarlierRelease{.release = "v1", .figures = {}, .versions = {{"vault", {"1.21.0"}}}};
    for (const CaseResult& test : before.cases) {
      const std::vector<Measured> figures = figures_of(test.values.back(), test.attempts.back().facts, setup_of(test));
      given.earlier->figures.append_range(figures);
    }
    return judged_by("name: g\nabout: a test\nrules: " + rules, given);
  }
  // test_matrix() has six cases of each scenario. In one setup, a seventh makes a scenario comparable.
  static void add_seventh_run(MatrixResult& result, std::size_t scenario) {
    use_one_setup(result);
    CaseResult test = result.cases.at(scenario);
    test.id += ".2";
    result.cases.push_back(std::move(test));
  }
};

// As chamber 0.3.0 stored it: three first attempts failed without a recorded violation, and their retries passed.
TEST_F(GateOmissions, ARetryDoesNotHideCorruptionADeadNodeOrALongOutage) {
  MatrixResult result = test_matrix(40);
  for (std::size_t i = 0; i < 4; ++i) make_flaky(result.cases[i]);
  matrix::Attempt& torn = result.cases[0].attempts[0];
  torn.why = "errors objectstore.put_get always: 37 of 900 operations failed in a way that is not allowed";
  torn.evidence = {"37 NOT allowed: torn object, the first: process 3 read(k1) fail"};
  result.cases[1].attempts[0].why = "nodes recovered: after 1 of 1 faults a node did not do its work again";
  result.cases[2].attempts[0].why = "outage vault.register: One outage of 41 s.";
  result.cases[2].attempts[0].facts.budgets = {{"outage vault.register", 6, 41, "s", false}};
  result.cases[3].attempts[0].why = "roles_changed vault.leader: vault.leader was not seen to move";

  const GateResult verdict = shipped_gate({result});
  EXPECT_FALSE(verdict.pass);
  for (const char* name : {"required_cells", "chaos"}) {
    EXPECT_THAT(rule(verdict, name).offenders,
                ElementsAre(HasSubstr("failed: errors objectstore.put_get"), HasSubstr("failed: nodes recovered")));
  }
  EXPECT_THAT(rule(verdict, "outages").offenders,
              ElementsAre(result.cases[2].id + ": attempt 1: outage vault.register: 41 s, at most 6 s"));
  EXPECT_EQ(rule(verdict, "flakes").verdict, RuleVerdict::kPass) << "two flakes in 240 cases are within 2 %";
  EXPECT_THAT(verdict.flakes, ElementsAre(HasSubstr(result.cases[2].id + ": attempt 1 failed: outage vault.register"),
                                          HasSubstr(result.cases[3].id + ": attempt 1 failed: roles_changed")));
}

TEST_F(GateOmissions, EveryFlakeIsNamedAlsoWhenTheGateSaysYes) {
  MatrixResult result = test_matrix(100);
  for (std::size_t i = 0; i < 12; ++i) make_flaky(result.cases[i]);
  const GateResult verdict = shipped_gate({result});
  EXPECT_TRUE(verdict.pass) << render_gate_text(verdict);
  for (const std::string& text :
       {render_gate_text(verdict), render_gate_markdown(verdict), render_gate_json(verdict)}) {
    for (std::size_t i = 0; i < 12; ++i)
      EXPECT_THAT(text, testing::ContainsRegex(fmt::format("scenario-{}: attempt 1 failed", i)));
  }
}

TEST_F(GateOmissions, AFailedAttemptCountsForLatencyAndAnInconclusiveOneDoesNot) {
  MatrixResult result = test_matrix(10);
  make_flaky(result.cases[0]);
  result.cases[0].attempts[0].facts.services[0].p99_ms = 900;
  EXPECT_THAT(rule(shipped_gate({result}), "latency").offenders, ElementsAre(HasSubstr("attempt 1: vault.register")));
  result.cases[0].attempts[0].status = Status::kInconclusive;
  const GateResult verdict = shipped_gate({result});
  EXPECT_TRUE(verdict.pass);
  EXPECT_THAT(verdict.flakes, ElementsAre(HasSubstr("attempt 1 inconclusive")));
}

TEST_F(GateOmissions, ANarrowedMatrixLacksItsRequiredScenarios) {
  const GateResult verdict = shipped_gate({narrowed(test_matrix(93), {"scenario-0"}, 40)});
  EXPECT_FALSE(verdict.pass);
  const RuleResult required = rule(verdict, "required_cells");
  EXPECT_EQ(required.evidence, "240 of 792 required cases passed; 552 cases of 92 required scenarios did not run");
  EXPECT_THAT(required.offenders, Contains("staging.minimal.local.complete.scenario-92: not run: --only left it out"));
}

TEST_F(GateOmissions, NarrowedRunsThatCoverTheMatrixCountTogether) {
  MatrixResult whole = test_matrix(3);
  const MatrixResult first = narrowed(whole, {"scenario-0"}, 1);
  EXPECT_FALSE(shipped_gate({first, narrowed(whole, {"scenario-1"}, 1)}).pass);
  EXPECT_TRUE(shipped_gate({first, narrowed(whole, {"scenario-1", "scenario-2"}, 1)}).pass);
  EXPECT_TRUE(shipped_gate({first, whole}).pass);
  whole.matrix = "nightly";
  EXPECT_FALSE(shipped_gate({first, whole}).pass) << "another matrix may give its cases other settings";
}

TEST_F(GateOmissions, LeavingOutCasesThatAreNotRequiredIsOnlyNoted) {
  MatrixResult whole = test_matrix(2);
  for (CaseResult& test : whole.cases) test.required = test.id.ends_with("-0");
  const GateResult verdict = shipped_gate({narrowed(whole, {"scenario-0"}, 1)});
  EXPECT_TRUE(verdict.pass);
  EXPECT_THAT(verdict.notes, Contains(HasSubstr("--only left out 6 cases")));
}

TEST_F(GateOmissions, ANarrowedMatrixOfAReleasedVersionIsNotWholeEither) {
  MatrixResult old = narrowed(test_matrix(3), {"scenario-0"}, 1);
  old.left_out.at(0).required.reset();
  old.left_out.at(0).is_narrowing = false;
  matrix::complete_left_out(old.left_out.at(0), {});
  EXPECT_THAT(rule(shipped_gate({old}), "required_cells").offenders, ElementsAre(HasSubstr("left out 12 cases")));
  EXPECT_TRUE(shipped_gate({old, test_matrix(3)}).pass);
}

TEST_F(GateOmissions, AResultWithoutItsSkippedCasesIsRefused) {
  nlohmann::json file = to_json(narrowed(test_matrix(3), {"scenario-0"}, 1));
  file["left_out"].clear();
  EXPECT_FALSE(matrix::matrix_result_from_json(file, "result.json").ok());
}

TEST_F(GateOmissions, NoRegressionCountsTheRunsThatAreMissing) {
  MatrixResult before = test_matrix(93);
  add_seventh_run(before, 0);
  MatrixResult now = before;
  for (CaseResult& test : now.cases) {
    if (test.values.back() != "failover/scenario-0") test.attempts[0].facts.budgets[0].observed = 5.9;
  }
  const GateResult verdict = against_baseline(before, now);
  EXPECT_FALSE(verdict.pass);
  EXPECT_EQ(verdict.rules[0].evidence, "0 of 6 figures worse than in v1; 92 cases not compared, 184 runs missing");
  EXPECT_THAT(verdict.rules[0].offenders,
              Contains("failover/scenario-1 (staging.minimal.local.complete) was not compared: it has 6 runs now and 6 "
                       "in v1, and needs 7 on each side"));
}

TEST_F(GateOmissions, NoRegressionNamesWhatOnlyOneSideHasAndOtherVersions) {
  MatrixResult one = test_matrix(1);
  add_seventh_run(one, 0);
  MatrixResult two = test_matrix(2);
  add_seventh_run(two, 0);
  for (CaseResult& test : two.cases) test.attempts[0].facts.engines = {"vault: vault 1.21.4"};
  const GateResult added = against_baseline(one, two);
  EXPECT_TRUE(added.pass);
  EXPECT_THAT(
      added.notes,
      ElementsAre(
          HasSubstr("only in this release, in these scenarios: failover/scenario-1 (staging.minimal.local.complete)."),
          "The baseline v1 ran on other versions: vault 1.21.0 → 1.21.4."));
  EXPECT_THAT(against_baseline(two, one).notes, ElementsAre(HasSubstr("6 figures measured only in v1")));

  MatrixResult not_run = two;
  for (CaseResult& test : not_run.cases) {
    if (test.values.back() == "failover/scenario-1") set_status(test, Status::kNotRun);
  }
  EXPECT_THAT(against_baseline(two, not_run).rules[0].offenders, ElementsAre(HasSubstr("it has 0 runs now")));
}

TEST_F(GateOmissions, NoRegressionNeedsEveryScenarioOfTheEarlierRelease) {
  MatrixResult one = test_matrix(1);
  add_seventh_run(one, 0);
  MatrixResult two = test_matrix(2);
  add_seventh_run(two, 0);
  const GateResult gone = against_baseline(two, one);
  EXPECT_FALSE(gone.pass);
  EXPECT_THAT(gone.rules[0].offenders, ElementsAre(HasSubstr("v1 ran failover/scenario-1")));
  EXPECT_THAT(gone.rules[0].accept, HasSubstr("[\"staging.minimal.local.complete.scenario-1\"]"));
  const auto waived = [&](const std::string& pattern) {
    return against_baseline(two, one,
                            "[{rule: no_regression}]\nwaivers: [{rule: no_regression, cells: ['" + pattern +
                                "'], owner: Ada, reason: retired, until: 2026-12-31}]");
  };
  EXPECT_TRUE(waived("*.scenario-1").pass);
  EXPECT_THAT(waived("*.scenario-1").notes, Not(Contains(HasSubstr("no effect"))));
  EXPECT_FALSE(waived("*.scenario-2").pass);
  EXPECT_TRUE(against_baseline(two, one, "[{rule: no_regression, cells: '*.scenario-0*'}]").pass);
}

TEST_F(GateOmissions, NoRegressionNeedsEverySetupThatWasABaseline) {
  MatrixResult now = test_matrix(1);
  add_seventh_run(now, 0);
  MatrixResult before = now;
  for (CaseResult test : now.cases) {
    EXPECT_TRUE(against_baseline(before, now).pass);
    test.values[0] = "production";
    before.cases.push_back(std::move(test));
  }
  EXPECT_THAT(against_baseline(before, now).rules[0].offenders, ElementsAre(HasSubstr("production.minimal")));
}

TEST_F(GateOmissions, TheVersionsThatRanAreNamed) {
  MatrixResult result = test_matrix();
  result.cases[0].attempts[0].facts.engines = {"vault: vault 1.21.4"};
  const GateResult verdict = shipped_gate({result});
  EXPECT_THAT(verdict.versions, ElementsAre("vault 1.21.0 (23 runs), 1.21.4 (1 run)"));
  EXPECT_THAT(render_gate_text(verdict), HasSubstr("Vault 1.21.4 (1 of 24 runs)"));
  EXPECT_THAT(render_gate_markdown(verdict), HasSubstr("1.21.4"));
}

TEST_F(GateOmissions, AKnownDefectNeedsAWaiverThatNamesIt) {
  MatrixResult result = test_matrix();
  make_known_defect(result.cases[1]);
  const auto waiver = [](const std::string& cells, const std::string& until) {
    return fmt::format("waivers: [{{rule: known_defects, cells: ['{}'], owner: Ada, reason: upstream, until: {}}}]\n",
                       cells, until);
  };
  const GateResult refused = shipped_gate({result});
  EXPECT_FALSE(refused.pass);
  EXPECT_THAT(rule(refused, "known_defects").offenders,
              ElementsAre(HasSubstr("known defect: Vault has no active node")));
  EXPECT_THAT(rule(refused, "required_cells").evidence, HasSubstr("23 of 24 required cases passed; 1 known defect"));
  EXPECT_EQ(rule(refused, "outages").evidence, "23 of 24 limits met; 1 over budget with a known defect");

  const GateResult waived = shipped_gate({result}, waiver("*.scenario-1", "2026-11-21"));
  EXPECT_TRUE(waived.pass) << render_gate_text(waived);
  EXPECT_THAT(waived.notes, ElementsAre(HasSubstr("WAIVED: known_defects is waived for *.scenario-1")));
  EXPECT_FALSE(shipped_gate({result}, waiver("*.scenario-2", "2026-11-21")).pass);
  EXPECT_FALSE(shipped_gate({result}, waiver("*.scenario-1", "2026-11-20")).pass);

  set_status(result.cases[1], Status::kFailed);
  EXPECT_FALSE(shipped_gate({result}, waiver("*.scenario-1", "2026-11-21")).pass) << "it covers no ordinary failure";
}

TEST_F(GateOmissions, EveryGateHasTheRuleForKnownDefects) {
  const std::string gate = "name: g\nabout: a test\nrules: [{rule: age, at_most: 24h}]\n";
  const std::string waiver = "waivers: [{rule: known_defects, owner: Ada, reason: upstream, until: 2026-12-31";
  MatrixResult result = test_matrix(1);
  result.cases.resize(1);
  result.cases[0].required = false;
  make_known_defect(result.cases[0]);
  EXPECT_FALSE(judged_by(gate, evidence({result})).pass);
  EXPECT_TRUE(judged_by(gate + waiver + ", cells: ['*.scenario-0']}]", evidence({result})).pass);
  const auto blanket = read_gate(gate + waiver + "}]", "gate.yaml");
  ASSERT_FALSE(blanket.ok());
  EXPECT_THAT(blanket.error().message(), HasSubstr("must name its `cells`"));
}

TEST_F(GateOmissions, ChecksThatAreNotEnforcedAreInTheNotes) {
  MatrixResult result = test_matrix();
  EXPECT_THAT(shipped_gate({result}).notes, IsEmpty());
  result.cases[2].attempts[0].facts.not_enforced = {"no_lost_acks postgres.append is not enforced (async): 3 lost"};
  const GateResult verdict = shipped_gate({result});
  EXPECT_TRUE(verdict.pass);
  EXPECT_THAT(verdict.notes, ElementsAre(AllOf(HasSubstr(result.cases[2].id), HasSubstr("(async): 3 lost"),
                                               Not(HasSubstr(result.cases[1].id)))));
}

TEST_F(GateOmissions, TheErrorBudgetTakesTheLongestOutageOfReadsAndWrites) {
  MatrixResult result = test_matrix(1);
  result.cases[0].attempts[0].facts.budgets.push_back({"outage vault.register writes", 60, 50, "s", true});
  const GateResult verdict = judged_by(
      "name: g\nabout: a test\nrules:\n"
      "  - {rule: error_budget, workload: vault.register, at_least: 99.9%, harms: [{cells: '*', times: 60}]}\n",
      evidence({result}));
  EXPECT_THAT(verdict.rules[0].offenders, ElementsAre(HasSubstr("vault.register: 50m00s a month")));
}

}  // namespace
}  // namespace chamber
