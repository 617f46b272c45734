#include "harness/explore/plan/planner.h"

#include <fmt/ranges.h>

#include "harness/explore/plan/draw.h"
#include "harness/explore/plan/features.h"
#include "harness/explore/plan/scenario_text.h"

namespace chamber::explore {
namespace {

constexpr std::size_t kCompared = 600;  // trials, for each one that runs
constexpr int kMostDraws = 4000;        // for each shard
constexpr Duration kBringUp = std::chrono::seconds(6);

using Turns = std::array<Stage, 10>;
constexpr Turns kServerTurns{Stage::kSingle, Stage::kSingle, Stage::kEvent, Stage::kFlow,  Stage::kRandom,
                             Stage::kSingle, Stage::kEvent,  Stage::kPair,  Stage::kEvent, Stage::kRandom};
// A service has no events to aim at, and a pair shows most of what its two faults would.
constexpr Turns kServiceTurns{Stage::kPair, Stage::kPair, Stage::kSingle, Stage::kPair, Stage::kRandom,
                              Stage::kPair, Stage::kPair, Stage::kEvent,  Stage::kPair, Stage::kRandom};

// The same for every seed, so that shards never overlap.
bool is_in_shard(const Trial& trial, const Planning& planning) {
  std::vector<std::string> faults = trial.combination();
  // Only the shard that ran a trial knows its events. Every shard runs the baselines.
  if (faults.size() > 1 && !trial.faults.back().when.empty()) faults.pop_back();
  Random hash = Random(0).fork(fmt::format("{} {}", trial.variant, fmt::join(faults, ";")));
  return static_cast<int>(hash.below(static_cast<std::uint64_t>(planning.shards))) + 1 == planning.shard;
}

// The combinations that twice showed something known, or twice could not be judged and never could.
std::vector<Avoided> exhausted(const Records& ended) {
  std::map<std::vector<std::string>, std::multiset<Ending>> endings;
  for (const Record& record : ended) endings[record.trial.combination()].insert(record.result.ending);
  std::vector<Avoided> avoided;
  for (const auto& [combination, seen] : endings) {
    const std::size_t undecided = seen.count(Ending::kInconclusive) + seen.count(Ending::kError);
    if (!combination.empty() && (seen.count(Ending::kExplained) >= 2 || (undecided >= 2 && undecided == seen.size())))
      avoided.push_back({combination});
  }
  return avoided;
}

class Chooser {
 public:
  Chooser(const Space& space, const Planning& planning, const Records& ended, const Records& running)
      : space_(space), planning_(planning), avoided_(exhausted(ended)) {
    avoided_.insert(avoided_.end(), planning.avoided.begin(), planning.avoided.end());
    for (const Record& record : ended) count(record);
    for (const Record& record : running) count(record);
  }

  [[nodiscard]] std::size_t turn() const { return tried_.size(); }

  [[nodiscard]] std::optional<Trial> best(Stage stage, Draw& draw) const {
    std::multimap<double, Trial, std::greater<>> drawn;
    for (int i = 0; i < kMostDraws * planning_.shards && drawn.size() < kCompared; ++i) {
      std::optional<Trial> trial = draw.trial(stage);
      if (!trial || !is_wanted(*trial)) continue;
      const double rank = stage == Stage::kRandom ? 0 : gain_per_second(*trial);
      drawn.emplace(rank, *std::move(trial));
    }
    for (const auto& [rank, trial] : drawn) {
      if (read_trial(space_, trial)) return trial;
    }
    return std::nullopt;
  }

 private:
  void count(const Record& record) {
    if (record.stage == Stage::kBaseline || record.stage >= Stage::kConfirm) return;
    tried_.insert(record.trial.text());
    // What could not be judged gets another turn, but later.
    for (const auto& [feature, weight] : features_of(space_, record.trial))
      covered_[feature] += record.result.is_conclusive() ? 1 : 0.4;
  }

  [[nodiscard]] bool is_wanted(const Trial& trial) const {
    if (trial.duration() > planning_.longest || !is_in_shard(trial, planning_)) return false;
    return !tried_.contains(trial.text()) && std::ranges::none_of(avoided_, [&](const Avoided& one) {
      return is_part_of(one.combination, trial.combination()) && is_part_of(one.settings, trial.settings);
    });
  }

  [[nodiscard]] double gain_per_second(const Trial& trial) const {
    double gain = 0;
    for (const auto& [feature, weight] : features_of(space_, trial)) {
      const auto found = covered_.find(feature);
      const double times = 1 + (found == covered_.end() ? 0 : 2 * found->second);
      gain += weight / (times * times * times);
    }
    const Variant& variant = *std::ranges::find(space_.variants, trial.variant, &Variant::name);
    return gain * variant.weight / seconds(trial.duration() + kBringUp);
  }

  const Space& space_;
  const Planning& planning_;
  std::vector<Avoided> avoided_;
  std::set<std::string> tried_;
  std::map<std::string, double> covered_;
};

}  // namespace

Baseline baseline_of(const std::string& variant, const Records& ended) {
  int misses = 0;
  for (const Record& record : ended) {
    if (record.stage != Stage::kBaseline || record.trial.variant != variant) continue;
    if (record.result.ending == Ending::kPassed || record.result.ending == Ending::kBusy) return Baseline::kUsable;
    ++misses;
  }
  return misses < 2 ? Baseline::kOpen : Baseline::kDropped;
}

std::optional<Record> next_trial(const Space& space, const Planning& planning, const Records& ended,
                                 const Records& running) {
  std::vector<Variant> usable;
  for (const Variant& variant : space.variants) {
    const Baseline baseline = baseline_of(variant.name, ended);
    if (baseline == Baseline::kUsable) usable.push_back(variant);
    Trial trial{variant.name, variant.settings};
    const auto is_its = [&](const Record& record) { return record.trial.variant == variant.name; };
    // At a low rate, the first one may have had too few operations for a verdict.
    if (std::ranges::any_of(ended, is_its)) trial.calm *= 4;
    if (baseline == Baseline::kOpen && std::ranges::none_of(running, is_its) && trial.duration() <= planning.longest)
      return Record{.stage = Stage::kBaseline, .trial = trial};
  }
  if (usable.empty()) return std::nullopt;
  const Chooser chooser(space, planning, ended, running);
  Draw draw(space, std::move(usable), ended, Random(planning.seed).fork(std::to_string(chooser.turn())));
  const Turns& turns = space.members.at(space.focus).is_own ? kServiceTurns : kServerTurns;
  for (const Stage stage : {turns.at(chooser.turn() % turns.size()), turns.front(), Stage::kSingle, Stage::kRandom}) {
    if (std::optional<Trial> trial = chooser.best(stage, draw))
      return Record{.stage = stage, .trial = *std::move(trial)};
  }
  return std::nullopt;
}

}  // namespace chamber::explore
