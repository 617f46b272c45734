#include "reports/assess/trial_loop.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <numbers>
#include <ranges>

#include "matrix/measure/comparison.h"

namespace chamber {
namespace {

struct WantedRuns {
  std::size_t without = 1;
  std::size_t with = 1;
};

// The second run clears most differences that were noise. Each look at the runs is a further chance of a false result,
// so there are few.
std::size_t next_look(std::size_t runs) {
  const std::size_t fewest = runs_needed(kChance);
  return runs < 2 ? 2 : runs < fewest ? fewest : std::min(kMostTrialRuns, runs + 3);
}

// Whether more than the fewest runs that can prove anything may still change the advice.
bool is_worth_more_runs(const TrialFigure& figure, const FixTrial& trial) {
  const bool is_gain = figure.effect == FixEffect::kMaybeBetter;
  // Lower bounds never prove that their side is the lower one.
  const TrialFigure::Side& lower = is_gain ? figure.with : figure.without;
  if (lower.bounds() == lower.values.size()) return false;
  if (is_gain) return !trial.has(FixEffect::kBetter);
  if (!trial.has(FixEffect::kBetter) && !trial.has(FixEffect::kMaybeBetter)) return false;
  return figure.measure != TrialMeasure::kOutage || !trial.has(FixEffect::kWorse);
}

WantedRuns runs_wanted_by(const TrialRow& row, const FixTrial& trial) {
  const std::size_t fewest = runs_needed(kChance);
  if (row.with.empty()) return row.failure == trial.fix.failure ? WantedRuns{fewest, fewest} : WantedRuns();
  // If the fix cannot be applied, every run says the same.
  if (std::ranges::none_of(trial.rows, &TrialRow::typical_with)) return {};
  const std::size_t made = std::min(row.with.size(), row.without.size());
  WantedRuns wanted;
  const auto want = [&](std::size_t without, std::size_t with) {
    wanted = {std::max(wanted.without, without), std::max(wanted.with, with)};
  };
  for (const TrialFigure& figure : row.figures) {
    if (figure.effect == FixEffect::kNoVerdict) {
      const auto again = [&](const TrialFigure::Side& side, std::size_t runs) {
        return side.values.empty() ? std::min(runs + 1, fewest - 1) : 1;
      };
      want(again(figure.without, row.without.size()), again(figure.with, row.with.size()));
    } else if ((figure.effect == FixEffect::kMaybeBetter || figure.effect == FixEffect::kMaybeWorse) &&
               (made < fewest || is_worth_more_runs(figure, trial))) {
      want(next_look(made), next_look(made));
    }
  }
  // A few runs without harm do not show that there is none.
  if (std::ranges::contains(trial.fix.may_cause, row.failure) && !row.has(FixEffect::kWorse) &&
      (trial.has(FixEffect::kBetter) || trial.has(FixEffect::kMaybeBetter)))
    want(1, next_look(std::max(row.with.size(), fewest - 1)));
  return wanted;
}

std::vector<TrialRun> next_trial_round(const std::vector<FixTrial>& trials) {
  std::vector<TrialRun> runs;
  std::map<std::string, std::size_t> planned;  // without a fix
  for (const auto& [index, trial] : std::views::enumerate(trials)) {
    for (const TrialRow& row : trial.rows) {
      const WantedRuns wanted = runs_wanted_by(row, trial);
      for (std::size_t n = row.with.size(); n < wanted.with; ++n)
        runs.push_back({static_cast<std::size_t>(index), row.failure, n + 1});
      std::size_t& shared = planned.try_emplace(row.failure, row.without.size()).first->second;
      while (shared < wanted.without) runs.push_back({std::nullopt, row.failure, ++shared});
    }
  }
  std::ranges::stable_sort(runs, {}, &TrialRun::fix);
  return runs;
}

void add_to_trials(std::vector<FixTrial>& trials, const TrialRun& run, const FailureOutcome& outcome) {
  for (const auto& [index, trial] : std::views::enumerate(trials)) {
    for (TrialRow& row : trial.rows) {
      if (row.failure == run.failure && (!run.fix || std::cmp_equal(*run.fix, index)))
        (run.fix ? row.with : row.without).push_back(outcome);
    }
  }
}

}  // namespace

std::string TrialRun::shift() const {
  return fmt::format("{:.3g}%", 100 * std::fmod(static_cast<double>(number - 1) * std::numbers::phi, 1.0));
}

Result<std::vector<FixTrial>> run_trials(const std::vector<FixProposal>& fixes,
                                         const std::vector<FailureOutcome>& assessed, const TrialRunner& runner) {
  std::vector<FixTrial> trials;
  for (const FixProposal& fix : fixes) {
    FixTrial& trial = trials.emplace_back(fix);
    for (const std::string& failure : fix.failures) trial.rows.emplace_back(failure);
  }
  for (const FailureOutcome& first : assessed) add_to_trials(trials, {std::nullopt, first.failure}, first);
  for (std::vector<TrialRun> runs = next_trial_round(trials); !runs.empty(); runs = next_trial_round(trials)) {
    const std::vector<FailureOutcome> outcomes = CHAMBER_TRY(runner(runs));
    for (const auto& [run, outcome] : std::views::zip(runs, outcomes)) add_to_trials(trials, run, outcome);
    for (FixTrial& trial : trials) trial.judge();
    if (outcomes.size() >= runs.size()) continue;
    for (FixTrial& trial : trials) trial.is_complete = next_trial_round({trial}).empty();
    break;
  }
  return trials;
}

}  // namespace chamber
