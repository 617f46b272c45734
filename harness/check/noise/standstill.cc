#include "harness/check/noise/standstill.h"

#include <algorithm>

namespace chamber {

std::vector<Window> standstills(const History& history, const std::vector<const Operation*>& operations,
                                Duration longer_than) {
  std::vector<const Operation*> by_intended;
  std::ranges::copy_if(operations, std::back_inserter(by_intended),
                       [&](const Operation* operation) { return !operation->final && served(history, *operation); });
  std::vector<const Operation*> by_end = by_intended;
  std::ranges::stable_sort(by_intended, {}, &Operation::intended);
  std::ranges::stable_sort(by_end, {}, &Operation::end);
  // Of each answer: when the first was intended of those that were answered then or later.
  std::vector<Instant> waiting_since(by_end.size());
  Instant first = kNever;
  for (std::size_t i = by_end.size(); i-- > 0;) waiting_since[i] = first = std::min(first, by_end[i]->intended);

  std::vector<Window> windows;
  for (std::size_t i = 0; i < by_end.size(); ++i) {
    const Instant until = by_end[i]->end;
    const Instant from = i == 0 ? waiting_since[i] : std::max(by_end[i - 1]->end, waiting_since[i]);
    if (until - from <= longer_than) continue;
    Duration quickest = until - from;
    for (auto asked = std::ranges::lower_bound(by_intended, from, {}, &Operation::intended);
         asked != by_intended.end() && (*asked)->intended < until; ++asked) {
      quickest = std::min(quickest, latency(**asked));
    }
    if (until - quickest - from > longer_than) windows.push_back({from, until - quickest, "nobody was served"});
  }
  return windows;
}

}  // namespace chamber
