// The comparison of two samples that `measure`, `results compare` and the gate share.
//
// The tolerance is a tenth of the earlier median. A sample is better or worse when its median moved by more than that
// and the rank-sum test rules out chance. It is the same when the interval of the difference lies within the tolerance.
// Anything else is undecided. A share is compared by what it lacks to 100 %: 99 % is ten times worse than 99.9 %.
#pragma once

#include <cstdint>
#include <string_view>

#include "matrix/measure/statistics.h"

namespace chamber {

// One-sided significance levels. Stored results have hundreds of figures, so they need the stricter one.
inline constexpr double kChance = 0.001;
inline constexpr double kMeasureChance = 0.025;

enum class Change : std::uint8_t { kSame, kWorse, kBetter, kTooFewRuns, kOnlyBefore, kOnlyAfter, kUndecided };
[[nodiscard]] std::string_view to_string(Change change);

struct SampleComparison {
  Change change = Change::kUndecided;  // or same, worse, better
  double difference = 0;
  std::optional<Interval> interval = {};
  // When undecided: about how many runs on each side would decide it. None if that is more than a thousand.
  std::optional<std::size_t> runs_needed = {};
};
// Neither side may be empty. `unit` is "s", "ms", "%" or "/s".
[[nodiscard]] SampleComparison compare_samples(const std::vector<double>& before, const std::vector<double>& after,
                                               std::string_view unit, double chance);

}  // namespace chamber
