#include "scenarios/runner/state_watch.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace chamber {
namespace {

TEST(SnapshotTimesOfALoad, GrowWhileItsTroubleLastsAndBeginAgainAfterIt) {
  const Instant zero(std::chrono::hours(1));
  SnapshotTimes times;
  std::vector<int> due;
  load::LoadProgress seen;
  for (int second = 0; second < 60; ++second) {
    const Instant at = zero + std::chrono::seconds(second);
    if (second == 3 || (second >= 10 && second < 30)) seen.last_failure = at;
    seen.longest_wait = std::chrono::seconds(second >= 50 && second < 54 ? 1 : 0);
    if (times.is_due({seen}, at)) due.push_back(second);
  }
  EXPECT_THAT(due, testing::ElementsAre(12, 16, 28, 52));
}

}  // namespace
}  // namespace chamber
