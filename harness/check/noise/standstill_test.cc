#include "harness/check/noise/standstill.h"

#include <gtest/gtest.h>

#include <iostream>

#include "harness/check/service/outage.h"
#include "harness/check/testing/test_histories.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;

// An operation every 10 ms for 10 s, each answered after `takes`; while the service stands still, in [from, to), none
// is answered, and then all are.
History standing_still(std::int64_t from, std::int64_t to, std::int64_t takes = 5) {
  HistoryBuilder builder;
  for (std::int64_t at = 0; at < 10'000; at += 10) {
    const bool held_up = at + takes > from && at < to;
    builder.add("w", static_cast<std::uint32_t>(at), Function::kWrite, 0, 1, at, held_up ? to + takes : at + takes);
  }
  return builder.history();
}

std::vector<Window> found(const History& history, Duration longer_than = milliseconds(500)) {
  return standstills(history, operations_of(history, "w"), longer_than);
}

TEST(Standstill, IsTheTimeInWhichNobodyWasServed) {
  const auto windows = found(standing_still(3000, 7000));
  ASSERT_EQ(windows.size(), 1U);
  EXPECT_EQ(windows[0].from, at_ms(3000));
  EXPECT_EQ(windows[0].to, at_ms(7000));
}

TEST(Standstill, SlowAnswersThatComeOneAfterTheOtherAreNone) {
  EXPECT_TRUE(found(standing_still(0, 0, 3000)).empty());
}

TEST(Standstill, APauseInTheLoadIsNone) {
  HistoryBuilder builder;
  for (const std::int64_t at : {0, 10, 20, 5000, 5010}) {
    builder.add("w", static_cast<std::uint32_t>(at), Function::kRead, 0, 1, at, at + 5);
  }
  EXPECT_TRUE(found(builder.history()).empty());
}

TEST(Standstill, IsAnOutageAlthoughNothingFailed) {
  const History history = standing_still(3000, 7000);
  const CheckResult result = check_outage(history, {.workload = "w", .at_most = milliseconds(100)});
  EXPECT_EQ(result.judgement, Judgement::kFail);
  EXPECT_NEAR(result.budget->observed, 4, 0.02);
  EXPECT_EQ(check_outage(history, {.workload = "w", .at_most = std::chrono::seconds(5)}).judgement, Judgement::kPass);
  EXPECT_EQ(check_outage(standing_still(0, 0), {.workload = "w", .at_most = milliseconds(1)}).judgement,
            Judgement::kPass);
}

// The definition by going through every moment: from the last answer on, or from the first who then waited, until one
// would have had to ask to be answered as it was as quickly as the quickest who asked in that time.
std::vector<std::pair<Instant, Instant>> twin(const History& history, Duration longer_than) {
  std::vector<std::pair<Instant, Instant>> stretches;
  std::vector<Operation> served;
  for (const Operation& operation : history.operations) {
    if (operation.outcome == Outcome::kOk) served.push_back(operation);
  }
  for (std::int64_t ms = 0; ms < 1000; ++ms) {
    const Instant answered = at_ms(ms);
    if (std::ranges::none_of(served, [&](const Operation& one) { return one.end == answered; })) continue;
    Instant from = kNever;
    Instant before = Instant::min();
    for (const Operation& one : served) {
      if (one.end >= answered) from = std::min(from, one.intended);
      if (one.end < answered) before = std::max(before, one.end);
    }
    from = std::max(from, before);
    Duration quickest = answered - from;
    for (const Operation& one : served) {
      if (one.intended >= from && one.intended < answered) quickest = std::min(quickest, one.end - one.intended);
    }
    if (answered - quickest - from > longer_than) stretches.emplace_back(from, answered - quickest);
  }
  return stretches;
}

TEST(Standstill, AgreesWithItsTwin) {
  for (const std::uint64_t seed : test_seeds()) {
    std::cout << "seed " << seed << "\n";
    Random random(seed);
    int some = 0;
    for (int round = 0; round < kTwinRounds / 10; ++round) {
      HistoryBuilder builder;
      std::int64_t at = 0;
      for (std::uint64_t i = random.below(12); i > 0; --i) {
        at += static_cast<std::int64_t>(random.below(20));
        const auto takes = static_cast<std::int64_t>(random.below(random.chance(0.3) ? 100 : 10));
        builder.add("w", static_cast<std::uint32_t>(i), Function::kRead, 0, 1, at, at + takes,
                    random.chance(0.1) ? Outcome::kUnknown : Outcome::kOk);
      }
      const Duration longer_than = milliseconds(random.below(30));
      const auto expected = twin(builder.history(), longer_than);
      std::vector<std::pair<Instant, Instant>> windows;
      for (const Window& window : found(builder.history(), longer_than)) windows.emplace_back(window.from, window.to);
      some += expected.empty() ? 0 : 1;
      ASSERT_EQ(windows, expected) << "seed " << seed << ", round " << round;
    }
    EXPECT_GT(some, kTwinRounds / 100);
  }
}

}  // namespace
}  // namespace chamber
