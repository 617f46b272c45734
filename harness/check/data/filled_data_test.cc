#include "harness/check/data/filled_data.h"

#include <gtest/gtest.h>

namespace chamber {
namespace {

TEST(FilledData, PassesOnlyIfTheWholeSampleWasReadAndFound) {
  History history;
  history.events = {{{}, EventKind::kNote, "filled_data vault", "it is sealed"}};
  EXPECT_EQ(check_filled_data(history, "vault").judgement, Judgement::kInconclusive);
  history.events[0].kind = EventKind::kHeld;
  EXPECT_EQ(check_filled_data(history, "vault").judgement, Judgement::kPass);
  history.events.insert(history.events.begin(), {{}, EventKind::kBroken, "filled_data vault", "a secret"});
  const CheckResult result = check_filled_data(history, "vault");
  EXPECT_EQ(result.judgement, Judgement::kFail);
  EXPECT_NE(result.violation(ViolationClass::kLost), nullptr);
}

}  // namespace
}  // namespace chamber
