#include "reports/matrix/measured.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/matrix/matrix_report.h"
#include "reports/matrix/test_matrices.h"

namespace chamber {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

// Its first case has an outage of 115 s, and no case has a limit.
matrix::MatrixResult matrix_without_limits() {
  matrix::MatrixResult result = test_matrix(1);
  for (matrix::CaseResult& test : result.cases) test.attempts[0].facts.budgets.clear();
  result.cases[0].attempts[0].facts.downtimes = {{"vault.register", 115}};
  return result;
}

TEST(MeasuredLabel, IsForPeopleAndTheCaseHasPassed) {
  const matrix::MatrixResult result = matrix_without_limits();
  EXPECT_EQ(status_label(result.cases[0]), "measured");
  EXPECT_EQ(status_label(result.cases[1]), "passed");
  EXPECT_THAT(
      render_matrix_markdown(result),
      AllOf(StartsWith("### ✅ measured"), HasSubstr("6 of 6 cases passed (1 measured"), HasSubstr("✅ 1 measured")));
  EXPECT_THAT(render_matrix_html(result), HasSubstr("release: measured"));
  EXPECT_THAT(render_matrix_junit(result, "out"), AllOf(HasSubstr(kMeasuredReason), Not(HasSubstr("<failure"))));
  EXPECT_EQ(result.verdict(), "pass");
  EXPECT_EQ(result.count(matrix::Status::kPassed), 6U);
}

TEST(MeasuredLabel, OnlyALimitOnTheSameWorkloadsDowntimeRemovesIt) {
  for (const auto& [budget, is_measured] :
       {std::pair("outage vault.register writes", false), std::pair("recovery vault.register", false),
        std::pair("served_again vault.register", false), std::pair("outage postgres.append", true),
        std::pair("latency vault.register p99", true)}) {
    matrix::CaseResult test = matrix_without_limits().cases[0];
    test.attempts[0].facts.budgets = {{budget, 200, 115, "s", true}};
    EXPECT_EQ(is_only_measured(test), is_measured) << budget;
  }
}

TEST(MeasuredLabel, NeverHidesAFailureOrALimitThatWasMet) {
  matrix::MatrixResult result = matrix_without_limits();
  result.cases[1] = test_matrix(1).cases[1];
  EXPECT_THAT(render_matrix_markdown(result), AllOf(StartsWith("### ✅ pass"), HasSubstr("✅ 1 measured")));
  result = matrix_without_limits();
  result.cases[0].status = result.cases[0].attempts[0].status = matrix::Status::kFailed;
  EXPECT_EQ(status_label(result.cases[0]), "failed");
  EXPECT_FALSE(is_only_measured(result));
}

}  // namespace
}  // namespace chamber
