#include "matrix/measure/statistics.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "harness/base/random.h"

namespace chamber {
namespace {

TEST(Statistics, RankSumIsWhatCountingGives) {
  // Of the 20 ways to choose three of six ranks one is 4, 5, 6.
  EXPECT_DOUBLE_EQ(higher_by_chance({1, 2, 3}, {4, 5, 6}), 1.0 / 20);
  EXPECT_DOUBLE_EQ(higher_by_chance({4, 5, 6}, {1, 2, 3}), 1);
  EXPECT_DOUBLE_EQ(higher_by_chance({1, 1}, {1, 1}), 1) << "ties tell nothing";
  Random random(1);
  for (int round = 0; round < 200; ++round) {
    std::vector<double> all;
    for (std::uint64_t i = random.below(6) + 2; i > 0; --i) all.push_back(static_cast<double>(random.below(5)));
    const std::size_t after = 1 + random.below(all.size() - 1);
    const auto pairs = [&](const std::vector<double>& values) {  // of the first `after` with the rest: won, ties half
      double won = 0;
      for (std::size_t i = 0; i < after; ++i) {
        for (std::size_t j = after; j < values.size(); ++j) {
          won += values[i] > values[j] ? 1 : values[i] == values[j] ? 0.5 : 0;
        }
      }
      return won;
    };
    std::vector<std::size_t> order(all.size());
    for (std::size_t i = 0; i < order.size(); ++i) order[i] = i;
    double as_high = 0;
    double ways = 0;
    do {
      std::vector<double> permuted;
      for (const std::size_t i : order) permuted.push_back(all[i]);
      as_high += pairs(permuted) >= pairs(all) ? 1 : 0;
      ++ways;
    } while (std::next_permutation(order.begin(), order.end()));
    const auto middle = all.begin() + static_cast<std::ptrdiff_t>(after);
    EXPECT_NEAR(higher_by_chance({middle, all.end()}, {all.begin(), middle}), as_high / ways, 1e-9);
  }
}

TEST(Statistics, SharesHaveAnInterval) {
  const Interval none = share_interval(0, 100);
  EXPECT_DOUBLE_EQ(none.least, 0);
  EXPECT_NEAR(none.most, 0.037, 0.001);
  const Interval half = share_interval(5, 10);
  EXPECT_NEAR(half.least, 0.237, 0.001);
  EXPECT_NEAR(half.most, 0.763, 0.001);
  EXPECT_EQ(runs_needed(0.001), 7U);
}

TEST(Statistics, CountsGetAnExactTest) {
  EXPECT_NEAR(more_by_chance({0, 4}, {4, 4}), 1.0 / 70, 1e-12);
  EXPECT_NEAR(more_by_chance({1, 4}, {3, 4}), 17.0 / 70, 1e-12);
  EXPECT_NEAR(more_by_chance({1, 100}, {2, 10}), 0.0214, 1e-4);
  EXPECT_NEAR(more_by_chance({0, 70}, {1, 7}), 1.0 / 11, 1e-12);
  EXPECT_NEAR(more_by_chance({3, 5}, {0, 5}), 1, 1e-12);
}

TEST(Statistics, ManyTiedValuesAreNoStrongerEvidenceThanTheirCounts) {
  std::vector<double> before(100, 0);
  std::fill_n(before.begin(), 10, 1);
  EXPECT_GE(higher_by_chance(before, {1, 1, 1, 1, 0, 0, 0}), more_by_chance({10, 100}, {4, 7}));
}

// Published tables of U at 5 %, two-sided, have 8 for seven a side and 23 for ten.
TEST(EstimateShift, AgreesWithListingAllPairs) {
  Random random(2);
  for (std::size_t round = 0; round < 200; ++round) {
    const std::size_t runs = round % 2 == 0 ? 7 : 10;
    const std::size_t critical = runs == 7 ? 8 : 23;
    std::vector<double> before;
    std::vector<double> after;
    for (std::size_t i = 0; i < 2 * runs; ++i)
      (i < runs ? before : after).push_back(static_cast<double>(random.below(round + 1)) / 10);
    std::vector<double> pairs;
    for (std::size_t i = 0; i < runs * runs; ++i) pairs.push_back(after[i / runs] - before[i % runs]);
    std::ranges::sort(pairs);
    const ShiftEstimate shift = estimate_shift(before, after, 0.025);
    EXPECT_DOUBLE_EQ(shift.value, median(pairs));
    EXPECT_LE(shift.interval.value().least, pairs[critical]);
    EXPECT_GE(shift.interval.value().most, pairs[pairs.size() - 1 - critical]);
    EXPECT_THAT(pairs, testing::Contains(shift.interval->least));
  }
}

TEST(EstimateShift, HasThePublishedIntervalForEqualShapes) {
  const std::vector<double> before{1, 2, 3, 4, 5, 6, 7};
  const std::vector<double> after{11, 12, 13, 14, 15, 16, 17};
  EXPECT_THAT(estimate_shift(before, after, 0.025).interval.value(), testing::FieldsAre(7, 13));
}

TEST(EstimateShift, CoversTheTrueShiftWhenTheSpreadsDiffer) {
  constexpr int kRounds = 4000;
  Random random(3);
  for (const double spread : {1, 5, 10}) {
    int covered = 0;
    for (int round = 0; round < kRounds; ++round) {
      std::vector<double> before;
      std::vector<double> after;
      for (int i = 0; i < 10; ++i) {
        before.push_back(random.unit() - 0.5);
        after.push_back(spread * (random.unit() - 0.5));
      }
      const Interval interval = estimate_shift(before, after, 0.025).interval.value();
      covered += interval.least <= 0 && interval.most >= 0 ? 1 : 0;
    }
    std::printf("spread 1 to %g: the interval covers %.1f %%\n", spread, 100.0 * covered / kRounds);
    EXPECT_GE(covered, kRounds * 945 / 1000);
  }
}

TEST(MedianInterval, NeedsSixValues) {
  EXPECT_FALSE(median_interval({1, 2, 3, 4, 5}));
  EXPECT_THAT(median_interval({1, 2, 3, 4, 5, 6}).value(), testing::FieldsAre(1, 6));
  EXPECT_THAT(median_interval({10, 2, 3, 4, 5, 6, 7, 8, 9, 1}).value(), testing::FieldsAre(2, 9));
}

}  // namespace
}  // namespace chamber
