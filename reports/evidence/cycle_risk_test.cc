#include "reports/evidence/cycle_risk.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace chamber {
namespace {

std::string risk_of_pass(double detection_s, double limit_s) {
  Report report;
  report.plan.cycles = {{0.5, 1, "etcd"}, {6, 12, "the ttl is 12 s"}};
  WorkloadTimeline& workload = report.timeline.workloads.emplace_back();
  workload.name = "w";
  OutageSpan& outage = workload.outages.emplace_back();
  outage.end_s = detection_s + 0.5;
  outage.parts = {{OutagePhase::kDetection, 0, detection_s}};
  CheckResult& check = report.verdict.results.emplace_back();
  check.check = "outage w";
  check.budget = Budget{check.check, limit_s, outage.end_s, "s", "scenario"};
  return cycle_risk_sentence(report);
}

TEST(CycleRisk, IsStatedOnlyIfTheTimeoutCanExceedTheLimit) {
  EXPECT_THAT(risk_of_pass(7, 8), testing::HasSubstr("the ttl is 12 s, so w can be down for about 12.5 s"));
  EXPECT_EQ(risk_of_pass(7, 13), "");
  EXPECT_EQ(risk_of_pass(1, 3), "") << "a switchover does not wait for the ttl";
}

}  // namespace
}  // namespace chamber
