#include "matrix/run/impact.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace chamber::matrix {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class ImpactOfRun : public testing::Test {
 protected:
  nlohmann::json& add_check(const char* name, const char* judgement, const char* summary) {
    nlohmann::json& checks = result_["verdict"]["results"];
    checks.push_back({{"check", name}, {"judgement", judgement}, {"summary", summary}});
    return checks.back();
  }

  nlohmann::json result_ = nlohmann::json::parse(R"({
    "run": {
      "faults": [{"name": "kill postgres.primary"}, {"name": "kill postgres.primary"}],
      "platform": {"why_stretched": "", "remarks": [
        {"text": "replication is asynchronous", "seen_in": "db.yaml:4", "affects": "postgres data loss"},
        {"text": "postgres has one node", "seen_in": "db.yaml:4", "affects": "postgres downtime"},
        {"text": "vault has one node", "seen_in": "vault.yaml:9", "affects": "vault downtime"},
        {"text": "postgres has secrets in variables", "seen_in": "db.yaml:4"}]}},
    "observed": {"workloads": [
      {"name": "postgres.append", "operations": 100, "fail": 7, "unknown": 2,
       "errors": [{"error": "timeout", "count": 2}, {"error": "refused", "count": 7}]},
      {"name": "vault.register", "operations": 50, "fail": 0, "unknown": 0, "errors": []}]},
    "verdict": {"results": []}})");
};

TEST_F(ImpactOfRun, DescribesABuiltInStackToo) {
  EXPECT_TRUE(impact_of(result_).has_platform);
  result_["run"].erase("platform");
  add_check("no_lost_acks postgres.append", "fail", "3 lost");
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
  add_check("outage postgres.append", "pass", "1 outage, the longest 4.20s")["budget"] = {{"observed", 4.2}};
  add_check("no_lost_acks postgres.append", "pass", "0 lost");
  const Impact impact = impact_of(result_);
  EXPECT_THAT(impact.downtime, ElementsAre("postgres.append: 1 outage, the longest 4.20s"));
  EXPECT_THAT(impact.data_lost, ElementsAre("none"));
  EXPECT_THAT(impact.fixes, ElementsAre("postgres has one node (db.yaml:4)"));
}

TEST_F(ImpactOfRun, DowntimeIsNotBlamedOnAFaultThatIsNotProven) {
  add_check("outage postgres.append", "inconclusive", "1 outage, the longest 4.20s")["budget"] = {{"observed", 4.2}};
  add_check("faults proved", "inconclusive", "0 of 2 faults are proven");
  const Impact impact = impact_of(result_);
  EXPECT_THAT(impact.faults, ElementsAre("kill postgres.primary", "but 0 of 2 faults are proven"));
  EXPECT_THAT(impact.fixes, IsEmpty());
}

TEST_F(ImpactOfRun, LostWritesBringTheWarningAboutReplication) {
  add_check("linearizable vault.register", "pass", "there is an order");
  add_check("no_lost_acks postgres.append", "fail", "3 lost");
  const Impact impact = impact_of(result_);
  EXPECT_THAT(impact.data_lost, ElementsAre("no_lost_acks postgres.append: 3 lost"));
  EXPECT_THAT(impact.fixes, ElementsAre("replication is asynchronous (db.yaml:4)"));
}

TEST_F(ImpactOfRun, AnUndecidedOrUnenforcedCheckIsNotReportedAsNoLoss) {
  add_check("linearizable vault.register", "pass", "no order")["not_enforced"] = "stale reads are allowed";
  add_check("no_lost_acks postgres.append", "inconclusive", "no final read");
  add_check("service restored postgres.append", "fail", "no append was served");
  const Impact impact = impact_of(result_);
  EXPECT_THAT(impact.data_lost, ElementsAre("linearizable vault.register: no order",
                                            "unknown; no_lost_acks postgres.append: no final read"));
  EXPECT_THAT(impact.downtime, ElementsAre("service restored postgres.append failed: no append was served"));
}

TEST_F(ImpactOfRun, DataOfAServiceThatStayedDownIsUnknown) {
  add_check("linearizable vault.register", "pass", "there is an order");
  add_check("service restored vault.register", "fail", "no write was served");
  EXPECT_THAT(impact_of(result_).data_lost, ElementsAre("unknown; the service did not come back"));
}

TEST_F(ImpactOfRun, ConflictsAreServedUnlessTheServiceIsStuck) {
  nlohmann::json& vault = result_["observed"]["workloads"][1];
  vault["fail"] = 9;
  vault["errors"].push_back({{"error", "conflict"}, {"outcome", "fail"}, {"count", 9}});
  EXPECT_EQ(impact_of(result_).clients.at(1), "vault.register: all 50 operations were served");
  add_check("service restored vault.register", "fail", "no cas succeeded");
  EXPECT_EQ(impact_of(result_).clients.at(1), "vault.register: 9 of 50 operations failed, most often with 'conflict'");
}

TEST_F(ImpactOfRun, LostMoneyIsDataLossButAKeptTotalProvesNothing) {
  nlohmann::json& bank = add_check("bank postgres.bank", "pass", "700, not 800");
  EXPECT_THAT(impact_of(result_).data_lost, IsEmpty());
  bank["judgement"] = "fail";
  EXPECT_THAT(impact_of(result_).data_lost, ElementsAre("bank postgres.bank: 700, not 800"));
}

}  // namespace
}  // namespace chamber::matrix
