#include "matrix/run/impact.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace chamber::matrix {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class ImpactOfRun : public testing::Test {
 protected:
  void SetUp() override {
    result_.run.faults.resize(2, {"kill postgres.primary", "", ""});
    result_.run.platform.emplace(RunRecord::Platform{.file = ""}).remarks = {
        {"replication is asynchronous", "db.yaml:4", "postgres data loss"},
        {"postgres has one node", "db.yaml:4", "postgres downtime"},
        {"vault has one node", "vault.yaml:9", "vault downtime"},
        {"postgres has secrets in variables", "db.yaml:4"}};
    WorkloadTimeline& postgres = result_.observed.workloads.emplace_back();
    postgres.name = "postgres.append";
    postgres.ok = 91;
    postgres.fail = 7;
    postgres.unknown = 2;
    postgres.errors = {{"timeout", Outcome::kUnknown, 2}, {"refused", Outcome::kFail, 7}};
    WorkloadTimeline& vault = result_.observed.workloads.emplace_back();
    vault.name = "vault.register";
    vault.ok = 50;
  }

  CheckResult& add_check(const char* name, Judgement judgement, const char* summary) {
    CheckResult& check = result_.verdict.results.emplace_back();
    check.check = name;
    check.judgement = judgement;
    check.summary = summary;
    check.operations = 50;
    return check;
  }

  RunResult result_;
};

TEST_F(ImpactOfRun, DescribesABuiltInStackToo) {
  EXPECT_TRUE(impact_of(result_).has_platform);
  result_.run.platform.reset();
  add_check("no_lost_acks postgres.append", Judgement::kFail, "3 lost");
  const Impact impact = impact_of(result_);
  EXPECT_FALSE(impact.has_platform);
  EXPECT_THAT(impact.data_lost, ElementsAre("no_lost_acks postgres.append: 3 lost"));
}

TEST_F(ImpactOfRun, ClaimsNothingThatNoCheckMeasured) {
  const Impact impact = impact_of(result_);
  EXPECT_THAT(impact.faults, ElementsAre("kill postgres.primary"));
  EXPECT_THAT(impact.clients, ElementsAre("postgres.append: 9 of 100 operations failed, most often with 'refused'",
                                          "vault.register: all 50 operations were served"));
  EXPECT_THAT(impact.downtime, IsEmpty());
  EXPECT_THAT(impact.data_lost, IsEmpty());
  EXPECT_THAT(impact.fixes, IsEmpty());
}

TEST_F(ImpactOfRun, DowntimeBringsOnlyTheWarningsOfTheComponentThatWasHit) {
  add_check("outage postgres.append", Judgement::kPass, "1 outage, the longest 4.20s").budget.emplace().observed = 4.2;
  add_check("no_lost_acks postgres.append", Judgement::kPass, "0 lost");
  const Impact impact = impact_of(result_);
  EXPECT_THAT(impact.downtime, ElementsAre("postgres.append: 1 outage, the longest 4.20s"));
  EXPECT_THAT(impact.data_lost, ElementsAre("none"));
  EXPECT_THAT(impact.fixes, ElementsAre("postgres has one node (db.yaml:4)"));
}

TEST_F(ImpactOfRun, DowntimeIsNotBlamedOnAFaultThatIsNotProven) {
  add_check("outage postgres.append", Judgement::kInconclusive, "1 outage, the longest 4.20s")
      .budget.emplace()
      .observed = 4.2;
  add_check("faults proved", Judgement::kInconclusive, "0 of 2 faults are proven");
  const Impact impact = impact_of(result_);
  EXPECT_THAT(impact.faults, ElementsAre("kill postgres.primary", "but 0 of 2 faults are proven"));
  EXPECT_THAT(impact.fixes, IsEmpty());
}

TEST_F(ImpactOfRun, LostWritesBringTheWarningAboutReplication) {
  add_check("linearizable vault.register", Judgement::kPass, "there is an order");
  add_check("no_lost_acks postgres.append", Judgement::kFail, "3 lost");
  const Impact impact = impact_of(result_);
  EXPECT_THAT(impact.data_lost, ElementsAre("no_lost_acks postgres.append: 3 lost"));
  EXPECT_THAT(impact.fixes, ElementsAre("replication is asynchronous (db.yaml:4)"));
}

TEST_F(ImpactOfRun, AnUndecidedOrUnenforcedCheckIsNotReportedAsNoLoss) {
  add_check("linearizable vault.register", Judgement::kPass, "no order").not_enforced = "stale reads are allowed";
  add_check("no_lost_acks postgres.append", Judgement::kInconclusive, "no final read");
  add_check("service restored postgres.append", Judgement::kFail, "no append was served");
  const Impact impact = impact_of(result_);
  EXPECT_THAT(impact.data_lost, ElementsAre("unknown; linearizable vault.register: no order",
                                            "unknown; no_lost_acks postgres.append: no final read"));
  EXPECT_THAT(impact.downtime, ElementsAre("service restored postgres.append failed: no append was served"));
}

TEST_F(ImpactOfRun, DataOfAServiceThatStayedDownIsUnknown) {
  add_check("linearizable vault.register", Judgement::kPass, "there is an order");
  add_check("service restored vault.register", Judgement::kFail, "no write was served");
  EXPECT_THAT(impact_of(result_).data_lost, ElementsAre("unknown; the service did not come back"));
}

TEST_F(ImpactOfRun, ConflictsAreServedUnlessTheServiceIsStuck) {
  WorkloadTimeline& vault = result_.observed.workloads[1];
  vault.ok = 41;
  vault.fail = 9;
  vault.errors.push_back({"conflict", Outcome::kFail, 9});
  EXPECT_EQ(impact_of(result_).clients.at(1), "vault.register: all 50 operations were served");
  add_check("service restored vault.register", Judgement::kFail, "no cas succeeded");
  EXPECT_EQ(impact_of(result_).clients.at(1), "vault.register: 9 of 50 operations failed, most often with 'conflict'");
}

TEST_F(ImpactOfRun, LostMoneyIsDataLossButAKeptTotalProvesNothing) {
  CheckResult& bank = add_check("bank postgres.bank", Judgement::kPass, "700, not 800");
  EXPECT_THAT(impact_of(result_).data_lost, IsEmpty());
  bank.judgement = Judgement::kFail;
  EXPECT_THAT(impact_of(result_).data_lost, ElementsAre("bank postgres.bank: 700, not 800"));
}

}  // namespace
}  // namespace chamber::matrix
