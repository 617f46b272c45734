#include "harness/check/recovery/self_heals.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "harness/check/recovery/service_restored.h"
#include "harness/check/testing/made_up_load.h"
#include "harness/history/events.h"

namespace chamber {
namespace {

TEST(SelfHeals, AnOutageThatEndsPassesHoweverLongItIs) {
  EXPECT_EQ(check_self_heals(MadeUpLoad(20).history, "w").judgement, Judgement::kPass);
  EXPECT_EQ(check_self_heals(MadeUpLoad(20).refuse(5, 35).history, "w").judgement, Judgement::kPass);
  EXPECT_EQ(check_self_heals(MadeUpLoad(20).history, "another").judgement, Judgement::kInconclusive);
}

TEST(SelfHeals, AnOutageAtTheEndFailsOnceItHasLasted) {
  const CheckResult down = check_self_heals(MadeUpLoad(20).refuse(5, 40).history, "w");
  EXPECT_EQ(down.judgement, Judgement::kFail);
  ASSERT_NE(down.violation(ViolationClass::kDown), nullptr);
  EXPECT_TRUE(down.violation(ViolationClass::kDown)->ongoing);
  const CheckResult blip = check_self_heals(MadeUpLoad(20).refuse(5, 9).refuse(39, 40).history, "w");
  EXPECT_EQ(blip.judgement, Judgement::kInconclusive);
  EXPECT_EQ(blip.undecided, Undecided::kTooShort);
}

TEST(SelfHeals, ErrorsFromBeforeTheFaultAreNoExcuse) {
  MadeUpLoad load(20);
  load.refuse(0, 40, [](const Operation& one) { return one.process % 3 == 0; });
  EXPECT_NE(check_service_restored(load.history, "w").judgement, Judgement::kFail);
  EXPECT_EQ(check_self_heals(load.history, "w").judgement, Judgement::kFail);
}

TEST(SelfHeals, DoesNotDenyTheKeySharesOfAPlannedOperation) {
  MadeUpLoad load(20);
  load.refuse(5, 12).history.events.emplace_back(MadeUpLoad::at(11), KeySharesEntered{"vault-0", true});
  load.history.sort();
  const CheckResult result = check_self_heals(load.history, "w");
  EXPECT_EQ(result.judgement, Judgement::kPass);
  EXPECT_TRUE(result.summary.contains("key shares"));
}

TEST(SelfHeals, HelpFailsOnlyIfItCameDuringAnOutage) {
  const auto helped_at = [](double time) {
    MadeUpLoad load(20);
    load.refuse(5, 12).history.events.emplace_back(MadeUpLoad::at(time), Intervention{"vault", "chamber unsealed it"});
    load.history.sort();
    return check_self_heals(load.history, "w");
  };
  EXPECT_EQ(helped_at(11).judgement, Judgement::kFail);
  EXPECT_EQ(helped_at(11).summary, "chamber unsealed it");
  EXPECT_EQ(helped_at(20).judgement, Judgement::kPass);
}

}  // namespace
}  // namespace chamber
