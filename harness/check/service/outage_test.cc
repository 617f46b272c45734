#include "harness/check/service/outage.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <set>

#include "harness/check/testing/test_histories.h"
#include "harness/check/windows.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;
using testing::Contains;
using testing::HasSubstr;

// One operation every 10 ms for 10 s; those intended in [from, to) fail.
HistoryBuilder steady(std::int64_t from, std::int64_t to) {
  HistoryBuilder builder;
  for (std::int64_t at = 0; at < 10'000; at += 10) {
    builder.add("w", static_cast<std::uint32_t>(at), Function::kWrite, 0, 1, at, at + 5,
                at >= from && at < to ? Outcome::kUnknown : Outcome::kOk);
  }
  return builder;
}

TEST(Outage, IsFromTheFirstFailureToTheStartOfSustainedSuccess) {
  HistoryBuilder builder = steady(3000, 5100);
  const auto outages = find_outages(builder.history(), {.workload = "w"});
  ASSERT_EQ(outages.size(), 1);
  EXPECT_EQ(outages[0].from, at_ms(3000));
  EXPECT_EQ(outages[0].to, at_ms(5100));
  EXPECT_EQ(outages[0].failed, 210);
}

TEST(Outage, OfWritesAloneWhileReadsAreServed) {
  HistoryBuilder builder = steady(3000, 5100);
  for (std::int64_t at = 0; at < 10'000; at += 10) {
    builder.add("w", static_cast<std::uint32_t>(20'000 + at), Function::kRead, 0, 1, at, at + 5);
  }
  const auto judge = [&](Which which) {
    return check_outage(builder.history(), {.workload = "w", .which = which, .at_most = milliseconds(100)});
  };
  EXPECT_EQ(judge(Which::kReads).judgement, Judgement::kPass);
  EXPECT_EQ(judge(Which::kWrites).judgement, Judgement::kFail);
  EXPECT_EQ(judge(Which::kWrites).check, "outage w writes");
}

TEST(Outage, DoesNotLastUntilTheLookAtWhatIsLeft) {
  HistoryBuilder builder = steady(9000, 10'000);
  builder.add("w", 20'000, Function::kRead, 0, 1, 60'000, 60'005).final = true;
  const auto outages = find_outages(builder.history(), {.workload = "w"});
  ASSERT_EQ(outages.size(), 1);
  EXPECT_EQ(outages[0].end, Outage::End::kStillDown);
  EXPECT_EQ(outages[0].to, at_ms(9995));
}

TEST(Outage, SporadicSuccessesDoNotEndIt) {
  HistoryBuilder builder = steady(3000, 5100);
  for (Operation& operation : builder.history().operations) {
    if (operation.start >= at_ms(4000) && operation.start < at_ms(4400)) operation.outcome = Outcome::kOk;
  }
  EXPECT_EQ(find_outages(builder.history(), {.workload = "w"}).size(), 1);
  EXPECT_EQ(find_outages(builder.history(), {.workload = "w", .sustained_for = milliseconds(300)}).size(), 2);
}

TEST(Outage, ALongerSustainedForCatchesAPartialOutage) {
  HistoryBuilder builder = steady(0, 0);
  for (std::size_t i = 100; i <= 600; i += 100) builder.history().operations[i].outcome = Outcome::kUnknown;
  OutageOptions options{.workload = "w", .at_most = milliseconds(3000)};
  EXPECT_EQ(check_outage(builder.history(), options).judgement, Judgement::kPass);
  options.sustained_for = milliseconds(2000);
  EXPECT_EQ(check_outage(builder.history(), options).judgement, Judgement::kFail);
}

TEST(Outage, ALongerSustainedForDoesNotHideAnOutageOfOneKind) {
  HistoryBuilder builder = steady(0, 0);
  for (const std::size_t i : {40U, 160U, 640U, 760U}) builder.history().operations[i].outcome = Outcome::kUnknown;
  for (std::uint32_t at = 1000; at <= 7000; at += 2000) {
    builder.add("w", 20'000 + at, Function::kRead, 0, 1, at, at + 5, Outcome::kUnknown);
  }
  for (const int length : {500, 1300}) {
    const OutageOptions options{.workload = "w", .at_most = milliseconds(5000), .sustained_for = milliseconds(length)};
    EXPECT_EQ(check_outage(builder.history(), options).judgement, Judgement::kFail) << length;
  }
}

TEST(Outage, IsInconclusiveWhenTheLoadEndsBeforeSustainedForIsReached) {
  HistoryBuilder builder = steady(3000, 4000);
  OutageOptions options{.workload = "w", .at_most = milliseconds(2000), .sustained_for = milliseconds(8000)};
  const CheckResult result = check_outage(builder.history(), options);
  EXPECT_EQ(result.judgement, Judgement::kInconclusive);
  EXPECT_THAT(result.summary, HasSubstr("the longest 1.00s; the load ended before sustained_for"));
  EXPECT_THAT(result.evidence, testing::Not(Contains(HasSubstr("not back"))));
  options.at_most = milliseconds(900);
  EXPECT_EQ(check_outage(builder.history(), options).judgement, Judgement::kFail);
}

// Adds a read every 200 ms to steady(). The writes of each stall are answered when it ends.
HistoryBuilder with_write_stalls(const std::vector<std::pair<int, int>>& stalls,
                                 const std::set<std::uint32_t>& failed_reads = {}) {
  HistoryBuilder builder = steady(0, 0);
  for (Operation& write : builder.history().operations) {
    for (const auto& [from, to] : stalls) {
      if (write.start >= at_ms(from) && write.start < at_ms(to)) write.end = at_ms(to + 5);
    }
  }
  for (std::uint32_t at = 0; at < 10'000; at += 200) {
    builder.add("w", 20'000 + at, Function::kRead, 0, 1, at, at + 5,
                failed_reads.contains(at) ? Outcome::kFail : Outcome::kOk);
  }
  return builder;
}

CheckResult within_three_seconds(HistoryBuilder builder, Duration sustained_for = kSustainedFor) {
  return check_outage(builder.history(),
                      {.workload = "w", .at_most = milliseconds(3000), .sustained_for = sustained_for});
}

TEST(Outage, AFewFailedReadsDoNotHideAWriteStall) {
  const CheckResult result = within_three_seconds(with_write_stalls({{2000, 6000}}, {2000, 3000, 4000, 5000, 6000}));
  ASSERT_EQ(result.judgement, Judgement::kFail);
  EXPECT_NEAR(result.budget->observed, 4, 0.05);
}

TEST(Outage, SustainedForJoinsStallsOfOneKind) {
  EXPECT_EQ(within_three_seconds(with_write_stalls({{1000, 3000}, {4000, 6000}})).judgement, Judgement::kPass);
  EXPECT_EQ(within_three_seconds(with_write_stalls({{1000, 3000}, {3200, 6000}})).judgement, Judgement::kFail);
  const CheckResult result = within_three_seconds(with_write_stalls({{1000, 3000}, {4000, 6000}}), milliseconds(2000));
  EXPECT_EQ(result.judgement, Judgement::kFail);
  EXPECT_THAT(result.evidence, Contains(HasSubstr("0 write operations failed, 400 were answered")));
}

TEST(Outage, AStallOfOneKindNearTheEndIsNoPass) {
  EXPECT_EQ(within_three_seconds(with_write_stalls({{8000, 9000}})).judgement, Judgement::kPass);
  EXPECT_EQ(within_three_seconds(with_write_stalls({{8000, 9000}}), milliseconds(3000)).judgement,
            Judgement::kInconclusive);
  EXPECT_EQ(within_three_seconds(with_write_stalls({{8500, 10'100}})).judgement, Judgement::kInconclusive);
  const CheckResult result = within_three_seconds(with_write_stalls({{8000, 9000}}, {7400}), milliseconds(3000));
  EXPECT_EQ(result.judgement, Judgement::kInconclusive);
  EXPECT_THAT(result.evidence, Contains(HasSubstr("1 operations failed, 100 were answered")));
}

TEST(Outage, AKindThatNeverSucceedsAgainIsNoPass) {
  HistoryBuilder builder = steady(8000, 8100);
  for (const std::uint32_t at : {4000U, 5000U, 6000U}) {
    builder.add("w", 20'000 + at, Function::kRead, 0, 1, at, at + 5, Outcome::kFail);
  }
  const CheckResult result = within_three_seconds(std::move(builder));
  EXPECT_EQ(result.judgement, Judgement::kInconclusive);
  EXPECT_THAT(result.summary, HasSubstr("service was not back"));
}

TEST(Outage, ALateStartDoesNotJoinTwoOutages) {
  HistoryBuilder builder = steady(2000, 6800);
  for (Operation& operation : builder.history().operations) {
    if (operation.intended < at_ms(4000) || operation.intended >= at_ms(4800)) continue;
    operation.outcome = Outcome::kOk;
    operation.start = std::max(operation.start, at_ms(4400));
    operation.end = operation.start + milliseconds(5);
  }
  EXPECT_EQ(within_three_seconds(std::move(builder)).judgement, Judgement::kPass);
}

TEST(Outage, CountsFromTheIntendedStartAndIgnoresThousandsThatOverlap) {
  HistoryBuilder builder = steady(3000, 5000);
  // Asked for before the outage, answered after it: neither shortens nor lengthens it.
  for (std::uint32_t i = 0; i < 5000; ++i) {
    builder.add("w", 20'000 + i, Function::kRead, 0, 1, 1 + i % 2000, 6000 + i % 100);
  }
  // Late starts: the failure that was due at 2.5 s began only at 2.9 s.
  Operation& late = builder.add("w", 50'000, Function::kRead, 0, 1, 2900, 4000, Outcome::kUnknown);
  late.intended = at_ms(2500);
  const auto outages = find_outages(builder.history(), {.workload = "w"});
  ASSERT_EQ(outages.size(), 1);
  EXPECT_EQ(outages[0].from, at_ms(2500)) << "less than a sustained run lies between it and the rest";
  EXPECT_EQ(outages[0].to, at_ms(5000));
}

TEST(Outage, EvidenceDoesNotClaimARecoveryThatNeverCame) {
  HistoryBuilder builder = steady(3000, 1000000);
  builder.event(3500, EventKind::kFaultStart, "kill vault-0");
  builder.event(6000, EventKind::kFaultEnd, "kill vault-0");
  const auto result = check_outage(builder.history(), {.workload = "w", .at_most = milliseconds(100)});
  EXPECT_THAT(result.evidence, Contains(HasSubstr("first failure 500ms before it, service not recovered")));
}

TEST(Outage, BudgetDecides) {
  HistoryBuilder builder = steady(3000, 5100);
  builder.event(2990, EventKind::kFaultStart, "kill vault-0");
  builder.event(6000, EventKind::kFaultEnd, "kill vault-0");
  const auto kept = check_outage(builder.history(), {.workload = "w", .at_most = milliseconds(2100)});
  EXPECT_EQ(kept.judgement, Judgement::kPass);
  EXPECT_DOUBLE_EQ(kept.budget->observed, 2.1);
  EXPECT_THAT(kept.evidence, Contains(HasSubstr("kill vault-0 at 2.990000s: first failure 10ms after it")));
  const auto broken = check_outage(builder.history(), {.workload = "w", .at_most = milliseconds(2099)});
  EXPECT_EQ(broken.judgement, Judgement::kFail);
}

TEST(Outage, NotBackAtTheEndIsNoPass) {
  HistoryBuilder builder = steady(9000, 10'000);
  const auto outages = find_outages(builder.history(), {.workload = "w"});
  ASSERT_EQ(outages.size(), 1);
  EXPECT_EQ(outages[0].end, Outage::End::kStillDown);
  EXPECT_EQ(outages[0].to, at_ms(9995));
  const auto soon = check_outage(builder.history(), {.workload = "w", .at_most = std::chrono::seconds(5)});
  EXPECT_EQ(soon.judgement, Judgement::kInconclusive);
  const auto late = check_outage(builder.history(), {.workload = "w", .at_most = milliseconds(500)});
  EXPECT_EQ(late.judgement, Judgement::kFail);
}

TEST(Outage, AConflictAndASlowAnswerAreAnswers) {
  HistoryBuilder builder = steady(0, 0);
  const std::uint16_t conflict = builder.history().intern(kConflict);
  builder.add("w", 90'000, Function::kCas, 0, 1, 5001, 5003, Outcome::kFail).error = conflict;
  builder.add("w", 90'001, Function::kRead, 0, 1, 7001, 8500);
  EXPECT_TRUE(find_outages(builder.history(), {.workload = "w"}).empty());
}

TEST(Outage, TooLittleIsInconclusive) {
  HistoryBuilder builder;
  builder.add("w", 1, Function::kRead, 0, 1, 0, 1);
  EXPECT_EQ(check_outage(builder.history(), {.workload = "w"}).judgement, Judgement::kInconclusive);
}

// The definition, word by word and quadratic.
std::vector<Outage> twin(const History& history, const OutageOptions& options) {
  std::vector<Operation> operations = history.operations;
  std::stable_sort(operations.begin(), operations.end(),
                   [](const Operation& a, const Operation& b) { return a.intended < b.intended; });
  const auto sustained_from = [&](std::size_t first) {
    for (std::size_t last = first; last < operations.size(); ++last) {
      if (operations[last].outcome != Outcome::kOk) return false;
      const bool many = last - first + 1 >= options.sustained_operations;
      if (many && operations[last].intended - operations[first].intended >= options.sustained_for) return true;
    }
    return false;
  };
  std::vector<Outage> outages;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (operations[i].outcome == Outcome::kOk) continue;
    std::size_t back = i + 1;
    while (back < operations.size() && !sustained_from(back)) ++back;
    Outage outage{operations[i].intended, {}};
    for (std::size_t k = i; k < back; ++k) outage.failed += operations[k].outcome == Outcome::kOk ? 0 : 1;
    if (back < operations.size()) {
      outage.to = std::max(outage.from, operations[back].start);
    } else {
      outage.end = Outage::End::kStillDown;
      for (const Operation& operation : operations) outage.to = std::max(outage.to, operation.end);
    }
    outages.push_back(outage);
    i = back;
  }
  return outages;
}

TEST(Outage, AgreesWithItsTwin) {
  for (const std::uint64_t seed : test_seeds()) {
    std::cout << "seed " << seed << "\n";
    Random random(seed);
    std::size_t several = 0;
    for (int round = 0; round < kTwinRounds; ++round) {
      HistoryBuilder builder;
      const OutageOptions options{.workload = "w",
                                  .sustained_operations = 1 + random.below(4),
                                  .sustained_for = milliseconds(random.below(30))};
      bool healthy = true;
      std::int64_t at = 0;
      for (std::uint64_t i = random.below(40); i > 0; --i) {
        if (random.chance(0.15)) healthy = !healthy;
        at += static_cast<std::int64_t>(random.below(12));
        const auto lag = static_cast<std::int64_t>(random.below(10));
        Operation& operation = builder.add("w", static_cast<std::uint32_t>(i), Function::kRead, 0, 1, at + lag,
                                           at + lag + static_cast<std::int64_t>(random.below(50)),
                                           healthy ? Outcome::kOk : static_cast<Outcome>(random.below(3)));
        operation.intended = at_ms(at);
      }
      const auto expected = twin(builder.history(), options);
      const auto outages = find_outages(builder.history(), options);
      several += expected.size() > 1 ? 1 : 0;
      ASSERT_EQ(outages.size(), expected.size()) << "seed " << seed << ", round " << round;
      for (std::size_t i = 0; i < outages.size(); ++i) {
        EXPECT_EQ(outages[i].from, expected[i].from);
        EXPECT_EQ(outages[i].to, expected[i].to);
        EXPECT_EQ(outages[i].end, expected[i].end);
        EXPECT_EQ(outages[i].failed, expected[i].failed);
      }
    }
    EXPECT_GT(several, kTwinRounds / 10);
  }
}

}  // namespace
}  // namespace chamber
