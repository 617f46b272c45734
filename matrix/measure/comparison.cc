#include "matrix/measure/comparison.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace chamber {
namespace {

double tolerance_of(double before, std::string_view unit) {
  constexpr double kShare = 0.1;
  // Smaller changes come from the clock and the scheduler, however often they are seen.
  const double least = unit == "s" ? 0.1 : unit == "%" ? 0.01 : unit == "ms" ? 1 : 0;
  return std::max(least, kShare * std::abs(unit == "%" ? 100 - before : before));
}

// The interval narrows with the square root of the runs. It must leave zero, or fit into the tolerance.
std::optional<std::size_t> runs_to_decide(const ShiftEstimate& shift, double tolerance, std::size_t runs,
                                          double chance) {
  constexpr double kMostRuns = 1000;
  if (!shift.interval) return std::max(runs + 1, runs_needed(chance));
  const double size = std::abs(shift.value);
  const double room = size > tolerance ? size : tolerance - size;
  if (room <= 0) return std::nullopt;
  const double reach = std::max(shift.value - shift.interval->least, shift.interval->most - shift.value);
  const double needed = std::ceil(static_cast<double>(runs) * std::pow(reach / room, 2));
  if (needed <= kMostRuns) return std::max(runs + 1, static_cast<std::size_t>(needed));
  return std::nullopt;
}

}  // namespace

std::string_view to_string(Change change) {
  constexpr std::array<std::string_view, 7> kChanges = {"same",        "worse",      "better",   "too few runs",
                                                        "only before", "only after", "undecided"};
  return kChanges.at(static_cast<std::size_t>(change));
}

SampleComparison compare_samples(const std::vector<double>& before, const std::vector<double>& after,
                                 std::string_view unit, double chance) {
  const ShiftEstimate shift = estimate_shift(before, after, chance);
  SampleComparison result{.difference = shift.value, .interval = shift.interval};
  const double tolerance = tolerance_of(median(before), unit);
  const double step = median(after) - median(before);
  if (shift.interval && std::abs(step) > tolerance) {
    const bool rose = step > 0;
    const bool more_is_better = unit == "%" || unit == "/s";
    if (higher_by_chance(rose ? before : after, rose ? after : before) < chance)
      result.change = rose == more_is_better ? Change::kBetter : Change::kWorse;
  } else if (shift.interval && shift.interval->least >= -tolerance && shift.interval->most <= tolerance) {
    result.change = Change::kSame;
  }
  if (result.change == Change::kUndecided)
    result.runs_needed = runs_to_decide(shift, tolerance, std::min(before.size(), after.size()), chance);
  return result;
}

}  // namespace chamber
