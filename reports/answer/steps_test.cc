#include "reports/answer/steps.h"

#include <gmock/gmock.h>

namespace chamber {
namespace {

TEST(StepSentences, NameTheStepThatAnOutageBeganWithOrDuring) {
  Timeline timeline;
  timeline.faults = {{"run pause", 2, 26, true, "", "run"}, {"kill postgres-0", 10, 13, true, "", "kill"}};
  const auto command = [](const char* title, double start_s) {
    return StepSpan{title, false, "", start_s, 1, 0, 1, ""};
  };
  const std::vector steps{command("the step \"pause\"", 2), command("the undo of the step \"pause\"", 25)};
  timeline.workloads.emplace_back().name = "w";
  const auto for_outage_at = [&](double start_s) {
    OutageSpan& outage = timeline.workloads.front().outages.emplace_back();
    outage.start_s = start_s;
    outage.end_s = 2 * start_s;  // the longest so far
    return step_sentences(timeline, steps);
  };
  EXPECT_EQ(step_sentences(timeline, steps), "");
  EXPECT_EQ(for_outage_at(1), "");
  EXPECT_EQ(for_outage_at(2.5), "The outage of w at 2.5 s began with the step \"pause\".");
  EXPECT_EQ(for_outage_at(10), "The outage of w at 10.0 s began while the step \"pause\" was in effect.");
  EXPECT_EQ(for_outage_at(25.5), "The outage of w at 25.5 s began with the undo of the step \"pause\".");
  EXPECT_EQ(for_outage_at(40), "");
}

}  // namespace
}  // namespace chamber
