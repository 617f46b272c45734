#include "harness/explore/plan/features.h"

#include "scenarios/words/words.h"

namespace chamber::explore {
namespace {

// How many of the component's three lengths it reaches.
std::ptrdiff_t length_class(const Member& member, Duration length) {
  return std::ranges::count_if(member.lengths(), [&](Duration one) { return one <= length; });
}

void add_single(const Space& space, const Trial& trial, const Step& step, Features& features) {
  const Move& move = space.move_of(step);
  const std::ptrdiff_t length = move.lasts() ? length_class(space.member_of(step), step.length) : 3;
  features[fmt::format("{} {} {}", step.move, length, trial.clients_wait)] = 0.3 * move.weight;
  features[fmt::format("{} {} in {}", step.move, length, trial.variant)] = 0.3 * move.weight;
  // A long fault reaches the recovery paths of the shorter ones too.
  for (std::ptrdiff_t reached = 2; reached <= length; ++reached) {
    features[fmt::format("{} for {}", step.move, reached)] = 0.5 * move.weight;
    features[fmt::format("{} {} for {} in {}", move.effect, move.target, reached, trial.variant)] = move.weight;
  }
}

void add_event(const Space& space, const Trial& trial, const Step& step, Features& features) {
  const Move& move = space.move_of(step);
  const auto& events = language::standard_vocabulary().events;
  const auto event = std::ranges::find(events, step.when, &language::EventSpec::name);
  // An activity can be interrupted, and a mere change of state cannot.
  const double weight = move.weight * (event != events.end() && !event->ended_by.empty() ? 8 : 3);
  // Rare events follow long faults, and would lose to another short trial at a common one.
  features["on " + step.when] = 4 * weight;
  features[fmt::format("{} {} on {}", move.effect, move.target, step.when)] = weight;
  // Otherwise the shortest fault would always win. The exact length also tells which fault ends first.
  if (length_class(space.member_of(step), step.length) >= 2)
    features[fmt::format("{} for {} on {}", move.effect, step.length.count(), step.when)] = 0.7 * weight;
  features[fmt::format("{} on {} in {}", step.move, step.when, trial.variant)] = 0.2 * weight;
}

// `is_plain`: no third fault comes between them, or clears the state that they left.
void add_pair(const Space& space, const Step& first, const Step& second, bool is_plain, Features& features) {
  const Move& a = space.move_of(first);
  const Move& b = space.move_of(second);
  const Duration first_end = first.at + first.length;
  const bool overlaps = second.at < first_end;
  const std::string order = overlaps ? "with" : "then";
  const bool is_close =
      overlaps ? second.at + second.length < first_end : second.at < first_end + std::chrono::seconds(1);
  const std::ptrdiff_t lead = length_class(space.member_of(first), std::min(first.length, second.at - first.at));
  const std::ptrdiff_t length = length_class(space.member_of(second), second.length);
  const double weight = a.weight * b.weight;
  const std::string effects = fmt::format("{} {} {} {}", a.effect, order, b.effect, a.target == b.target);
  const std::string moves = fmt::format("{} {} {}", first.move, order, second.move);
  features["any " + effects] = weight;
  features["any " + moves] = 0.5 * weight;
  if (!is_plain) return;
  features[fmt::format("{} {} {} {}", effects, is_close, lead, length)] = 0.3 * weight;
  // A fault that ends unnoticed leaves nothing for the second one to meet.
  if (a.lasts() && lead < 2) return;
  features[effects] = 4 * weight;
  features[fmt::format("{} {}", effects, is_close)] = 2 * weight;
  features[moves] = weight;
  if (length >= 2) features[fmt::format("{} noticed {}", effects, is_close)] = weight;
}

}  // namespace

Features features_of(const Space& space, const Trial& trial) {
  Features features;
  const std::vector<Step>& steps = trial.faults;
  for (std::size_t j = 0; j < steps.size(); ++j) {
    if (!steps[j].when.empty()) add_event(space, trial, steps[j], features);
    const Move& last = space.move_of(steps.back());
    const bool is_cleared = j + 1 < steps.size() && last.component == space.focus && last.spec->effects.ends_processes;
    for (std::size_t i = 0; i < j; ++i) add_pair(space, steps[i], steps[j], i + 1 == j && !is_cleared, features);
  }
  if (steps.size() == 1) add_single(space, trial, steps.front(), features);
  features["variant " + trial.variant] = 1;
  return features;
}

}  // namespace chamber::explore
