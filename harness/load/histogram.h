// Quantiles of latencies in little memory: a histogram of 64 equal steps per power of two, so that a quantile is at
// most 0.8 % off; least and greatest are exact. Memory grows only with the range between the two.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <vector>

#include "harness/base/clock.h"

namespace chamber::load {

class Histogram {
 public:
  // Below zero counts as zero.
  void add(Duration latency);
  void merge(const Histogram& other);
  // What was counted since `earlier`, an earlier state of the same counts. Least and greatest are those of the whole.
  [[nodiscard]] Histogram since(const Histogram& earlier) const;

  [[nodiscard]] std::uint64_t count() const { return count_; }
  [[nodiscard]] Duration least() const { return least_; }
  [[nodiscard]] Duration greatest() const { return greatest_; }
  // The smallest latency that at least `share` (0 to 1) of all do not exceed; zero when there are none.
  [[nodiscard]] Duration quantile(double share) const;

 private:
  friend class SharedHistogram;

  std::uint32_t& slot(std::uint32_t index);

  std::uint32_t first_ = 0;  // what counts_[0] counts
  std::vector<std::uint32_t> counts_;
  std::uint64_t count_ = 0;
  Duration least_ = Duration::max();
  Duration greatest_ = Duration::zero();
};

// The same for many writers at once: without locks, and spread over shards so that they seldom share a cache line.
class SharedHistogram {
 public:
  // `writer` picks the shard: the writer's number, any value.
  void add(Duration latency, std::uint32_t writer);
  // What was counted until now; what is being added at the same moment may be missing.
  [[nodiscard]] Histogram snapshot() const;

 private:
  static constexpr std::size_t kShards = 8;
  static constexpr std::size_t kSteps = std::size_t{58} * 64;  // up to Duration::max()
  struct alignas(64) Shard {
    std::array<std::atomic<std::uint32_t>, kSteps> counts = {};
    std::atomic<Duration::rep> least = Duration::max().count();
    std::atomic<Duration::rep> greatest = 0;
  };
  std::unique_ptr<std::array<Shard, kShards>> shards_ = std::make_unique<std::array<Shard, kShards>>();
};

}  // namespace chamber::load
