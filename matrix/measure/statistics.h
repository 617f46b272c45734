// What few and noisy figures tell. Ranks in place of values: one run on a busy machine moves no verdict.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

namespace chamber {

// Of a copy; 0 when there is none.
[[nodiscard]] double median(std::vector<double> values);

// The rank-sum test (F. Wilcoxon, 1945; H. Mann and D. Whitney, 1947), one-sided: how likely ranks of `after` as high
// as these are when both come from one source. Exact up to 40 values, ties included. Beyond that it is the
// normal approximation for distinct values, which errs on the high side when there are ties.
[[nodiscard]] double higher_by_chance(const std::vector<double>& before, const std::vector<double>& after);

struct Count {
  std::size_t some = 0;
  std::size_t all = 0;

  [[nodiscard]] double share() const { return all == 0 ? 0 : static_cast<double>(some) / static_cast<double>(all); }
};
// Fisher's exact test, one-sided: how likely a share of `after` as high as this is when both come from one source.
[[nodiscard]] double more_by_chance(Count before, Count after);

// The number of standard deviations that a normal variable exceeds with this chance.
[[nodiscard]] double standard_score(double chance);

// The fewest runs on each side with which higher_by_chance() can be below `limit` at all.
[[nodiscard]] std::size_t runs_needed(double limit);

// In which a share lies with 95 % confidence when `some` of `all` were seen (E. Wilson, 1927).
struct Interval {
  double least = 0;
  double most = 1;
};
[[nodiscard]] Interval share_interval(std::size_t some, std::size_t all);

// The 95 % confidence interval of the median, from order statistics. None with fewer than six values.
[[nodiscard]] std::optional<Interval> median_interval(std::vector<double> values);

// How much higher `after` is: the median of the differences of all pairs (J. Hodges and E. Lehmann, 1963).
struct ShiftEstimate {
  double value = 0;
  std::optional<Interval> interval;  // none with too few values
};
// Neither side may be empty. `chance` applies to each end of the interval. The sides may differ in shape and spread.
[[nodiscard]] ShiftEstimate estimate_shift(std::vector<double> before, std::vector<double> after, double chance);

}  // namespace chamber
