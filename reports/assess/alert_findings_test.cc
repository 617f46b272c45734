#include "reports/assess/alert_findings.h"

#include <gmock/gmock.h>

namespace chamber {
namespace {

// The fault comes at 10 s, and the outage lasts until 50 s.
class JudgedAlerts : public testing::Test {
 protected:
  AlertJudgement judged(std::vector<AlertRuleTimeline::Span> spans) {
    report_.timeline.faults.emplace_back().start_s = 10;
    report_.alert_rules = {{"Down", "up == 0", std::move(spans)}};
    OutageSpan outage;
    outage.start_s = 10;
    outage.end_s = 50;
    return judge_alerts(report_, &outage);
  }

  Report report_;
};

TEST_F(JudgedAlerts, OneThatFiresDuringTheOutageCounts) {
  const AlertJudgement all = judged({{"inactive", 0, 20}, {"pending", 20, 30}, {"firing", 30, 60}});
  EXPECT_THAT(all.first, testing::StartsWith("Down, after 20"));
  EXPECT_FALSE(all.is_unnoticed);
}

TEST_F(JudgedAlerts, OneThatIsOnlyPendingIsNamed) {
  const AlertJudgement all = judged({{"inactive", 0, 20}, {"pending", 20, 60}});
  EXPECT_TRUE(all.is_unnoticed);
  EXPECT_THAT(all.note, testing::HasSubstr("`for`: Down."));
}

TEST_F(JudgedAlerts, OneThatWasPendingBeforeTheFaultDoesNotCount) {
  const AlertJudgement all = judged({{"pending", 0, 30}, {"firing", 30, 60}});
  EXPECT_EQ(all.first, "none");
  EXPECT_THAT(all.not_tested, testing::ElementsAre("the alert Down: it was active before the failure"));
}

TEST_F(JudgedAlerts, NothingIsSaidWhilePrometheusDoesNotAnswer) {
  const AlertJudgement all = judged({{"inactive", 0, 12}, {"unknown", 12, 60}});
  EXPECT_EQ(all.first, "not known");
  EXPECT_FALSE(all.is_unnoticed);
}

TEST_F(JudgedAlerts, AServerWithoutAMonitorIsAFindingUnlessTheTestIsToBlame) {
  report_.unscraped = {{"vault", "no monitor selects it"}};
  EXPECT_EQ(judged({{"inactive", 0, 60}}).unscraped,
            "Prometheus has no metrics of vault, because no monitor selects it.");
  report_.unscraped = {{"vault", "its monitor has relabelings", true}};
  const AlertJudgement all = judged({{"inactive", 0, 60}});
  EXPECT_EQ(all.unscraped, "");
  EXPECT_FALSE(all.is_unnoticed);
  EXPECT_THAT(all.not_tested, testing::ElementsAre("the alerts for vault: its monitor has relabelings"));
}

}  // namespace
}  // namespace chamber
