#include "harness/load/histogram.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <thread>
#include <vector>

#include "harness/base/random.h"

namespace chamber::load {
namespace {

// The definition, by sorting.
Duration exact(std::vector<Duration> values, double share) {
  std::sort(values.begin(), values.end());
  const auto rank = static_cast<std::size_t>(std::ceil(share * static_cast<double>(values.size())));
  return values[std::max<std::size_t>(rank, 1) - 1];
}

TEST(Histogram, QuantilesAreWithinOnePercentOfSorting) {
  Random random(11);
  for (int round = 0; round < 50; ++round) {
    Histogram sketch;
    std::vector<Duration> values;
    const std::uint64_t count = 1 + random.below(3000);
    for (std::uint64_t i = 0; i < count; ++i) {
      values.emplace_back(random.below(std::uint64_t{1} << (1 + random.below(50))));
      sketch.add(values.back());
    }
    for (const double share : {0.0, 0.001, 0.5, 0.9, 0.99, 0.999, 1.0}) {
      const auto wanted = static_cast<double>(exact(values, share).count());
      EXPECT_NEAR(static_cast<double>(sketch.quantile(share).count()), wanted, wanted * 0.0079) << share;
    }
    EXPECT_EQ(sketch.greatest(), *std::max_element(values.begin(), values.end()));
    EXPECT_EQ(sketch.least(), *std::min_element(values.begin(), values.end()));
  }
}

TEST(Histogram, MergingIsTheSameAsAddingAll) {
  Random random(12);
  Histogram all;
  Histogram merged;
  for (int part = 0; part < 20; ++part) {
    Histogram one;
    for (int i = 0; i < 100; ++i) {
      const Duration latency(random.below(std::uint64_t{1} << (1 + random.below(40))));
      one.add(latency);
      all.add(latency);
    }
    merged.merge(one);
  }
  EXPECT_EQ(merged.count(), all.count());
  for (const double share : {0.01, 0.5, 0.99, 1.0}) EXPECT_EQ(merged.quantile(share), all.quantile(share));
}

TEST(Histogram, HoldsTheExtremesOfItsRange) {
  Histogram sketch;
  EXPECT_EQ(sketch.quantile(0.5), Duration::zero());
  sketch.add(Duration(-5));
  EXPECT_EQ(sketch.greatest(), Duration::zero());
  sketch.add(Duration::max());
  EXPECT_EQ(sketch.quantile(1), Duration::max());
  EXPECT_EQ(sketch.count(), 2U);
}

TEST(Histogram, ADifferenceForgetsEarlierLatencies) {
  Histogram first;
  first.add(std::chrono::seconds(1));
  Histogram both = first;
  both.add(Duration(10));
  EXPECT_EQ(both.since(first).count(), 1U);
  EXPECT_EQ(both.since(first).quantile(0.99), Duration(10));
}

TEST(SharedHistogram, LosesNothingUnderManyWriters) {
  SharedHistogram shared;
  std::vector<std::thread> writers;
  for (std::uint32_t writer = 0; writer < 12; ++writer) {
    writers.emplace_back([&shared, writer] {
      for (int i = 1; i <= 5000; ++i) shared.add(Duration(i), writer);
    });
  }
  for (int i = 0; i < 10; ++i) EXPECT_LE(shared.snapshot().count(), 60'000U);
  for (std::thread& writer : writers) writer.join();
  const Histogram all = shared.snapshot();
  EXPECT_EQ(all.count(), 60'000U);
  EXPECT_EQ(all.greatest(), Duration(5000));
  EXPECT_EQ(all.least(), Duration(1));
  shared.add(Duration::max(), 0);
  EXPECT_EQ(shared.snapshot().quantile(1), Duration::max());
}

}  // namespace
}  // namespace chamber::load
