#include "harness/check/transactions/write_orders.h"

namespace chamber {
namespace {

constexpr std::size_t kMostLooks = 50'000'000;  // at pairs: a second

using Ways = std::vector<std::uint64_t>;
using Pair = WriteOrders::Pair;

bool leads(const Ways& ways, std::size_t from, std::size_t to) {
  return (ways[from] >> to & 1U) != 0;
}

// `first` wrote before `then`: whoever comes to the one comes to all whom one comes to from the other, since a write
// stands between the two ways.
void add(Ways& ways, std::size_t first, std::size_t then) {
  const std::uint64_t behind = ways[then] | std::uint64_t{1} << then;
  for (std::size_t from = 0; from < ways.size(); ++from) {
    if (from == first || leads(ways, from, first)) ways[from] |= behind;
  }
}

class Search {
 public:
  // False, too, when all looks are used up.
  bool none_fits(Ways ways, std::vector<Pair> pairs) {
    if (looks_ > kMostLooks) return false;
    if (!settle(ways, pairs)) return true;
    if (pairs.empty()) return false;
    const auto [one, other] = pairs.back();
    pairs.pop_back();
    Ways with_one_first = ways;
    add(with_one_first, one, other);
    if (!none_fits(std::move(with_one_first), pairs)) return false;
    add(ways, other, one);
    return none_fits(std::move(ways), std::move(pairs));
  }

 private:
  // Orders those that have but one way to be, until none is left. False when one has none.
  bool settle(Ways& ways, std::vector<Pair>& pairs) {
    bool settled = true;
    while (settled) {
      settled = false;
      looks_ += pairs.size();
      for (std::size_t i = 0; i < pairs.size();) {
        const auto [one, other] = pairs[i];
        const bool one_first = !leads(ways, other, one);
        const bool other_first = !leads(ways, one, other);
        if (!one_first && !other_first) return false;
        if (one_first && other_first) {
          ++i;
          continue;
        }
        add(ways, one_first ? one : other, one_first ? other : one);
        pairs[i] = pairs.back();
        pairs.pop_back();
        settled = true;
      }
    }
    return true;
  }

  std::size_t looks_ = 0;
};

}  // namespace

std::vector<Pair> WriteOrders::least_without_order(std::vector<Pair> pairs) const {
  Search search;
  if (!search.none_fits(ways_, pairs)) return {};
  for (std::size_t i = 0; i < pairs.size();) {
    std::vector<Pair> fewer = pairs;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
    if (search.none_fits(ways_, fewer)) {
      pairs = std::move(fewer);
    } else {
      ++i;
    }
  }
  return pairs;
}

}  // namespace chamber
