#include "matrix/measure/comparison.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>

#include "harness/base/random.h"

namespace chamber {
namespace {

SampleComparison compared(std::vector<double> before, std::vector<double> after, std::string unit = "s") {
  return compare_samples({{std::move(before), std::move(after), std::move(unit)}}).at(0);
}

// Outages of about 20 s, of which the first `slow` take 300 s.
std::vector<double> outages_with(std::size_t slow, std::size_t runs) {
  std::vector<double> all;
  for (std::size_t i = 0; i < runs; ++i) all.push_back((i < slow ? 300 : 20) + 0.01 * static_cast<double>(i));
  return all;
}

TEST(CompareSamples, TheSameNeedsANarrowInterval) {
  const std::vector<double> steady{9.9, 10, 10, 10.1, 10.2};
  const std::vector<double> wide{6, 8, 10, 12, 14};
  EXPECT_EQ(compared(steady, steady).change, Change::kSame);
  EXPECT_EQ(compared(wide, wide).change, Change::kUndecided);
  EXPECT_EQ(compared({1}, {1}).runs_needed, 4U);
  EXPECT_EQ(compared({}, {1}).change, Change::kUndecided);
}

TEST(CompareSamples, TheSameNeedsTheSameTail) {
  for (const auto& [slow, runs] : {std::pair(2U, 10U), std::pair(4U, 20U), std::pair(6U, 20U)}) {
    const SampleComparison grown = compared(outages_with(0, runs), outages_with(slow, runs));
    EXPECT_EQ(grown.change, Change::kUndecided);
    EXPECT_TRUE(grown.is_large);
    EXPECT_NEAR(grown.tail_difference.value(), 280, 1);
    const std::size_t needed = grown.runs_needed.value();
    EXPECT_EQ(compared(outages_with(0, needed), outages_with((needed * slow + runs / 2) / runs, needed)).change,
              Change::kWorse);
    EXPECT_EQ(compared(outages_with(slow, runs), outages_with(0, runs)).change, Change::kUndecided);
  }
  EXPECT_EQ(compared(outages_with(1, 40), outages_with(12, 40)).change, Change::kWorse) << "the worst run is the same";
  EXPECT_EQ(compared(outages_with(12, 40), outages_with(0, 40)).change, Change::kBetter);
}

TEST(CompareSamples, OneSlowRunIsNeitherTheSameNorLarge) {
  const SampleComparison one = compared(outages_with(0, 7), outages_with(1, 7));
  EXPECT_EQ(one.change, Change::kUndecided);
  EXPECT_FALSE(one.is_large);
}

TEST(CompareSamples, GoodRunsDoNotDiluteFarOnes) {
  EXPECT_TRUE(compared(outages_with(0, 20), outages_with(2, 20)).is_large_without_test);
  std::vector<double> after = outages_with(0, 20);
  std::fill_n(after.begin(), 6, 80);
  EXPECT_TRUE(compared(outages_with(0, 20), after).is_large);
  std::fill_n(after.begin(), 6, 50);
  EXPECT_FALSE(compared(outages_with(0, 20), after).is_large);
  EXPECT_FALSE(compared(std::vector<double>(7, 0), {0, 0, 0, 0, 0, 0.9, 0.9}).is_large);
}

TEST(CompareSamples, OneEarlierStallHidesNoLargeChange) {
  const std::vector<double> wide{0, 0.5, 1, 1.2, 2, 0.8, 1.5};
  for (const SamplePair& pair : {SamplePair{{3, 3.1, 3.2, 3.3, 3.4, 3.5, 70}, {60, 61, 62, 63, 64, 65, 66}},
                                 SamplePair{{3, 3.1, 3.2, 3.3, 3.4, 3.5, 40}, {3.05, 3.15, 60, 61, 62, 63, 64}}}) {
    const std::vector<SampleComparison> both = compare_samples({pair, {wide, wide}});
    EXPECT_TRUE(both[0].is_large);
    EXPECT_FALSE(both[1].is_large);
  }
}

TEST(CompareSamples, ALowerMedianWithAGrownTailIsNotBetter) {
  EXPECT_EQ(compared(std::vector<double>(20, 40), outages_with(0, 20)).change, Change::kBetter);
  EXPECT_EQ(compared(std::vector<double>(20, 40), outages_with(2, 20)).change, Change::kUndecided);
}

TEST(CompareSamples, TheTailOfARateOrShareIsItsLowEnd) {
  const std::vector<double> full(7, 100);
  for (const char* const unit : {"%", "/s"}) {
    const SampleComparison fell = compared(full, {100, 100, 5, 5, 5, 5, 5}, unit);
    EXPECT_TRUE(fell.change == Change::kWorse || fell.is_large) << unit;
    EXPECT_EQ(compared(full, {100, 100, 100, 100, 100, 100, 5}, unit).tail_difference, -95) << unit;
  }
}

TEST(CompareSamples, ADoubledFigureIsLargeAmongThousands) {
  std::vector<SamplePair> pairs(1000, {{1, 2, 3, 4, 5, 6, 7}, {1, 2, 3, 4, 5, 6, 7}});
  pairs[0] = {{4, 4.1, 4.2, 4.3, 4.4, 4.5, 4.6}, {8, 8.2, 8.4, 8.6, 8.8, 9, 9.2}};
  const SampleComparison doubled = compare_samples(pairs).at(0);
  EXPECT_EQ(doubled.change, Change::kUndecided);
  EXPECT_TRUE(doubled.is_large);
  EXPECT_EQ(doubled.runs_needed, 10U);
}

// The seeded simulations behind the rates in the manual.
class SimulatedComparisons : public testing::Test {
 protected:
  enum class Shape : std::uint8_t { kUniform, kTwoValued, kSkewed, kSteady, kSometimesFar };
  static constexpr std::array kNames = {"uniform, 1 to 11 s", "3 s or 6 s", "skewed", "steady",
                                        "1 s, or 10 s in 1 of 4"};
  static constexpr std::array kWideShapes = {Shape::kUniform, Shape::kTwoValued, Shape::kSkewed};

  std::vector<double> runs(Shape shape, std::size_t count, double factor = 1) {
    std::vector<double> all;
    for (std::size_t i = 0; i < count; ++i) {
      const double noise = random_.unit();
      const std::array values{1 + 10 * noise, (random_.chance(0.5) ? 3 : 6) + 0.1 * noise, 1 - std::log(1 - noise),
                              17 + 6 * noise, noise < 0.25 ? 10.0 : 1.0};
      all.push_back(factor * values.at(static_cast<std::size_t>(shape)));
    }
    return all;
  }

  std::vector<SamplePair> unchanged(Shape shape, std::size_t figures, std::size_t count) {
    std::vector<SamplePair> pairs;
    for (std::size_t i = 0; i < figures; ++i) pairs.push_back({runs(shape, count), runs(shape, count)});
    return pairs;
  }

  static bool blocks(const SampleComparison& one) { return one.change == Change::kWorse || one.is_large; }

  // Prints and returns the percentage of rounds in which it happens.
  static double percent(const std::string& what, Shape shape, int rounds, const std::function<bool()>& happens) {
    int count = 0;
    for (int round = 0; round < rounds; ++round) count += happens() ? 1 : 0;
    const double share = 100.0 * count / rounds;
    std::printf("%-52s %-20s %5.1f %% of %d\n", what.c_str(), kNames.at(static_cast<std::size_t>(shape)), share,
                rounds);
    return share;
  }

  Random random_{1};
};

TEST_F(SimulatedComparisons, AnUnchangedReleaseIsRarelyBlocked) {
  for (const Shape shape : kWideShapes) {
    for (const std::size_t figures : {1U, 30U}) {
      EXPECT_LE(
          percent(fmt::format("blocked, unchanged, {} figures, 7 runs", figures), shape, figures == 1 ? 1000 : 200,
                  [&] { return std::ranges::any_of(compare_samples(unchanged(shape, figures, 7)), blocks); }),
          5);
    }
  }
}

// The exception to that rate. The gate adds a note to each of these false alarms.
TEST_F(SimulatedComparisons, AnUnchangedFigureWithFarRunsIsBlockedMoreOften) {
  const auto blocked = [&](std::size_t figures, std::size_t count, int rounds) {
    int without_note = 0;
    const double share = percent(
        fmt::format("blocked, unchanged, {} figures, {} runs", figures, count), Shape::kSometimesFar, rounds, [&] {
          const std::vector<SampleComparison> all = compare_samples(unchanged(Shape::kSometimesFar, figures, count));
          const bool is_blocked = std::ranges::any_of(all, blocks);
          without_note += is_blocked && std::ranges::none_of(all, &SampleComparison::is_large_without_test) ? 1 : 0;
          return is_blocked;
        });
    EXPECT_LE(100.0 * without_note / rounds, 5);
    return share;
  };
  EXPECT_THAT(blocked(1, 7, 1000), testing::AllOf(testing::Gt(5), testing::Lt(13)));
  EXPECT_GT(blocked(30, 7, 200), 80);
  EXPECT_LE(blocked(1, 20, 400), 5);
}

TEST_F(SimulatedComparisons, SixIdenticalVariantsRarelyDiffer) {
  const auto differs = [](const SampleComparison& one) {
    return one.change == Change::kBetter || one.change == Change::kWorse;
  };
  for (const Shape shape : kWideShapes) {
    EXPECT_LE(percent("better or worse, 6 identical variants, 10 runs", shape, 400,
                      [&] {
                        std::vector<SamplePair> pairs = unchanged(shape, 5, 10);
                        for (SamplePair& pair : pairs) pair.before = pairs[0].before;
                        return std::ranges::any_of(compare_samples(pairs), differs);
                      }),
              5);
  }
}

TEST_F(SimulatedComparisons, ADoubledMedianIsFoundAndNeverTheSame) {
  const auto found = [&](Shape shape, std::size_t count, std::size_t others) {
    return percent(fmt::format("blocked, doubled, {} runs, {} steady figures", count, others), shape, 100, [&] {
      std::vector<SamplePair> pairs = unchanged(Shape::kSteady, others, 7);
      pairs.push_back({runs(shape, count), runs(shape, count, 2)});
      const SampleComparison doubled = compare_samples(pairs).back();
      EXPECT_NE(doubled.change, Change::kSame);
      return blocks(doubled);
    });
  };
  EXPECT_EQ(found(Shape::kSteady, 7, 29), 100);
  for (const Shape shape : kWideShapes) {
    EXPECT_GE(found(shape, 7, 29), 30);
    EXPECT_GE(found(shape, 20, 0), 80);
  }
}

TEST_F(SimulatedComparisons, AGrownTailIsFoundAndNeverTheSame) {
  for (const Shape shape : {Shape::kUniform, Shape::kTwoValued, Shape::kSkewed, Shape::kSteady}) {
    EXPECT_GE(percent("blocked, 2 of 10 runs take 300 s", shape, 200,
                      [&] {
                        std::vector<double> after = runs(shape, 10);
                        after[0] = after[1] = 300;
                        const SampleComparison grown = compared(runs(shape, 10), after);
                        EXPECT_NE(grown.change, Change::kSame);
                        return blocks(grown);
                      }),
              99);
  }
}

}  // namespace
}  // namespace chamber
