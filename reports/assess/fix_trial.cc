#include "reports/assess/fix_trial.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>
#include <utility>

#include "matrix/measure/comparison.h"

namespace chamber {
namespace {

using TrialSide = TrialFigure::Side;

constexpr double kLeastTrialShare = 0.2;
constexpr double kLeastTrialSeconds = 1;
constexpr double kLeastTrialWrites = 20;  // a second of the standard load

TrialSide side_of_trial(const std::vector<FailureOutcome>& runs, TrialMeasure measure) {
  using Found = AssessFinding::Kind;
  TrialSide side;
  for (const FailureOutcome& run : runs) {
    const auto has = [&](Found kind) { return std::ranges::contains(run.findings, kind, &AssessFinding::kind); };
    const auto add = [&](double value, bool is_bound = false) {
      side.values.push_back(value);
      side.is_bound.push_back(is_bound);
    };
    // Lost data counts whatever else went wrong in the run.
    if (measure == TrialMeasure::kLoss && has(Found::kData)) {
      add(static_cast<double>(std::max<std::uint64_t>(1, run.lost.value_or(0))), run.loss_is_lower_bound);
    } else if (!run.no_verdict.empty() || has(Found::kFailingBefore)) {
      continue;
    } else if (measure == TrialMeasure::kLoss) {
      if (run.lost) add(static_cast<double>(*run.lost));
    } else if (measure == TrialMeasure::kOutage) {
      if (run.down_s) add(*run.down_s, run.is_lower_bound);
    } else {
      add(has(measure == TrialMeasure::kFailover ? Found::kStall : Found::kStayedDown) ? 1 : 0);
    }
  }
  return side;
}

// The most that each value may really be.
std::vector<double> at_their_most(const TrialSide& side) {
  std::vector<double> values;
  for (const auto [value, is_bound] : std::views::zip(side.values, side.is_bound))
    values.push_back(is_bound ? HUGE_VAL : value);
  return values;
}

bool is_clearly_above(double value, double other, double least) {
  return value - other >= std::max(least, kLeastTrialShare * value);
}

// A lower bound can prove that its side is higher, and never that it is lower.
bool is_proven_above(const TrialSide& side, const TrialSide& other, double least, double chance) {
  const std::vector<double> most = at_their_most(other);
  return is_clearly_above(median(side.values), median(most), least) && higher_by_chance(most, side.values) < chance;
}

// The mean shows what happens in only a few runs.
bool may_be_above(const TrialSide& side, const TrialSide& other, double least) {
  const auto mean = [](const TrialSide& one) {
    return std::ranges::fold_left(one.values, 0.0, std::plus()) / static_cast<double>(one.values.size());
  };
  return side.bounds() * other.values.size() > other.bounds() * side.values.size() ||
         is_clearly_above(median(side.values), median(other.values), least) ||
         is_clearly_above(mean(side), mean(other), least);
}

FixEffect effect_on_size(const TrialFigure& figure, double least, std::size_t gains) {
  if (is_proven_above(figure.with, figure.without, least, kChance)) return FixEffect::kWorse;
  if (is_proven_above(figure.without, figure.with, least, kChance / static_cast<double>(gains)))
    return FixEffect::kBetter;
  if (may_be_above(figure.with, figure.without, least)) return FixEffect::kMaybeWorse;
  return may_be_above(figure.without, figure.with, least) ? FixEffect::kMaybeBetter : FixEffect::kSame;
}

// `gains`: the number of figures that share the chance of a false gain. A cost shares it with none.
FixEffect effect_on(const TrialFigure& figure, std::size_t gains) {
  if (figure.with.values.empty() || figure.without.values.empty()) return FixEffect::kNoVerdict;
  if (figure.measure == TrialMeasure::kOutage) return effect_on_size(figure, kLeastTrialSeconds, gains);
  const Count before{figure.without.above_zero(), figure.without.values.size()};
  const Count after{figure.with.above_zero(), figure.with.values.size()};
  if (before.share() == after.share())
    return figure.measure == TrialMeasure::kLoss ? effect_on_size(figure, kLeastTrialWrites, gains) : FixEffect::kSame;
  if (after.share() > before.share())
    return compare_failures(before, after, 1) == Change::kWorse ? FixEffect::kWorse : FixEffect::kMaybeWorse;
  return compare_failures(before, after, gains) == Change::kBetter ? FixEffect::kBetter : FixEffect::kMaybeBetter;
}

void judge_trial_row(TrialRow& row, std::size_t gains) {
  using enum TrialMeasure;
  row.figures.clear();
  for (const TrialMeasure measure : {kLoss, kStayedDown, kFailover, kOutage}) {
    TrialFigure figure{measure, side_of_trial(row.without, measure), side_of_trial(row.with, measure)};
    if (figure.without.values.empty() && figure.with.values.empty()) continue;
    figure.effect = effect_on(figure, gains);
    // No fix loses less than nothing, whatever the run without it could not count.
    if (figure.effect == FixEffect::kNoVerdict && !figure.with.values.empty() && figure.with.above_zero() == 0)
      continue;
    row.figures.push_back(std::move(figure));
  }
  if (row.figures.empty()) row.figures.push_back({.effect = FixEffect::kNoVerdict});
}

}  // namespace

std::string_view to_string(FixEffect effect) {
  constexpr std::array kNames{"same", "better", "worse", "undecided", "undecided", "no verdict"};
  return kNames.at(std::to_underlying(effect));
}

std::string_view to_string(FixVerdict verdict) {
  constexpr std::array kNames{"recommended", "trade-off", "did not help", "undecided", "no verdict"};
  return kNames.at(std::to_underlying(verdict));
}

std::size_t TrialFigure::Side::above_zero() const {
  return static_cast<std::size_t>(std::ranges::count_if(values, [](double value) { return value > 0; }));
}

std::size_t TrialFigure::Side::bounds() const {
  return static_cast<std::size_t>(std::ranges::count(is_bound, true));
}

bool TrialRow::has(FixEffect effect) const {
  return std::ranges::contains(figures, effect, &TrialFigure::effect);
}

const FailureOutcome* TrialRow::typical_with() const {
  std::vector<const FailureOutcome*> measured;
  for (const FailureOutcome& run : with) {
    if (run.no_verdict.empty() && run.down_s) measured.push_back(&run);
  }
  std::ranges::sort(measured, {}, &FailureOutcome::down_s);
  return measured.empty() ? nullptr : measured[measured.size() / 2];
}

void FixTrial::judge() {
  // Among many failures, one may look better by chance. Such a gain must not be the only reason for a fix.
  bool has_cured = false;
  for (TrialRow& one : rows) {
    judge_trial_row(one, 1);
    has_cured = has_cured || (one.failure == fix.failure && one.has(FixEffect::kBetter));
  }
  for (TrialRow& one : rows) {
    if (!has_cured && one.failure != fix.failure) judge_trial_row(one, rows.size());
  }
}

bool FixTrial::has(FixEffect effect) const {
  return std::ranges::any_of(rows, [&](const TrialRow& one) { return one.has(effect); });
}

FixVerdict FixTrial::verdict() const {
  using enum FixEffect;
  if (!is_complete) return FixVerdict::kNoVerdict;
  if (has(kBetter)) {
    if (has(kWorse) || has(kMaybeWorse)) return FixVerdict::kTradeOff;
    return has(kNoVerdict) ? FixVerdict::kUndecided : FixVerdict::kRecommended;
  }
  const TrialRow* const own = row(fix.failure);
  if (own == nullptr || own->has(kNoVerdict)) return FixVerdict::kNoVerdict;
  return own->has(kMaybeBetter) ? FixVerdict::kUndecided : FixVerdict::kDidNotHelp;
}

const TrialRow* FixTrial::row(std::string_view failure) const {
  const auto found = std::ranges::find(rows, failure, &TrialRow::failure);
  return found == rows.end() ? nullptr : &*found;
}

}  // namespace chamber
