#include "harness/check/allowed_loss/losses.h"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/exemptions.h"

namespace chamber {
namespace {

// Writes that can all have vanished at one moment, which is after `after` and before `before`.
struct VanishedTogether {
  Instant after = Instant::min();
  Instant before = kNever;
  Instant survivor = Instant::min();     // the latest start of an older write that outlived that moment
  std::vector<std::size_t> writes = {};  // the newest first
};

// Two restores, A and B, and when the writes a to f were acknowledged:
//
//     time ->    a   [backup]   b   c   [A]   d   [backup]   e   f   [B]   [final reads]
//
// Reads miss b and c soon after A, or only at the end if their keys are no longer used. The walk goes from the newest
// write back. f opens a group, and e joins it. d outlived B, so nothing that was acknowledged before d began belongs to
// B, and c opens a second group. If B goes back to before a instead, then d is lost too, and joins f. c was missed
// while d still existed, so it opens a group on top. a was seen after A, which closes that group, and a joins f.
std::vector<VanishedTogether> group_lost_writes(const std::vector<WriteLife>& lives) {
  std::vector<VanishedTogether> groups;
  std::vector<std::size_t> open;  // the earliest moment is last
  for (std::size_t i = lives.size(); i-- > 0;) {
    const WriteLife& life = lives[i];
    const auto outlived = [&](std::size_t group) { return life.alive >= groups[group].before; };
    while (!open.empty() &&
           (life.write.end < groups[open.back()].survivor || (life.is_lost() && outlived(open.back()))))
      open.pop_back();
    for (auto group = open.rbegin(); group != open.rend() && outlived(*group); ++group)
      groups[*group].survivor = std::max(groups[*group].survivor, life.write.start);
    if (!life.is_lost()) continue;
    if (open.empty() || life.missed <= groups[open.back()].after) {
      open.push_back(groups.size());
      groups.emplace_back();
    }
    VanishedTogether& group = groups[open.back()];
    group.after = std::max(group.after, life.alive);
    group.before = std::min(group.before, life.missed);
    group.writes.push_back(i);
  }
  return groups;
}

// Of the faults that were on at that moment: one that began before writes were kept again, then one that the plan
// expects to lose writes, then the one that began nearest to the last sight of them.
const FaultRecord* cause_of_loss(const VanishedTogether& group, Instant kept_again,
                                 const std::vector<FaultRecord>& faults, const LossRules& rules) {
  const auto rank = [&](const FaultRecord* fault) {
    const bool is_expected = rules.is_restore(*fault) ||
                             std::ranges::any_of(rules.limits, [&](const LossLimit& one) { return one.is_of(*fault); });
    return std::tuple(fault->from > kept_again, !is_expected, std::chrono::abs(fault->from - group.after));
  };
  const FaultRecord* best = nullptr;
  for (const FaultRecord& fault : faults) {
    if (fault.overlaps(group.after - kLossAftermath, group.before) && (best == nullptr || rank(&fault) < rank(best)))
      best = &fault;
  }
  return best;
}

// A restore also takes back the writes since its backup that were overwritten before a read could miss them.
void add_unread_writes(const std::vector<WriteLife>& lives, const Window& backup, MeasuredLoss& loss) {
  const Instant seen = std::ranges::min(loss.writes, {}, &WriteLife::missed).missed;
  for (const WriteLife& life : lives) {
    if (!life.is_lost() && life.write.start > backup.to && life.write.end < loss.cause->from && life.alive < seen)
      loss.writes.push_back(life);
  }
}

// The lag grows from the start of its fault until another fault ends the lost writes, or until it is undone.
bool is_as_long_as_injected_lag(const MeasuredLoss& loss, const History& history, const LossRules& rules) {
  constexpr Duration kBetweenWrites = std::chrono::seconds(1);
  const std::vector<FaultRecord> faults = disturbing_records(history);
  return std::ranges::any_of(faults, [&](const FaultRecord& fault) {
    const auto most = fault.index ? rules.lags.find(*fault.index) : rules.lags.end();
    if (most == rules.lags.end() || fault.proof == nullptr || !fault.overlaps(loss.oldest(), loss.newest()))
      return false;
    Instant until = fault.removal();
    for (const FaultRecord& other : faults) {
      if (other.from > fault.from && other.from >= loss.newest() - kBetweenWrites) until = std::min(until, other.from);
    }
    const Duration lag = std::min(most->second, until - fault.proof->at);
    return loss.length() >= lag - std::min(kBetweenWrites, lag / 2);
  });
}

}  // namespace

std::optional<Duration> LossRules::allowed(const FaultRecord& fault) const {
  std::optional<Duration> most = rpo;
  for (const LossLimit& limit : limits) {
    if (limit.is_of(fault)) most = std::max(most.value_or(Duration()), limit.at_most);
  }
  return most;
}

bool LossRules::is_restore(const FaultRecord& fault) const {
  return (!restore.empty() && fault.kind == restore) || std::ranges::contains(steps, fault.index, &StepRollback::by);
}

std::uint64_t MeasuredLoss::count() const {
  std::set<std::pair<Instant, std::uint32_t>> once;
  for (const WriteLife& life : writes) once.emplace(life.write.end, life.write.process);
  return once.size();
}

Loss MeasuredLoss::figures(const History& history, const LossRules& rules) const {
  Loss loss{.count = count(), .from_s = seconds(oldest() - history.origin), .length_s = seconds(length())};
  if (!cause) return loss;
  loss.cause = cause->what;
  loss.is_restore = rules.is_restore(*cause);
  loss.at_least = !loss.is_restore && is_as_long_as_injected_lag(*this, history, rules);
  if (const std::optional<Duration> allowed = rules.allowed(*cause)) loss.limit_s = seconds(*allowed);
  return loss;
}

std::vector<MeasuredLoss> measure_losses(const History& history, const std::vector<WriteLife>& lives,
                                         const LossRules& rules) {
  const std::vector<FaultRecord> faults = disturbing_records(history);
  std::map<Instant, Instant> kept;  // the start and the end of each write that a final read showed
  for (const WriteLife& life : lives) {
    if (life.alive == kNever) kept.emplace(life.write.start, life.write.end);
  }
  std::map<const FaultRecord*, MeasuredLoss> by_cause;
  for (const VanishedTogether& group : group_lost_writes(lives)) {
    const auto next = kept.upper_bound(std::max(group.after, lives[group.writes.front()].write.end));
    MeasuredLoss& loss = by_cause[cause_of_loss(group, next == kept.end() ? kNever : next->second, faults, rules)];
    for (const std::size_t write : group.writes) loss.writes.push_back(lives[write]);
  }
  std::vector<MeasuredLoss> losses;
  for (auto& [cause, loss] : by_cause) {
    if (cause != nullptr) loss.cause = *cause;
    for (const StepRollback& step : rules.steps) {
      const auto backup = std::ranges::find(faults, step.to, &FaultRecord::index);
      if (cause != nullptr && cause->index == step.by && backup != faults.end())
        add_unread_writes(lives, *backup, loss);
    }
    std::ranges::sort(loss.writes, {}, [](const WriteLife& life) { return life.write.end; });
    losses.push_back(std::move(loss));
  }
  std::ranges::sort(losses, {}, &MeasuredLoss::oldest);
  return losses;
}

LossList list_losses(const History& history, const LossRules& rules, const std::vector<CheckResult>& results) {
  LossList list{rules.workload, rules.rpo ? std::optional(seconds(*rules.rpo)) : std::nullopt};
  const auto has_seen_one = [&](const CheckResult& result) {
    return result.subject() == rules.workload &&
           (result.violation(ViolationClass::kLost) != nullptr || !result.rolled_back_by.empty());
  };
  if (std::ranges::none_of(results, has_seen_one)) return list;
  for (const MeasuredLoss& loss : measure_losses(history, write_lives(history, rules.workload), rules))
    list.losses.push_back(loss.figures(history, rules));
  return list;
}

}  // namespace chamber
