#include "reports/assess/pictures.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/matrix/test_matrices.h"

namespace chamber {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;

Assessment pictured_assessment() {
  const FailureOutcome brief{.failure = "a", .about = "A brief one.", .down_s = 2, .lost = 0};
  FailureOutcome lasting{.failure = "b", .about = "A long one.", .down_s = 35, .is_lower_bound = true, .lost = 7};
  lasting.parts = {{OutagePhase::kDetection, 10, 40}, {OutagePhase::kRouting, 40, 45}};
  lasting.loss_is_lower_bound = true;
  lasting.path = {"postgres", {{"PostgreSQL", {"<db1>"}}}};
  return {.outcomes = {brief, lasting}, .tested = {}, .result = test_matrix(1)};
}

TEST(AssessmentPictures, ShowTheHostsAndThenTheLongestOutageInItsParts) {
  const std::string page = to_html(assessment_document(pictured_assessment(), false));
  EXPECT_THAT(page, ContainsRegex("<li>&lt;db1&gt;</li>.*A long one.*at least 35 s.*at least 7.*A brief one"));
  EXPECT_THAT(page, HasSubstr(R"(class="part-routing" x="75.00%" y="3" width="12.50%")"));
}

TEST(AssessmentPictures, GiveAFixASecondBarAtItsFailure) {
  Assessment all = pictured_assessment();
  FailureOutcome fixed = all.outcomes.back();
  fixed.down_s = 12;
  fixed.is_lower_bound = false;
  all.trials.emplace().push_back({{.title = "ttl: 20", .failure = "b"}, {{"b", {all.outcomes.back()}, {fixed}}}});
  Document document;
  add_failure_table(document, all, true);
  EXPECT_THAT(to_html(document), ContainsRegex("A long one.*with ttl: 20.*>12 s<.*A brief one"));
}

}  // namespace
}  // namespace chamber
