#include "harness/result/downtime.h"

#include <gtest/gtest.h>

namespace chamber {
namespace {

CheckResult outage_limited_to(const std::string& name, double limit_s) {
  CheckResult check;
  check.check = name;
  check.judgement = Judgement::kPass;
  check.budget = Budget{name, limit_s, 1, "s", "scenario", true};
  return check;
}

TEST(Downtime, HasTheLimitThatItsLongestOutageMayReach) {
  WorkloadTimeline workload;
  workload.name = "w";
  std::vector checks{outage_limited_to("outage w writes", 14), outage_limited_to("outage w reads", 2)};
  EXPECT_EQ(downtime(Verdict::of(checks), workload).limit_s, 14);
  checks.push_back(outage_limited_to("outage w", 9));
  EXPECT_EQ(downtime(Verdict::of(checks), workload).limit_s, 9);
  checks.push_back(outage_limited_to("outage w reads", 0.5));
  EXPECT_EQ(downtime(Verdict::of(checks), workload).limit_s, 0.5) << "the one that was missed";
}

}  // namespace
}  // namespace chamber
