#include "reports/gate/regression.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <numbers>

#include "harness/base/random.h"
#include "matrix/measure/statistics.h"

namespace chamber {
namespace {

using testing::HasSubstr;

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

// What runs of one scenario take: a median, a tail, and now and then a machine that others use too.
double noisy(Random& random, double median) {
  const double one = static_cast<double>(random.below(1'000'000) + 1) / 1e6;
  const double other = static_cast<double>(random.below(1'000'000)) / 1e6;
  const double normal = std::sqrt(-2 * std::log(one)) * std::cos(2 * std::numbers::pi * other);
  return median * std::exp(0.15 * normal) * (random.chance(0.1) ? 3 : 1);
}

// The share of 2,000 comparisons that are called worse.
double called_worse(Random& random, std::size_t runs, double factor) {
  constexpr int kComparisons = 2000;
  int worse = 0;
  for (int round = 0; round < kComparisons; ++round) {
    std::vector<Measured> before;
    std::vector<Measured> after;
    for (std::size_t i = 0; i < runs; ++i) {
      before.push_back({"x", "outage", "s", noisy(random, 2)});
      after.push_back({"x", "outage", "s", noisy(random, 2 * factor)});
    }
    worse += differences(before, after).at(0).change == Change::kWorse ? 1 : 0;
  }
  return static_cast<double>(worse) / kComparisons;
}

TEST(Regression, IsFoundAndNotInvented) {
  Random random(1);
  std::printf("runs a side  nothing changed  10 %% slower  30 %% slower  twice as slow\n");
  for (const std::size_t runs : {7U, 10U, 20U, 40U}) {
    const double invented = called_worse(random, runs, 1);
    const double twice = called_worse(random, runs, 2);
    std::printf("%11zu  %13.2f %%  %9.1f %%  %9.1f %%  %11.1f %%\n", runs, 100 * invented,
                100 * called_worse(random, runs, 1.1), 100 * called_worse(random, runs, 1.3), 100 * twice);
    EXPECT_LE(invented, 0.003);
    EXPECT_GE(twice, runs >= 20 ? 0.95 : 0.3);
  }
}

TEST(Regression, SaysHowManyRunsAreMissing) {
  const std::vector<Measured> three(3, {"failover/x", "outage w", "s", 1.0});
  const std::vector<Measured> nine(9, {"failover/x", "outage w", "s", 2.0});
  const auto few = differences(three, nine);
  ASSERT_EQ(few.size(), 1U);
  EXPECT_EQ(few[0].change, Change::kTooFewRuns);
  EXPECT_EQ(few[0].missing, 4U);
  EXPECT_THAT(few[0].text(), HasSubstr("failover/x: outage w"));
}

TEST(Regression, AShareIsComparedByWhatItLacks) {
  const auto change = [](double before, double after) {
    return differences(std::vector<Measured>(9, {"x", "availability", "%", before}),
                       std::vector<Measured>(9, {"x", "availability", "%", after}))
        .at(0)
        .change;
  };
  EXPECT_EQ(change(100, 91), Change::kWorse);
  EXPECT_EQ(change(99.99, 99.9), Change::kWorse);
  EXPECT_EQ(change(91, 100), Change::kBetter);
  EXPECT_EQ(change(100, 99.995), Change::kSame);
  EXPECT_EQ(change(80, 79), Change::kSame);
}

TEST(Regression, OfARateMoreIsBetter) {
  const std::vector<Measured> low(9, {"x", "capacity", "/s", 50});
  const std::vector<Measured> high(9, {"x", "capacity", "/s", 80});
  EXPECT_EQ(differences(low, high).at(0).change, Change::kBetter);
  EXPECT_EQ(differences(high, low).at(0).change, Change::kWorse);
}

}  // namespace
}  // namespace chamber
