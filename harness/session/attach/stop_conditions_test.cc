#include "harness/session/attach/stop_conditions.h"

#include <gmock/gmock.h>

#include <atomic>

#include "harness/base/eventually.h"

namespace chamber {
namespace {

TEST(StopConditions, ARunStopsOnlyWhenAConditionHoldsLongEnough) {
  const std::stop_source run;
  StopConditions conditions(run, std::chrono::milliseconds(1));
  std::atomic<int> asked = 0;
  const auto flapping = [&]() -> Result<void> {
    return asked++ % 2 == 0 ? Result<void>() : fail(ErrorKind::kUnavailable, "flaps");
  };
  ASSERT_TRUE(conditions.watch(flapping, std::chrono::seconds(30)));
  const auto later = [&]() -> Result<void> {
    return asked < 20 ? Result<void>() : fail(ErrorKind::kUnavailable, "down");
  };
  ASSERT_TRUE(conditions.watch(later));
  EXPECT_FALSE(sleep_until(now() + std::chrono::seconds(20), run.get_token()));
  conditions.stop("a second reason");
  conditions.end();
  EXPECT_EQ(conditions.why_stopped(), "down");
  EXPECT_FALSE(conditions.watch(later)) << "one that is met at once is returned";
}

}  // namespace
}  // namespace chamber
