#include "matrix/measure/comparison.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

#include "harness/base/random.h"

namespace chamber {
namespace {

// Spread over a cycle, in two groups, or with a long tail.
std::vector<double> ten_runs(Random& random, int shape, double factor) {
  std::vector<double> runs;
  for (int i = 0; i < 10; ++i) {
    const double noise = random.unit();
    const double groups = (random.chance(0.5) ? 7.4 : 10.3) + 0.4 * noise;
    runs.push_back(factor * (shape == 0 ? 6 + 6 * noise : shape == 1 ? groups : 1 - std::log(1 - noise)));
  }
  return runs;
}

TEST(CompareSamples, RarelyInventsAChangeAndNeverCallsADoubledMedianTheSame) {
  constexpr int kPairs = 5000;
  Random random(1);
  for (const int shape : {0, 1, 2}) {
    int invented = 0;
    int found = 0;
    for (int i = 0; i < kPairs; ++i) {
      const std::vector<double> before = ten_runs(random, shape, 1);
      const Change equal = compare_samples(before, ten_runs(random, shape, 1), "s", kMeasureChance).change;
      invented += equal == Change::kBetter || equal == Change::kWorse ? 1 : 0;
      const Change doubled = compare_samples(before, ten_runs(random, shape, 2), "s", kMeasureChance).change;
      ASSERT_NE(doubled, Change::kSame);
      found += doubled == Change::kWorse ? 1 : 0;
    }
    std::printf("shape %d: %d of %d equal pairs differ, %d doubled ones are worse\n", shape, invented, kPairs, found);
    EXPECT_LE(invented, kPairs * 6 / 100);
    EXPECT_GE(found, kPairs * 3 / 4);
  }
}

TEST(CompareSamples, TheSameNeedsANarrowInterval) {
  const std::vector<double> steady{9.9, 10, 10, 10.1, 10.2};
  const std::vector<double> wide{6, 8, 10, 12, 14};
  EXPECT_EQ(compare_samples(steady, steady, "s", kMeasureChance).change, Change::kSame);
  EXPECT_EQ(compare_samples(wide, wide, "s", kMeasureChance).change, Change::kUndecided);
  EXPECT_EQ(compare_samples({1}, {1}, "s", kMeasureChance).runs_needed, 4U);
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
    const ShiftEstimate shift = estimate_shift(before, after, kMeasureChance);
    EXPECT_DOUBLE_EQ(shift.value, median(pairs));
    EXPECT_EQ(shift.interval.value().least, pairs[critical]);
    EXPECT_EQ(shift.interval.value().most, pairs[pairs.size() - 1 - critical]);
  }
}

TEST(MedianInterval, NeedsSixValues) {
  EXPECT_FALSE(median_interval({1, 2, 3, 4, 5}));
  EXPECT_THAT(median_interval({1, 2, 3, 4, 5, 6}).value(), testing::FieldsAre(1, 6));
  EXPECT_THAT(median_interval({10, 2, 3, 4, 5, 6, 7, 8, 9, 1}).value(), testing::FieldsAre(2, 9));
}

}  // namespace
}  // namespace chamber
