#include "reports/gate/gate.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <functional>
#include <nlohmann/json.hpp>

#include "reports/matrix/test_matrices.h"

namespace chamber {
namespace {

using matrix::CaseResult;
using matrix::MatrixResult;
using matrix::Status;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* kToday = "2026-11-21";

std::string text_of(const std::string& file) {
  std::ifstream stream(file);
  return {std::istreambuf_iterator<char>(stream), {}};
}

Gate committed() {
  auto gate = read_gate(text_of("ci/gate.yaml"), "ci/gate.yaml");
  EXPECT_TRUE(gate.ok()) << gate.error().message();
  return gate ? *gate : Gate{};
}

Gate with_waiver(const std::string& waiver) {
  auto gate = read_gate(text_of("ci/gate.yaml") + "waivers:\n  - " + waiver + "\n", "ci/gate.yaml");
  EXPECT_TRUE(gate.ok()) << gate.error().message();
  return gate ? *gate : Gate{};
}

GateResult judged(const Gate& gate, const std::vector<MatrixResult>& results, std::string_view today = kToday) {
  std::vector<GivenResult> given;
  for (const MatrixResult& result : results) given.push_back({result.matrix, result});
  const auto evidence = evidence_of(given);
  EXPECT_TRUE(evidence.ok()) << evidence.error().message();
  return judge(gate, evidence ? *evidence : Evidence{}, day_from(today).value());
}

std::vector<std::string> failed(const GateResult& result) {
  std::vector<std::string> names;
  for (const RuleResult& rule : result.rules) {
    if (rule.verdict == RuleVerdict::kFail) names.push_back(rule.rule);
  }
  return names;
}

TEST(ReleaseGate, PassesWhatKeepsEveryRule) {
  const GateResult result = judged(committed(), {test_matrix()});
  EXPECT_THAT(failed(result), IsEmpty());
  EXPECT_TRUE(result.pass);
  EXPECT_EQ(result.rules.size(), 10U);
  for (const RuleResult& rule : result.rules) EXPECT_FALSE(rule.evidence.empty()) << rule.rule;
}

struct Broken {
  const char* rule;
  std::function<void(MatrixResult&)> harm;
};

// Each breaks one rule; the harm is such that no other rule speaks of it.
const std::vector<Broken>& broken() {
  static const std::vector<Broken> all = {
      {"required_cells",
       [](MatrixResult& m) {
         set_status(m.cases[3], Status::kFailed);
         m.cases[3].attempts[0].facts.faults = 0;
         m.cases[3].attempts[0].facts.violations.clear();
       }},
      {"required_cells", [](MatrixResult& m) { set_status(m.cases[3], Status::kNotRun); }},
      {"required_cells", [](MatrixResult& m) { set_status(m.cases[3], Status::kError); }},
      {"required_cells",
       [](MatrixResult& m) {
         for (CaseResult& test : m.cases) test.required = false;
       }},
      {"availability", [](MatrixResult& m) { m.cases[2].attempts[0].facts.services[1].served -= 200; }},
      {"availability",
       [](MatrixResult& m) {
         for (CaseResult& test : m.cases) test.attempts[0].facts.services[1].operations = 0;
         for (CaseResult& test : m.cases) test.attempts[0].facts.services[1].served = 0;
       }},
      {"latency", [](MatrixResult& m) { m.cases[2].attempts[0].facts.services[0].p99_ms = 100; }},
      {"latency",
       [](MatrixResult& m) {
         for (CaseResult& test : m.cases) test.attempts[0].facts.services[0].p99_ms.reset();
       }},
      {"outages", [](MatrixResult& m) { m.cases[4].attempts[0].facts.budgets[0].kept = false; }},
      {"outages",
       [](MatrixResult& m) {
         for (CaseResult& test : m.cases) test.attempts[0].facts.budgets.clear();
       }},
      {"bring_up", [](MatrixResult& m) { m.cases.back().attempts[0].facts.bring_up_s = 1800; }},
      {"flakes", [](MatrixResult& m) { make_flaky(m.cases[0]); }},
      {"chaos",
       [](MatrixResult& m) {
         for (CaseResult& test : m.cases) test.attempts[0].facts.load_s = 60;
       }},
      {"chaos",
       [](MatrixResult& m) {
         for (CaseResult& test : m.cases) test.attempts[0].facts.faults_proved = 1;
       }},
      {"chaos",
       [](MatrixResult& m) {
         for (CaseResult& test : m.cases) test.attempts[0].facts.steps_without_proof = test.attempts[0].facts.faults;
       }},
      {"chaos",
       [](MatrixResult& m) {
         set_status(m.cases[3], Status::kFailed);
         m.cases[3].attempts[0].facts.violations.clear();
         m.cases[3].required = false;
       }},
      {"nothing_inconclusive",
       [](MatrixResult& m) {
         set_status(m.cases[3], Status::kInconclusive);
         m.cases[3].required = false;
       }},
      // A write that was lost stays lost when the next attempt loses none.
      {"safety",
       [](MatrixResult& m) {
         set_status(m.cases[3], Status::kInconclusive);
         m.cases[3].attempts[0].facts.losses_beyond_rpo = {{"vault.register"}};
         m.cases[3].attempts.push_back(test_attempt(Status::kPassed, 2, m.cases[3].id));
         m.cases[3].status = Status::kPassed;
         const std::vector<CaseResult> more = test_matrix(20).cases;  // so that one flake is within 2 %
         m.cases.insert(m.cases.end(), more.begin() + 4, more.end());
       }},
      {"real_engines", [](MatrixResult& m) { m.cases[3].attempts[0].facts.stand_ins = {"identity"}; }},
      {"age", [](MatrixResult& m) { m.cases[3].attempts[0].started = "2019-11-21T12:00:00.000Z"; }},
      {"age", [](MatrixResult& m) { m.cases[3].attempts[0].started = "2026-11-22T12:00:00.000Z"; }},
      {"age", [](MatrixResult& m) { m.cases[3].attempts[0].started = ""; }},
  };
  return all;
}

TEST(ReleaseGate, ExactlyTheRuleThatIsBrokenFails) {
  int number = 0;
  for (const Broken& one : broken()) {
    MatrixResult result = test_matrix();
    one.harm(result);
    const GateResult verdict = judged(committed(), {result});
    EXPECT_THAT(failed(verdict), ElementsAre(one.rule)) << "harm " << number;
    EXPECT_FALSE(verdict.pass) << "harm " << number;
    ++number;
  }
}

TEST(ReleaseGate, NoResultIsNoPass) {
  const GateResult verdict = judged(committed(), {});
  EXPECT_FALSE(verdict.pass);
  EXPECT_EQ(failed(verdict).size(), verdict.rules.size()) << "a rule that measured nothing does not hold";
}

Gate only(const std::string& rules) {
  auto gate = read_gate("name: g\nabout: a test\nrules:\n" + rules, "g.yaml");
  EXPECT_TRUE(gate.ok()) << gate.error().message();
  return gate ? *gate : Gate{};
}

TEST(ReleaseGate, APatternThatNothingFitsShowsNothing) {
  for (const char* rule : {"nothing_inconclusive, cells: '*.typo.*'", "real_engines, components: [typo]",
                           "real_engines, cells: typo", "flakes, at_most: 2%, cells: typo",
                           "latency, p99: 1s, workload: typo", "availability, at_least: 1%, workload: typo"}) {
    const GateResult verdict = judged(only(fmt::format("  - {{rule: {}}}", rule)), {test_matrix()});
    EXPECT_FALSE(verdict.pass) << rule;
  }
  EXPECT_THAT(judged(only("  - {rule: outages, cells: '*.typo.*'}"), {test_matrix()}).rules[0].evidence,
              HasSubstr("no case that matches *.typo.*"));
  EXPECT_TRUE(judged(only("  - {rule: real_engines, components: [vault]}"), {test_matrix()}).pass);
}

TEST(ReleaseGate, AStandInAtTheFirstAttemptIsOne) {
  MatrixResult result = test_matrix();
  make_flaky(result.cases[3]);
  result.cases[3].attempts[0].facts.stand_ins = {"identity"};
  EXPECT_FALSE(judged(only("  - {rule: real_engines}"), {result}).pass);
  result.cases[3].attempts[0].status = Status::kError;
  EXPECT_FALSE(judged(only("  - {rule: real_engines}"), {result}).pass);
}

TEST(ReleaseGate, WhatFailedAndNobodyRequiresIsTold) {
  MatrixResult result = test_matrix();
  set_status(result.cases[3], Status::kFailed);
  result.cases[3].required = false;
  result.cases[3].attempts[0].facts.violations.clear();
  const GateResult verdict = judged(only("  - {rule: required_cells}"), {result});
  EXPECT_TRUE(verdict.pass);
  EXPECT_THAT(verdict.not_required, ElementsAre(HasSubstr("failed: linearizable vault.register")));
  for (const std::string& text : {render_gate_text(verdict), render_gate_markdown(verdict)}) {
    EXPECT_THAT(text, HasSubstr("Not required, and not passed\n"));
    EXPECT_THAT(text, HasSubstr("Key k4"));
  }
}

TEST(ReleaseGate, TellsWhatItJudgedAndFromWhen) {
  const GateResult verdict = judged(committed(), {test_matrix()});
  EXPECT_THAT(verdict.sources,
              ElementsAre(HasSubstr("24 cases of release (plan 00ff00ff00ff00ff), run on 2026-11-21")));
  EXPECT_THAT(render_gate_text(verdict), HasSubstr("run on 2026-11-21"));
  EXPECT_THAT(render_gate_markdown(verdict), HasSubstr("run on 2026-11-21"));
}

TEST(ReleaseGate, ChaosCountsAPassedCaseWithAFewUnprovenFaults) {
  const auto failed_with = [](std::uint64_t proven) {
    MatrixResult result = test_matrix();
    for (CaseResult& test : result.cases) {
      test.attempts[0].facts.faults = 40;
      test.attempts[0].facts.faults_proved = proven;
    }
    return failed(judged(committed(), {result}));
  };
  EXPECT_THAT(failed_with(38), testing::IsEmpty());
  EXPECT_THAT(failed_with(37), ElementsAre("chaos"));
}

TEST(ReleaseGate, SeveralResultsCountTogether) {
  MatrixResult release = test_matrix();
  for (CaseResult& test : release.cases) test.attempts[0].facts.load_s = 60;
  EXPECT_THAT(failed(judged(committed(), {release})), ElementsAre("chaos"));
  MatrixResult nightly = test_matrix(1);
  nightly.matrix = "nightly";
  for (CaseResult& test : nightly.cases) test.attempts[0].facts.load_s = 2 * 3600;
  EXPECT_TRUE(judged(committed(), {release, nightly}).pass);
}

TEST(ReleaseGate, AWaiverLetsItsCasesPassUntilItsDay) {
  MatrixResult result = test_matrix();
  result.cases[3].attempts[0].facts.stand_ins = {"identity"};
  const std::string cases =
      "{rule: real_engines, cells: ['development.*'], owner: Ada, reason: no image, until: 2026-11-21}";
  const GateResult verdict = judged(with_waiver(cases), {result});
  EXPECT_TRUE(verdict.pass);
  EXPECT_THAT(verdict.rules, Contains(AllOf(Field(&RuleResult::rule, "real_engines"),
                                            Field(&RuleResult::verdict, RuleVerdict::kWaived))));
  EXPECT_THAT(verdict.notes, ElementsAre(HasSubstr("WAIVED: real_engines is waived for development.*")));
  EXPECT_THAT(render_gate_markdown(verdict), HasSubstr("WAIVED"));

  const GateResult later = judged(with_waiver(cases), {result}, "2026-11-22");
  EXPECT_FALSE(later.pass);
  EXPECT_THAT(later.notes, ElementsAre(HasSubstr("expired on 2026-11-21")));

  // Another case is not covered by it.
  result.cases.back().attempts[0].facts.stand_ins = {"identity"};
  EXPECT_THAT(failed(judged(with_waiver(cases), {result})), ElementsAre("real_engines"));

  EXPECT_THAT(judged(with_waiver(cases), {test_matrix()}).notes, ElementsAre(HasSubstr("no longer needed")));
}

TEST(ReleaseGate, AWaiverThatDoesNothingSaysSo) {
  MatrixResult result = test_matrix();
  result.cases[3].attempts[0].facts.stand_ins = {"identity"};
  const auto notes = [&](const std::string& cases) {
    const Gate gate =
        with_waiver("{rule: real_engines, cells: [" + cases + "], owner: Ada, reason: no image, until: 2026-12-31}");
    const GateResult verdict = judged(gate, {result});
    EXPECT_EQ(verdict.pass, cases.contains(result.cases[3].id));
    return verdict.notes;
  };
  EXPECT_THAT(notes("'produktion.*'"), ElementsAre(HasSubstr("has no effect: no case matches produktion.*")));
  EXPECT_THAT(notes("'" + result.cases[4].id + "'"), ElementsAre(HasSubstr("no longer needed")));
  EXPECT_THAT(notes("'" + result.cases[3].id + "', typo"),
              ElementsAre(HasSubstr("no case matches typo"), HasSubstr("WAIVED")));
  result.cases[4].attempts[0].facts.stand_ins = {"identity"};
  const Gate gate = with_waiver("{rule: real_engines, cells: ['" + result.cases[4].id +
                                "'], owner: Ada, reason: no image, until: 2026-12-31}");
  EXPECT_THAT(judged(gate, {result}).notes, ElementsAre(HasSubstr("is not enough")));
}

TEST(ReleaseGate, AWaiverWithoutCasesIsForTheWholeRule) {
  MatrixResult result = test_matrix();
  for (CaseResult& test : result.cases) test.attempts[0].facts.load_s = 60;
  const GateResult verdict = judged(
      with_waiver("{rule: chaos, owner: Ada, reason: the nightly machine is down, until: 2026-12-01}"), {result});
  EXPECT_TRUE(verdict.pass);
  EXPECT_THAT(render_gate_text(verdict), HasSubstr("WAIVED: chaos"));
}

TEST(ReleaseGate, ThePrintedWaiverWorksAlsoForTheOnlyCase) {
  MatrixResult result = test_matrix();
  result.cases[0].status = result.cases[0].attempts[0].status = Status::kInconclusive;
  for (const std::string& cells : {result.cases[0].id, std::string("*")}) {
    const std::string rules = "name: g\nabout: a test\nrules: [{rule: required_cells, cells: '" + cells + "'}]\n";
    std::string waiver = judged(read_gate(rules, "g.yaml").value(), {result}).rules.at(0).accept;
    EXPECT_EQ(waiver.contains("cells: "), cells == "*") << waiver;
    waiver.replace(waiver.find("YYYY"), std::string_view("YYYY-MM-DD").size(), kToday);
    const auto waived = read_gate(fmt::format("{}waivers: [{}]\n", rules, waiver), "g.yaml");
    EXPECT_TRUE(judged(waived.value(), {result}).pass) << waiver;
  }
}

TEST(ReleaseGate, MistakesHaveTheirPlace) {
  const auto mistake = [](const std::string& text) {
    const auto gate = read_gate(text, "g.yaml");
    EXPECT_FALSE(gate.ok());
    return gate ? "" : gate.error().message();
  };
  const std::string head = "name: g\nabout: a test\nrules:\n";
  EXPECT_THAT(mistake(head + "  - {rule: availabilty, at_least: 99%}"), HasSubstr("g.yaml:4:12"));
  EXPECT_THAT(mistake(head + "  - {rule: availability}"), HasSubstr("at_least"));
  EXPECT_THAT(mistake(head + "  - {rule: chaos, at_least: 1h}\n  - {rule: chaos, at_least: 2h}"),
              HasSubstr("g.yaml:5:12: a rule named chaos already exists"));
  EXPECT_THAT(
      mistake(head + "  - {rule: outages}\nwaivers:\n  - {rule: outage, owner: A, reason: b, until: 2026-01-01}"),
      HasSubstr("did you mean \"outages\"?"));
  EXPECT_THAT(
      mistake(head + "  - {rule: outages}\nwaivers:\n  - {rule: outages, owner: A, reason: b, until: 2026-02-30}"),
      HasSubstr("expected a day"));
  EXPECT_THAT(mistake(head + "  - {rule: outages}\nwaivers:\n  - {rule: outages, reason: b, until: 2026-02-28}"),
              HasSubstr("owner"));
  EXPECT_THAT(
      mistake(head + "  - {rule: outages}\nwaivers:\n  - {rule: outages, owner: ' ', reason: b, until: 2026-02-28}"),
      HasSubstr("g.yaml:6:28: the text is blank"));
}

TEST(ReleaseGate, NothingMayBeSlowerThanInTheLastGoodRelease) {
  const Gate gate = only("  - {rule: no_regression}");
  Evidence evidence = evidence_of({{"release", test_matrix()}}).value();
  const auto rule = [&] { return judge(gate, evidence, day_from(kToday).value()).rules.at(0); };
  EXPECT_THAT(rule().evidence, HasSubstr("use --results"));
  evidence.earlier = EarlierRelease{};
  EXPECT_THAT(rule().evidence, HasSubstr("no earlier release in the results store passed this gate"));
  evidence.earlier->release = "v1";
  for (int run = 0; run < 9; ++run) {
    for (const matrix::CaseResult& test : evidence.cases) {
      const auto figures = figures_of(test.values.back(), test.attempts.back().facts, setup_of(test));
      evidence.earlier->figures.append_range(figures);
    }
  }
  EXPECT_EQ(rule().verdict, RuleVerdict::kFail) << "one run says nothing";
  // Each case as often as it takes to tell.
  const std::vector<matrix::CaseResult> once = evidence.cases;
  for (int run = 0; run < 8; ++run) evidence.cases.append_range(once);
  EXPECT_EQ(rule().verdict, RuleVerdict::kPass) << rule().evidence;
  for (matrix::CaseResult& test : evidence.cases) test.attempts.back().facts.bring_up_s *= 2;
  EXPECT_EQ(rule().verdict, RuleVerdict::kFail);
  EXPECT_THAT(rule().offenders.at(0), HasSubstr("bring-up"));
}

TEST(ReleaseGate, TheOutagesOfAMonthStayWithinItsErrorBudget) {
  const auto rule = [](const std::string& harms) {
    const Gate gate = only("  - {rule: error_budget, at_least: 99.9%, harms: [" + harms + "]}");
    return judged(gate, {test_matrix()}).rules.at(0);
  };
  // 2.1 s each, of 2592 s.
  const RuleResult within = rule("{cells: '*scenario-1', times: 1000}, {cells: '*scenario-2', times: 200}");
  EXPECT_EQ(within.verdict, RuleVerdict::kPass) << within.evidence;
  EXPECT_THAT(within.evidence, HasSubstr("vault.register 42m00s"));
  const RuleResult beyond = rule("{cells: '*scenario-1', times: 1000}, {cells: '*scenario-2', times: 300}");
  EXPECT_EQ(beyond.verdict, RuleVerdict::kFail);
  EXPECT_THAT(beyond.offenders, ElementsAre(HasSubstr("vault.register: 45m30s")));
  const RuleResult unknown = rule("{cells: '*scenario-1', times: 1}, {cells: '*never*', times: 1}");
  EXPECT_EQ(unknown.verdict, RuleVerdict::kFail);
  EXPECT_THAT(unknown.offenders, ElementsAre("no outage was measured in *never*"));
}

TEST(ReleaseGate, IsWrittenForProgramsToo) {
  MatrixResult result = test_matrix();
  set_status(result.cases[3], Status::kNotRun);
  const auto json = nlohmann::json::parse(render_gate_json(judged(committed(), {result})));
  EXPECT_EQ(json.at("format"), "chamber-gate/1");
  EXPECT_EQ(json.at("pass"), false);
  EXPECT_EQ(json.at("rules").at(0).at("verdict"), "fail");
  EXPECT_EQ(json.at("rules").at(0).at("offenders").size(), 1U);
}

}  // namespace
}  // namespace chamber
