#include "reports/assess/findings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "reports/assess/assess_report.h"
#include "reports/matrix/test_matrices.h"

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

TEST(Assessments, HaveTheVerdictOfTheirMatrixWhateverTheyFound) {
  using enum matrix::Status;
  for (const auto& [status, word] : {std::pair(kPassed, "PASS: "), std::pair(kFailed, "FAIL: "),
                                     std::pair(kInconclusive, "INCONCLUSIVE: "), std::pair(kError, "ERROR: ")}) {
    Assessment all{.outcomes = {outcome_with("a", Found::kStall, 1)}, .tested = {}, .result = test_matrix(1)};
    set_status(all.result.cases.front(), status);
    EXPECT_THAT(to_terminal(assessment_document(all, true)), testing::StartsWith(word));
    EXPECT_EQ(nlohmann::json::parse(render_assessment_json(all)).at("exit_code"), all.result.exit_code());
  }
}

TEST(Assessments, NameAFailureThatLeftNoReport) {
  matrix::MatrixResult result = test_matrix(1);
  result.cases.resize(1);
  set_status(result.cases.front(), matrix::Status::kFailed);
  const std::vector<AssessFinding> found = ranked_findings(outcomes_of(result, "/no/such/directory"));
  ASSERT_EQ(found.size(), 1U);
  EXPECT_THAT(found.front().text, testing::HasSubstr("The run failed: linearizable vault.register"));
}

}  // namespace
}  // namespace chamber
