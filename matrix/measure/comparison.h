// The comparison of earlier and later runs that `measure`, `results compare` and the gate share.
//
// The tolerance is a tenth of the earlier value. A figure is better or worse when its median moved by more than that
// and the rank-sum test rules out chance, or when Fisher's exact test does so for its share of slow runs. It is the
// same when the interval of the difference and the tail both lie within the tolerance. Anything else is undecided.
// A share is compared by what it lacks to 100 %: 99 % is ten times worse than 99.9 %.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "matrix/measure/statistics.h"

namespace chamber {

// If nothing changed, the chance that any of the figures that are compared together is called worse. The same again
// for better, and for a large rise of a median.
inline constexpr double kChance = 0.025;

enum class Change : std::uint8_t { kSame, kWorse, kBetter, kTooFewRuns, kOnlyBefore, kOnlyAfter, kUndecided };
[[nodiscard]] std::string_view to_string(Change change);

// The tests take runs as independent, which they are across sides only if both ran on the same machines.
inline constexpr std::string_view kMachinesAdvice =
    "Runs from different machines are not independent samples of one setup, so a difference may come from the "
    "machines. "
    "To rule that out, let the variants take turns on one machine: chamber measure SCENARIO --vary PATH=A,B.";

struct SamplePair {
  std::vector<double> before;
  std::vector<double> after;
  std::string unit = "s";  // or "ms", "%", "/s"
};

struct SampleComparison {
  Change change = Change::kUndecided;  // or same, worse, better
  double difference = 0;
  std::optional<Interval> interval = {};  // at 95 %
  // How far the worst quarter of the runs moved, if that exceeds the tolerance and the medians did not decide.
  std::optional<double> tail_difference = {};
  // When undecided: about how many runs on each side would decide it. None if that is more than a thousand.
  std::optional<std::size_t> runs_needed = {};
  // A change for the worse that is too large to let pass while it is undecided. Either the median grew by half, and the
  // rank-sum test rules out chance among the figures that vary so much, or every later run is worse than every earlier
  // one. Or two later runs are more than three times as bad as the worst earlier run, or the later median as the
  // second-worst earlier run.
  bool is_large = false;
  // Only by those last two rules, which kChance does not cover.
  bool is_large_without_test = false;
  // If the figure varies that much: the chance that every later run is worse although nothing changed.
  double apart_by_chance = 0;
};

// One result for each pair. They share kChance, so pass all figures of one decision at once. A pair with an empty side
// is undecided.
[[nodiscard]] std::vector<SampleComparison> compare_samples(const std::vector<SamplePair>& pairs);

// Of runs that failed, as one of `figures` that share kChance: same, worse, better or undecided.
[[nodiscard]] Change compare_failures(Count before, Count after, std::size_t figures);

}  // namespace chamber
