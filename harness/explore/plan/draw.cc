#include "harness/explore/plan/draw.h"

#include "harness/cell/target_list.h"
#include "harness/explore/plan/conflicts.h"
#include "harness/explore/plan/scenario_text.h"

namespace chamber::explore {
namespace {

constexpr std::size_t kMostFaults = 3;
constexpr Duration kEndsApart = std::chrono::seconds(2);
constexpr Duration kAtOnce = std::chrono::milliseconds(300);
constexpr Duration kSoon = std::chrono::seconds(3);

template <typename Range>
auto any_of_them(Random& random, const Range& range) {
  return std::next(range.begin(), static_cast<std::ptrdiff_t>(random.below(range.size())));
}

Duration last_change_before(const Trial& trial, Duration time) {
  Duration last = kFirstFaultAt;
  for (const Step& step : trial.faults) {
    for (const Duration change : {step.at, step.at + step.length}) {
      if (change <= time) last = std::max(last, change);
    }
  }
  return last;
}

}  // namespace

Draw::Draw(const Space& space, std::vector<Variant> variants, const Records& records, Random random)
    : space_(space), variants_(std::move(variants)), random_(random) {
  for (const Record& record : records) {
    // The times of a fault that waited for an event are not known beforehand.
    if (record.stage >= Stage::kConfirm || record.stage == Stage::kEvent || record.result.ending != Ending::kPassed ||
        record.trial.faults.size() >= kMostFaults)
      continue;
    std::set<std::pair<std::string, Duration>> seen;  // a fault starts on the first one that it hears
    for (const SeenEvent& event : record.result.events) {
      const Duration cause = last_change_before(record.trial, event.at);
      const bool is_last = record.trial.faults.empty() || cause >= record.trial.faults.back().at;
      if (event.at >= cause && is_last && seen.emplace(event.name, cause).second)
        occurrences_[event.name].push_back({&record.trial, event, cause});
    }
  }
}

const Move* Draw::any_move(const Trial& trial, const std::function<bool(const Move&)>& fits) {
  const Move* chosen = nullptr;
  double sum = 0;
  for (const auto& [label, move] : space_.moves) {
    const bool fits_variant = (move.variant.empty() || move.variant == trial.variant) && move.not_in != trial.variant;
    if (!fits_variant || !fits(move)) continue;
    // Squared, because there are many more unlikely moves than likely ones.
    sum += move.weight * move.weight;
    if (random_.chance(move.weight * move.weight / sum)) chosen = &move;
  }
  return chosen;
}

Duration Draw::any_length(const Move& move, bool is_random) {
  if (!move.lasts()) return {};
  // A dependency must also be away for long enough that the component under test notices.
  const Member& own = space_.members.at(move.component);
  const Member& focus = space_.members.at(space_.focus);
  const std::vector<Duration> lengths = (own.detection > focus.detection ? own : focus).lengths();
  const Duration length = *any_of_them(random_, lengths);
  return is_random ? std::max<Duration>(scaled(length, 0.3 + random_.unit()), std::chrono::seconds(1)) : length;
}

// Both last for the length of the second, which starts at `from`. Either may end first.
void Draw::overlap(Step& first, Step& second, Duration from) {
  first.length = from - first.at + second.length;
  (second.length > Duration::zero() && random_.chance(0.5) ? second : first).length += kEndsApart;
}

std::optional<Trial> Draw::chain(Trial trial, std::uint64_t faults, bool is_random) {
  while (trial.faults.size() < faults) {
    const Move* const move = any_move(trial, [](const Move& one) { return one.reach != Reach::kEventNode; });
    if (move == nullptr) return std::nullopt;
    Step step{move->label(), kFirstFaultAt, any_length(*move, is_random)};
    if (!trial.faults.empty()) {
      Step& last = trial.faults.back();
      if (last.length > Duration::zero() && random_.chance(0.5)) {
        step.at = last.at + (is_random ? kAtOnce + scaled(last.length, random_.unit()) : last.length);
        overlap(last, step, step.at);
      } else {
        const std::array gaps{kAtOnce, kSoon, space_.member_of(last).noticed()};
        step.at = trial.faults_end() + *any_of_them(random_, gaps);
      }
    }
    trial.faults.push_back(std::move(step));
  }
  if (!make_applicable(space_, trial)) return std::nullopt;
  return trial;
}

std::optional<Trial> Draw::action_without_flow(Trial trial) {
  const Move* const action =
      any_move(trial, [](const Move& one) { return one.is_action() && !one.erases && one.reach != Reach::kEventNode; });
  if (action == nullptr) return std::nullopt;
  const Move* const cut = any_move(trial, [&](const Move& one) {
    // A leader without its peers or its lock cannot carry out an action, and chamber must reach it.
    const auto is_vital = [&](const std::string& end) {
      const Member& member = space_.members.at(one.component);
      return end == language::kClients ||
             (member.needs.contains(end) && !member.is_own && one.reach != Reach::kFollower);
    };
    return one.component == action->component && one.cuts_flow() && one.reach != Reach::kEventNode &&
           std::ranges::none_of(one.others, is_vital);
  });
  if (cut == nullptr) return std::nullopt;
  const Step step{action->label(), kFirstFaultAt + kSoon, any_length(*action, false)};
  trial.faults = {{cut->label(), kFirstFaultAt, 2 * kSoon + step.length}, step};
  // A load that does not need this flow must go on, and only a cut that outlasts its limit can show otherwise.
  const auto is_independent = [&](const Load& load) { return !load.needs.contains(cut->others.front()); };
  if (const auto load = std::ranges::find_if(space_.loads, is_independent); load != space_.loads.end())
    trial.faults.front().length += outage_limit(space_, trial, *load) + kEndsApart;
  return trial;
}

std::optional<Trial> Draw::at_event() {
  if (occurrences_.empty()) return std::nullopt;
  const Occurrence& seen = *any_of_them(random_, any_of_them(random_, occurrences_)->second);
  Trial trial = *seen.trial;
  const std::string component = component_named_by(seen.event.name);
  const Move* const move = any_move(trial, [&](const Move& one) {
    // A team's service has no events of its own, so it is hit at those of its dependencies.
    if (space_.members.at(space_.focus).is_own) return one.component == space_.focus;
    return one.component == component && one.reach != Reach::kFollower && one.reach != Reach::kSeveral && !one.erases &&
           !one.is_action();
  });
  if (move == nullptr || !can_follow(space_, trial.faults, *move, seen.event.at)) return std::nullopt;
  // It must be listening before the cause, and the event may come later than it did.
  Step step{.move = move->label(),
            .at = seen.cause - kAtOnce,
            .length = any_length(*move, false),
            .when = seen.event.name,
            .within = scaled(seen.event.at - seen.cause, 1.3) + kSoon,
            .after = std::chrono::floor<std::chrono::milliseconds>(seen.event.length * (0.8 * random_.unit()))};
  if (!trial.faults.empty()) {
    Step& last = trial.faults.back();
    if (seen.event.at < last.at + last.length) overlap(last, step, scaled(seen.event.at + step.after, 1));
  }
  trial.faults.push_back(std::move(step));
  return trial;
}

std::optional<Trial> Draw::trial(Stage stage) {
  if (stage == Stage::kEvent) return at_event();
  const Variant& variant = *any_of_them(random_, variants_);
  const Trial empty{.variant = variant.name, .settings = variant.settings, .clients_wait = random_.chance(0.2)};
  if (stage == Stage::kFlow) return action_without_flow(empty);
  if (stage == Stage::kSingle) return chain(empty, 1, false);
  return chain(empty, 2 + random_.below(kMostFaults - 1), stage == Stage::kRandom);
}

}  // namespace chamber::explore
