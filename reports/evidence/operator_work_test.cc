#include "reports/evidence/operator_work.h"

#include <gmock/gmock.h>

#include "harness/history/events.h"
#include "harness/history/history.h"

namespace chamber {
namespace {

template <typename... Kinds>
OperatorWork work_after(const Kinds&... events) {
  History history;
  (history.events.emplace_back(Instant(), events), ...);
  return operator_work(history);
}

TEST(OperatorWork, NamesEachNodeOnceAndIsNoFindingInAPlannedOperation) {
  const KeySharesEntered first{.node = "vault-0", .is_planned = true};
  const OperatorWork work = work_after(first, KeySharesEntered{.node = "vault-1", .is_planned = true}, first);
  EXPECT_EQ(work.text,
            "chamber entered the key shares on vault-0 and vault-1, as an operator would in a planned operation.");
  EXPECT_FALSE(work.has_stayed_sealed);
  EXPECT_EQ(work_after(NotServed{"it was down"}).text, "");
}

TEST(OperatorWork, BlamesTheSealOnlyIfNothingElseKeptVaultDown) {
  const KeySharesEntered needed{.node = "vault-0", .was_needed = true};
  EXPECT_TRUE(work_after(needed).has_stayed_sealed);
  EXPECT_FALSE(work_after(KeySharesEntered{.node = "vault-0"}).has_stayed_sealed);
  EXPECT_FALSE(work_after(NotServed{"no node took over"}, needed).has_stayed_sealed);
  EXPECT_FALSE(
      work_after(KeySharesEntered{.node = "vault-0", .was_needed = true, .unsealer = "a Job"}).has_stayed_sealed);
}

TEST(OperatorWork, SaysThatChamberStoodInForASupervisor) {
  EXPECT_THAT(work_after(StartRetried{"vault-2"}).text, testing::StartsWith("vault-2 exited during the start"));
}

}  // namespace
}  // namespace chamber
