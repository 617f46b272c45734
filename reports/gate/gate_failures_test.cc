// What fails a run fails every gate that is given it, unless a waiver names it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "reports/gate/gate.h"
#include "reports/matrix/matrix_report.h"
#include "reports/matrix/test_matrices.h"

namespace chamber {
namespace {

class GateFailures : public testing::Test {
 protected:
  [[nodiscard]] GateResult gate(const std::string& rules, const std::string& waivers = "") const {
    std::vector<GivenResult> given{{"matrix", matrix::matrix_result_from_json(to_json(matrix_), "matrix").value()}};
    given.append_range(runs_);
    const std::string text = fmt::format("name: g\nabout: x\nrules: [{}]\nwaivers: [{}]", rules, waivers);
    return judge(read_gate(text, "gate.yaml").value(), evidence_of(given).value(), day_from("2026-11-21").value());
  }
  static std::string waiver(const std::string& rule, const std::string& cells = "'development.minimal.*'") {
    return fmt::format("{{rule: {}, cells: [{}], owner: Ada, reason: x, until: 2026-12-31}}", rule, cells);
  }
  matrix::CaseResult& test() { return matrix_.cases.front(); }
  matrix::Facts& facts() { return test().attempts.front().facts; }
  void miss_a_limit() {
    set_status(test(), matrix::Status::kFailed);
    facts().violations.clear();
    test().attempts.front().why = "latency vault.register p99: too slow";
  }

  static constexpr const char* kAge = "{rule: age, at_most: 24h}";
  static constexpr const char* kRequired = "{rule: required_cells}";
  matrix::MatrixResult matrix_ = test_matrix(1);
  std::vector<GivenResult> runs_;
};

TEST_F(GateFailures, AFailedSafetyCheckOfAnOptionalCaseIsANo) {
  set_status(test(), matrix::Status::kFailed);
  test().required = false;
  EXPECT_FALSE(gate(kAge).pass);
  EXPECT_FALSE(gate(kRequired).pass);
  EXPECT_THAT(render_gate_text(gate(kAge)), testing::HasSubstr("{rule: safety, cells: [\"" + test().id + "\"], owner"));
  EXPECT_TRUE(gate(kAge, waiver("safety")).pass);
  EXPECT_FALSE(gate(kAge, waiver("safety", "'staging.*'")).pass);
  miss_a_limit();
  EXPECT_TRUE(gate(kRequired).pass);
}

TEST_F(GateFailures, AnOptionalCaseWhoseServiceStaysDownIsANo) {
  test().required = false;
  miss_a_limit();
  facts().downtimes = {{.workload = "vault.register", .seconds = 30, .ended = false}};
  EXPECT_FALSE(gate(kRequired).pass);
}

TEST_F(GateFailures, OnlyAWaiverOfSafetyCoversAFailedSafetyCheck) {
  const std::string rules = "{rule: required_cells}, {rule: chaos, at_least: 1m}";
  set_status(test(), matrix::Status::kFailed);
  EXPECT_FALSE(gate(rules, waiver("required_cells") + ", " + waiver("chaos")).pass);
  EXPECT_FALSE(
      gate("{rule: age, name: safety, at_most: 24h}", "{rule: safety, owner: A, reason: x, until: 2027-01-01}").pass);
  EXPECT_TRUE(gate(rules, waiver("safety")).pass);
  matrix_.cases.resize(1);
  EXPECT_TRUE(gate(kRequired, waiver("safety")).pass);
  miss_a_limit();
  EXPECT_FALSE(gate(kRequired, waiver("safety")).pass);
}

TEST_F(GateFailures, AFailedRequiredCaseIsANoWithoutTheRuleRequiredCells) {
  miss_a_limit();
  EXPECT_FALSE(gate(kAge).pass);
  EXPECT_FALSE(gate("{rule: required_cells, cells: 'staging.*'}").pass);
  EXPECT_TRUE(gate(kAge, waiver("failed_cells")).pass);
  EXPECT_TRUE(gate(kRequired, waiver("required_cells")).pass);
}

TEST_F(GateFailures, ARequiredCaseWithoutAVerdictIsANoWithoutTheRuleRequiredCells) {
  for (const matrix::Status status : {matrix::Status::kInconclusive, matrix::Status::kError}) {
    set_status(test(), status);
    EXPECT_FALSE(gate(kAge).pass) << to_string(status);
    EXPECT_TRUE(gate(kAge, waiver("failed_cells")).pass) << to_string(status);
  }
}

TEST_F(GateFailures, AnOptionalCaseIsRequiredOnceItsRunIsNamed) {
  miss_a_limit();
  runs_.push_back({"run", {.matrix = "run", .about = "", .digest = "", .cases = {test()}}, true});
  test().required = false;
  EXPECT_FALSE(gate(kRequired).pass);
}

// 0.8.0 did not enforce the checks of data with asynchronous replication.
TEST_F(GateFailures, AStoredPassWithLostWritesIsANoUnlessLostSinceAcceptedThem) {
  facts().downtimes = {{.workload = "postgres.append", .lost_writes = 32, .data_loss = LossState::kLost}};
  EXPECT_FALSE(gate(kRequired).pass);
  EXPECT_THAT(render_gate_text(gate(kRequired)), testing::HasSubstr("postgres.append had 32 lost writes"));
  facts().budgets.push_back({"lost_since postgres.append", 5, 2.9, "s", true});
  EXPECT_TRUE(gate(kRequired).pass);
}

TEST_F(GateFailures, EveryHeadlineNamesAStandIn) {
  EXPECT_THAT(render_gate_text(gate(kAge)), testing::StartsWith("PASSED: Rules met: 1 of 1.\n"));
  facts().stand_ins = {"identity"};
  EXPECT_THAT(
      render_gate_text(gate(kAge)),
      testing::StartsWith("PASSED: Rules met: 1 of 1. A stand-in or a deliberately broken server played identity.\n"));
  EXPECT_EQ(cases_text(matrix_), "6 of 6 cases passed (with a stand-in for identity)");
  for (const std::string& text : {render_gate_markdown(gate(kAge)), render_matrix_markdown(matrix_)})
    EXPECT_THAT(text.substr(0, text.find('\n')), testing::HasSubstr("stand-in for identity"));
  EXPECT_THAT(render_matrix_junit(matrix_, "/out"), testing::HasSubstr("name=\"stand-in\" value=\"identity\""));
}

}  // namespace
}  // namespace chamber
