// Whether writes whose order nobody saw can have come in any order at all, as far as snapshots allow.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace chamber {

// Writers by number, below kMostWriters.
class WriteOrders {
 public:
  static constexpr std::size_t kMostWriters = 64;
  // Two that wrote to one key, the one before the other.
  using Pair = std::pair<std::size_t, std::size_t>;

  explicit WriteOrders(std::size_t writers) : ways_(writers) {}
  // There is a way from one to the other on which no anti-dependency follows another.
  void way(std::size_t from, std::size_t to) { ways_[from] |= std::uint64_t{1} << to; }

  // When each order of all of these closes a cycle in which no anti-dependency follows another: few of them of which
  // that is true by themselves. None, too, when the search took too long and was given up.
  [[nodiscard]] std::vector<Pair> least_without_order(std::vector<Pair> pairs) const;

 private:
  std::vector<std::uint64_t> ways_;  // by writer, a bit for each whom one comes to
};

}  // namespace chamber
