#include "reports/assess/chart_causes.h"

#include <gmock/gmock.h>

#include "reports/assess/chart_fixes.h"
#include "reports/run/report.h"

namespace chamber {
namespace {

class ChartCauses : public testing::Test {
 protected:
  void warn(const Weakness& weakness, const std::string& text = "weak", const std::string& object = "Cluster db/a") {
    if (!report_.record.platform) report_.record.platform.emplace(RunRecord::Platform{.file = ""});
    report_.record.platform->remarks.push_back({text, object, "", "", weakness});
  }
  FailureOutcome assessed(const std::string& failure, const AssessFinding& finding,
                          const std::vector<OutagePart>& parts = {}) {
    FailureOutcome outcome{.failure = failure, .about = "It fails.", .findings = {finding}, .parts = parts};
    add_chart_causes(report_, outcome);
    return outcome;
  }

  Report report_;
  const AssessFinding outage_{.failure = "", .text = "Down.", .is_outage = true};
  const AssessFinding loss_{.kind = AssessFinding::Kind::kData, .failure = "", .text = "Lost.", .is_loss = true};
  const Weakness shutdown_{.failures = {"postgres-*"},
                           .evidence = Weakness::Evidence::kLongShutdown,
                           .cause = "it waits",
                           .timer_s = 180,
                           .field = "spec.smartShutdownTimeout",
                           .value = "0",
                           .edit = {.key = "cluster.smartShutdownTimeout",
                                    .advice = "Set it in values.yaml.",
                                    .snippet = "cluster:\n  smartShutdownTimeout: 0\n",
                                    .set = "values.db.cluster.smartShutdownTimeout=0"}};
};

TEST_F(ChartCauses, NeedTheirFailureAndTheirEvidence) {
  warn(shutdown_);
  const auto setting = [&](const std::string& failure, OutagePhase phase, double length_s) {
    return assessed(failure, outage_, {{phase, 0, length_s}}).findings.front().setting;
  };
  EXPECT_EQ(setting("postgres-pod-deleted", OutagePhase::kShutdown, 181), "cluster.smartShutdownTimeout");
  EXPECT_EQ(setting("postgres-pod-deleted", OutagePhase::kShutdown, 20), "");
  EXPECT_EQ(setting("postgres-pod-deleted", OutagePhase::kUnattributed, 181), "");
  EXPECT_EQ(setting("vault-pod-deleted", OutagePhase::kShutdown, 181), "");
}

TEST_F(ChartCauses, ALossIsBlamedOnReplicationOnlyAfterAFailover) {
  warn({.failures = {"*"}, .cause = "it is asynchronous", .edit = {.advice = "Set it."}});
  report_.timeline.roles = {{"postgres.primary", "postgres-0", 0, 5}, {"postgres.primary", "postgres-0", 9, 20}};
  EXPECT_FALSE(assessed("postgres-dies", loss_).findings.front().weakness);
  report_.timeline.roles.back().holder = "postgres-1";
  EXPECT_EQ(assessed("postgres-dies", loss_).findings.front().cause.because,
            "That is because it is asynchronous. Set it.");
  EXPECT_FALSE(assessed("postgres-dies", outage_).findings.front().weakness);
}

TEST_F(ChartCauses, AMissingAutoUnsealIsNamedIfVaultStayedSealedAndIsNeverTried) {
  warn({.failures = {"vault-*"},
        .evidence = Weakness::Evidence::kSealed,
        .cause = "no seal",
        .edit = {.advice = "Add."}});
  EXPECT_FALSE(assessed("vault-loses-power", outage_).findings.front().weakness);
  report_.help.has_stayed_sealed = true;
  const FailureOutcome sealed = assessed("vault-loses-power", outage_);
  EXPECT_EQ(sealed.findings.front().cause.because, "That is because no seal. Add.");
  EXPECT_THAT(chart_fixes({sealed}, {}), testing::IsEmpty());
}

TEST_F(ChartCauses, OnlyUnconfirmedWarningsRemainAndEachOnce) {
  warn(shutdown_);
  warn({}, "secrets", "Pod sso/sso-x1");
  const FailureOutcome other = assessed("postgres-dies", outage_);
  EXPECT_THAT(unconfirmed_warnings({other}), testing::ElementsAre("weak (Cluster db/a)", "secrets (Pod sso/sso-x1)"));
  warn({}, "secrets", "Pod sso/sso-y2");
  const FailureOutcome deleted = assessed("postgres-pod-deleted", outage_, {{OutagePhase::kShutdown, 0, 180}});
  EXPECT_THAT(unconfirmed_warnings({other, deleted}), testing::ElementsAre("secrets (Pod sso/sso-x1)"));
}

TEST_F(ChartCauses, AConfirmedWeaknessIsTriedAgainstEveryFailureOfItsServer) {
  warn(shutdown_);
  std::vector<FailureOutcome> all{assessed("postgres-dies", outage_), assessed("vault-dies", outage_)};
  EXPECT_THAT(chart_fixes(all, {}), testing::IsEmpty());
  all.push_back(assessed("postgres-pod-deleted", outage_, {{OutagePhase::kShutdown, 0, 180}}));
  const std::vector<FixProposal> fixes = chart_fixes(all, {"postgres-dies", "postgres-stalls", "vault-stalls"});
  ASSERT_EQ(fixes.size(), 1U);
  EXPECT_THAT(fixes.front().failures, testing::ElementsAre("postgres-dies", "postgres-pod-deleted"));
  EXPECT_THAT(fixes.front().not_tried, testing::ElementsAre("postgres-stalls"));
  EXPECT_THAT(fixes.front().overrides, testing::ElementsAre(shutdown_.edit.set));
  EXPECT_EQ(fixes.front().instructions.at(0).snippet, shutdown_.edit.snippet);

  const auto read_back = [&](std::optional<std::size_t> fix, bool is_cured) {
    FailureOutcome outcome = all.front();
    if (is_cured) outcome.remarks.clear();
    read_back_chart_fixes(all, fixes, {fix, "postgres-dies"}, outcome);
    return outcome.no_verdict;
  };
  EXPECT_EQ(read_back(0, true), "");
  EXPECT_EQ(read_back(std::nullopt, false), "");
  EXPECT_THAT(read_back(0, false), testing::HasSubstr("did not have `spec.smartShutdownTimeout: 0`"));
  EXPECT_THAT(read_back(std::nullopt, true), testing::HasSubstr("still had"));
}

}  // namespace
}  // namespace chamber
