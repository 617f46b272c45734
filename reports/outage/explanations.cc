#include "reports/outage/explanations.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "harness/check/steps/step_notes.h"
#include "reports/format/figures.h"

namespace chamber {
namespace {

// A server reacts to an event within this time.
constexpr double kReactionS = 1;

class TermExplainer {
 public:
  TermExplainer(const RunEvidence& run, const FailoverSteps& steps, const RoleTerm& term)
      : run_(run),
        steps_(steps),
        term_(term),
        component_(steps.role.substr(0, steps.role.find('.'))),
        successor_(term.takeover && steps.logged_by_holder ? term.takeover->node : ""),
        until_s_(term.takeover ? term.takeover->at_s : kNeverS) {}

  std::vector<OutageExplanation> explain() && {
    const bool has_election = add_election_and_setup();
    find_faults_of_holder();
    // The role is also given out after each start of the primary, which stops nobody.
    if (!steps_.logged_by_holder && faults_.empty()) return {};
    add_shutdown();
    add_crash();
    add_start_timeout();
    add_maintenance();
    if (term_.takeover && !returns()) add_detection();
    add_lease();
    add_waits_for_holder();
    add_restart();
    add_dependency();
    if (term_.takeover && !returns() && !has_election) add_undivided_failover();
    for (OutageExplanation& one : found_) mention_undone_fault(one.part);
    return std::move(found_);
  }

 private:
  using Fault = RunEvidence::Fault;
  using Rank = OutageExplanation::Rank;

  [[nodiscard]] bool returns() const { return !successor_.empty() && successor_ == term_.holder; }
  [[nodiscard]] std::string candidate() const { return steps_.has_operator ? "" : successor_; }
  [[nodiscard]] static bool stops_server(const Fault& fault) {
    return fault.takes_away || fault.effects.ends_processes || fault.effects.replaces_pod;
  }

  [[nodiscard]] std::vector<Milestone> lines(const LogTexts& texts, const std::string& node, double from_s = 0) const {
    return logged_milestones(run_, texts, node, std::max(from_s, term_.from_s), until_s_);
  }
  [[nodiscard]] std::optional<Milestone> first(const LogTexts& texts, const std::string& node,
                                               double from_s = 0) const {
    const std::vector<Milestone> all = lines(texts, node, from_s);
    return all.empty() ? std::nullopt : std::optional(all.front());
  }
  [[nodiscard]] double last_s(const LogTexts& texts, const std::string& node) const {
    const std::vector<Milestone> all = lines(texts, node);
    return all.empty() ? term_.from_s : all.back().at_s;
  }

  // The last lasting fault that was undone within the period, or null.
  [[nodiscard]] const Fault* last_undone(double from_s, double until_s, const Fault* except = nullptr) const {
    const Fault* last = nullptr;
    for (const Fault& fault : run_.faults) {
      if (!fault.lasts || &fault == except || fault.undo_s <= from_s || fault.undo_s > until_s) continue;
      if (last == nullptr || fault.undo_s > last->undo_s) last = &fault;
    }
    return last;
  }

  // Whether the line came just after the end of another fault, of its node or of the dependency. That fault may have
  // held it up, whatever the timer's value.
  [[nodiscard]] bool follows_other_fault(const Milestone& line, const Fault& cause) const {
    return std::ranges::any_of(run_.faults, [&](const Fault& fault) {
      return &fault != &cause && fault.lasts && fault.undo_s <= line.at_s && line.at_s < fault.undo_s + kReactionS &&
             (fault.targets(line.node) || fault.targets_component(steps_.dependency));
    });
  }

  OutageExplanation& add(Rank rank, OutagePhase phase, const Milestone& from, const Milestone& until) {
    return found_.emplace_back(rank, phase, from, until);
  }

  // Only the campaign that succeeded is the election. Afterwards, `until_s_` is its end.
  bool add_election_and_setup() {
    if (!term_.takeover || !term_.takeover->is_logged) return false;
    double from_s = std::max(last_s(steps_.defeated, successor_), last_s(steps_.started, successor_));
    if (returns()) from_s = std::max(from_s, last_s(steps_.stopped, successor_));
    const std::optional<Milestone> elected = first(steps_.elected, successor_, from_s);
    if (elected) {
      add(Rank::kSetup, OutagePhase::kSetup, *elected, *term_.takeover);
      until_s_ = elected->at_s;
    } else if (returns()) {
      return false;
    }
    std::vector<Milestone> starts = lines(steps_.campaigning, candidate(), from_s);
    const std::vector<Milestone> released = lines(steps_.released, term_.holder, from_s);
    if (!released.empty() && !first(steps_.paused, "", released.back().at_s)) starts.push_back(released.back());
    if (starts.empty()) return elected.has_value();
    std::ranges::stable_sort(starts, {}, &Milestone::at_s);
    // A fault may have held up the earlier attempts.
    if (const Fault* const undone = last_undone(from_s, until_s_)) from_s = undone->undo_s;
    const auto start = std::ranges::lower_bound(starts, from_s, {}, &Milestone::at_s);
    add(Rank::kElection, OutagePhase::kElection, start == starts.end() ? starts.back() : *start,
        elected.value_or(*term_.takeover));
    return true;
  }

  void find_faults_of_holder() {
    for (const Fault& fault : run_.faults) {
      if (fault.start_s < term_.from_s || fault.start_s >= until_s_) continue;
      // If the successor lacked the API too, it was an outage of the dependency.
      if (fault.only_api && (successor_.empty() || fault.targets(successor_))) continue;
      const std::vector<std::string> holders =
          steps_.logged_by_holder ? std::vector{term_.holder} : role_holders_at(run_, steps_.role, fault.start_s);
      if (std::ranges::none_of(holders, [&](const std::string& node) { return fault.targets(node); })) continue;
      faults_.push_back(&fault);
      if (fault.takes_away ? fault.effects.ends_processes || fault.undo_s >= until_s_ : stops_server(fault))
        vacant_s_ = std::min(vacant_s_, fault.start_s);
    }
  }

  void add_shutdown() {
    const std::optional<Milestone> stopping = first(steps_.stopping, term_.holder);
    if (!stopping) return;
    vacant_s_ = std::min(vacant_s_, stopping->at_s);
    stopped_ = first(steps_.stopped, term_.holder, stopping->at_s);
    // A shutdown that a kill cut short has no end in the log.
    for (const Fault* fault : faults_) {
      if (stopped_ && fault->takes_away && fault->effects.ends_processes &&
          fault->overlaps(stopping->at_s, stopped_->at_s))
        stopped_.reset();
    }
    if (!stopped_) return;
    const std::optional<Milestone> released = first(steps_.released, term_.holder, stopped_->at_s);
    if (released && released->at_s <= stopped_->at_s + 2 * kReactionS) stopped_ = released;
    add(Rank::kShutdown, OutagePhase::kShutdown, *stopping, *stopped_);
  }

  // The server died, and its supervisor lived on.
  void add_crash() {
    const GovernedStep& step = steps_.crash_noticed;
    const StepSetting& setting = run_.settings.at(step.setting);
    for (const Fault* fault : faults_) {
      const std::optional<Milestone> noticed = first(step.logs, term_.holder, fault->start_s);
      if (fault->kind != "crash" || !noticed || setting.is_exceeded(step, noticed->at_s - fault->start_s)) continue;
      OutageExplanation& made = add(Rank::kDetection, OutagePhase::kDetection, fault_began(*fault), *noticed);
      if (setting.fits(step, made.part.length_s()) && !follows_other_fault(*noticed, *fault)) made.blame(setting);
    }
  }

  // The holder's server hung in its start, and kept the role until its manager gave up or the fault ended.
  void add_start_timeout() {
    for (const Fault* fault : faults_) {
      if (!fault->takes_away || !fault->effects.freezes) continue;
      const std::vector<Milestone> waits = logged_milestones(run_, steps_.start_awaited.logs, term_.holder,
                                                             fault->start_s, std::min(fault->undo_s, until_s_));
      if (waits.empty()) continue;
      const bool gave_up = fault->undo_s > until_s_ || first(steps_.stopping, term_.holder, fault->start_s);
      add(Rank::kTimer, gave_up ? OutagePhase::kDetection : OutagePhase::kFault, fault_began(*fault),
          gave_up ? waits.back() : fault_undone(*fault))
          .blame(run_.settings.at(steps_.start_awaited.setting));
    }
  }

  // The manager was paused while the holder was stopped. If it reacted within a cycle after that, it had only waited
  // for the end of the pause.
  void add_maintenance() {
    const auto stop = std::ranges::find_if(faults_, [](const Fault* fault) { return stops_server(*fault); });
    if (stop == faults_.end()) return;
    const std::vector<Milestone> paused = lines(steps_.paused, "", (*stop)->start_s);
    if (paused.empty()) return;
    // A pause that ended before the lock of a dead holder could expire has delayed nothing.
    const StepSetting& timer = run_.settings.at(steps_.detected.setting);
    if (!first(steps_.paused, term_.holder, (*stop)->start_s) &&
        paused.back().at_s < (*stop)->start_s + timer.timer_s.value_or(0) - timer.spread_s)
      return;
    Milestone until = paused.back();
    LogTexts reactions = steps_.starting;
    reactions.append_range(steps_.detected.logs);
    const double cycle_s = timer.spread_s + steps_.detected.late_s;
    if (const auto next = first(reactions, "", until.at_s); next && next->at_s <= until.at_s + cycle_s) until = *next;
    paused_until_s_ = until.at_s;
    const std::optional<Milestone> released = first(steps_.released, term_.holder, (*stop)->start_s);
    const Milestone& sign = released && released->at_s <= until.at_s ? *released : paused.front();
    OutagePart& part = add(Rank::kPaused, OutagePhase::kMaintenance, fault_began(**stop), until).part;
    part.evidence += "; " + sign.evidence;
    part.cause = fmt::format(
        "Patroni was in maintenance mode, in which it neither restarts nor replaces the primary: {}.", sign.evidence);
    part.next = "Run `patronictl resume` before the primary can stop, or start PostgreSQL yourself during the pause.";
  }

  // The line in which the successor first missed the holder after this fault.
  [[nodiscard]] std::optional<Milestone> detection_of(const Fault& fault) const {
    std::optional<Milestone> detected = first(steps_.detected.logs, candidate(), fault.start_s);
    if (!detected || detected->at_s <= paused_until_s_) return std::nullopt;
    // After a hand-over there is nothing to detect. A node that has just started campaigns without waiting.
    for (const auto& other :
         {first(steps_.released, term_.holder, fault.start_s), first(steps_.renewed, term_.holder, fault.start_s),
          first(steps_.started, successor_, detected->at_s - kReactionS)}) {
      if (other && other->at_s <= detected->at_s) return std::nullopt;
    }
    return detected;
  }

  void add_detection() {
    const GovernedStep& step = steps_.detected;
    const StepSetting& setting = run_.settings.at(step.setting);
    // The timer started at the first fault that stopped the holder for good, or else at an earlier one.
    auto last = std::ranges::find_if(
        faults_, [&](const Fault* fault) { return stops_server(*fault) && fault->start_s >= vacant_s_; });
    if (last != faults_.end()) ++last;
    for (auto one = std::make_reverse_iterator(last); one != faults_.rend(); ++one) {
      const Fault& fault = **one;
      const std::optional<Milestone> detected = detection_of(fault);
      if (!detected) continue;
      const double length_s = detected->at_s - fault.start_s;
      const bool is_graceful = fault.effects.replaces_pod || (!fault.lasts && fault.kind != "crash");
      const bool is_in_effect = fault.effects.ends_processes || fault.end_s + kRoleLagS >= detected->at_s;
      if (!is_in_effect) continue;
      if (!is_graceful && setting.fits(step, length_s)) {
        // If the takeover then waited for the end of the fault, a shorter timer would not have helped.
        const bool has_waited = (fault.undo_s > detected->at_s + kReactionS && fault.undo_s < until_s_) ||
                                follows_other_fault(*detected, fault);
        if (!has_waited) add(Rank::kTimer, OutagePhase::kDetection, fault_began(fault), *detected).blame(setting);
        vacant_s_ = std::min(vacant_s_, fault.start_s);
        return;
      }
      if (stops_server(fault) && !setting.is_exceeded(step, length_s) &&
          last_undone(fault.start_s, detected->at_s, &fault) == nullptr)
        add(Rank::kDetection, OutagePhase::kDetection, fault_began(fault), *detected);
    }
  }

  // A lease that its holder released did not have to expire. A holder that still ran may have renewed it.
  void add_lease() {
    if (successor_.empty() || returns() || first(steps_.lease_released, term_.holder)) return;
    const std::optional<Milestone> awaited = first(steps_.lease_awaited.logs, successor_);
    const std::optional<Milestone> taken =
        awaited ? first(steps_.lease_taken, successor_, awaited->at_s) : std::nullopt;
    if (!taken || taken->at_s - awaited->at_s < kReactionS) return;
    OutageExplanation& made = add(Rank::kTimer, OutagePhase::kLease, *awaited, *taken);
    if (vacant_s_ <= awaited->at_s) made.blame(run_.settings.at(steps_.lease_awaited.setting));
  }

  void add_waits_for_holder() {
    for (const Fault* fault : faults_) {
      // A polled takeover may have happened earlier than it was seen.
      const double lag_s = term_.takeover && !term_.takeover->is_logged ? kRoleLagS : 0;
      if (!fault->takes_away || fault->undo_s > until_s_ - lag_s) continue;
      OutageExplanation& made = add(Rank::kHolderAway, OutagePhase::kFault, fault_began(*fault), fault_undone(*fault));
      made.part.evidence += fmt::format("; no other node became {}", steps_.role);
      const std::vector<Milestone> refusals =
          logged_milestones(run_, steps_.ineligible.logs, "", fault->start_s, fault->undo_s);
      if (refusals.empty()) continue;
      made.part.evidence += ", and " + refusals.front().evidence;
      made.blame(run_.settings.at(steps_.ineligible.setting));
    }
  }

  void add_restart() {
    if (successor_.empty() || !term_.takeover->is_logged) return;
    std::optional<Milestone> from = first(steps_.starting, successor_, returns() ? 0 : vacant_s_);
    if (returns() && stopped_) from = stopped_;
    for (const Fault& fault : run_.faults) {
      if (!fault.targets(successor_) || fault.undo_s < vacant_s_ || fault.start_s > until_s_) continue;
      if (fault.takes_away && !fault.effects.freezes && !fault.effects.on_links && fault.undo_s <= until_s_)
        from = fault_undone(fault);
      if (!from && returns() && !fault.takes_away && stops_server(fault)) from = fault_began(fault);
    }
    if (!from) return;
    std::optional<Milestone> until = first(steps_.started, successor_, from->at_s);
    // A server that starts as the holder is never elected.
    if (!until && returns() && until_s_ == term_.takeover->at_s) until = term_.takeover;
    // The server may have run all the time and waited for that step, as a sealed Vault does.
    const auto is_step_within = [&](const Fault& fault) {
      return fault.kind == kStepKind && fault.overlaps(from->at_s, until->at_s) &&
             (from->is_logged || fault.start_s > from->at_s);
    };
    if (until && std::ranges::none_of(run_.faults, is_step_within))
      add(Rank::kRestart, OutagePhase::kRestart, *from, *until);
  }

  // When the node reached the dependency again. If something else held it up, the last sign that the dependency was
  // away.
  [[nodiscard]] Milestone end_of_wait(const Milestone& lost, const std::optional<Milestone>& back) const {
    const double back_s = back ? back->at_s : until_s_;
    Milestone sign = logged_milestones(run_, steps_.dependency_lost, lost.node, lost.at_s, back_s).back();
    for (const Fault& fault : run_.faults) {
      const bool is_of_api = fault.takes_api_from(lost.node) && fault.undo_s <= until_s_;
      if ((is_of_api || fault.targets_component(steps_.dependency)) && fault.overlaps(sign.at_s, sign.at_s))
        sign = fault_undone(fault);
    }
    if (!back) return sign;
    const bool was_stopping = lost.node == term_.holder && stopped_ && stopped_->at_s > sign.at_s + kReactionS;
    const bool was_away = std::ranges::any_of(run_.faults, [&](const Fault& fault) {
      return fault.targets(lost.node) && stops_server(fault) && !fault.effects.on_links &&
             fault.overlaps(sign.at_s, back_s);
    });
    return (was_stopping || was_away) && sign.at_s < back_s ? sign : *back;
  }

  // With the Kubernetes API as its DCS, Patroni runs its loop on a cache. Its usual lines then do not show that the API
  // is back, so the wait lasts until the node's last loss during that fault.
  [[nodiscard]] double last_loss_s(const Milestone& lost, const std::vector<Milestone>& losses) const {
    double last_s = lost.at_s;
    for (const Fault& fault : run_.faults) {
      if (!fault.takes_api_from(lost.node) || !fault.overlaps(lost.at_s, lost.at_s)) continue;
      for (const Milestone& later : losses) {
        if (later.node == lost.node && fault.overlaps(later.at_s, later.at_s)) last_s = std::max(last_s, later.at_s);
      }
    }
    return last_s;
  }

  void add_dependency() {
    const std::optional<Milestone> demoted = first(steps_.demoted.logs, term_.holder);
    // The holder's own wait counts unless a fault of its own explains it. Then the successor's is what matters.
    std::set<std::string> nodes{successor_.empty() ? term_.holder : successor_};
    const auto has_fault = [&](double at_s) {
      return std::ranges::any_of(faults_, [&](const Fault* fault) { return fault->overlaps(at_s, at_s); });
    };
    if (demoted && !has_fault(demoted->at_s)) nodes.insert(term_.holder);
    std::vector<Milestone> losses = lines(steps_.dependency_lost, "", vacant_s_ - kReactionS);
    std::erase_if(losses, [&](const Milestone& lost) { return !nodes.contains(lost.node); });
    double covered_s = -kNeverS;
    for (const Milestone& lost : losses) {
      if (lost.at_s <= covered_s) continue;
      const double away_s = std::max(last_loss_s(lost, losses), vacant_s_);
      const Milestone until = end_of_wait(lost, first(steps_.dependency_back, lost.node, away_s));
      covered_s = until.at_s;
      OutageExplanation& made = add(Rank::kDependency, OutagePhase::kDependency, lost, until);
      made.node = lost.node;
      const bool lacked_api = std::ranges::any_of(run_.faults, [&](const Fault& fault) {
        return fault.takes_api_from(lost.node) && fault.overlaps(lost.at_s, lost.at_s);
      });
      made.part.evidence +=
          fmt::format("; {} could not use {}", lost.node, lacked_api ? "the Kubernetes API" : steps_.dependency_name);
      // The remedy works only while all members answer.
      const bool are_members_well = std::ranges::none_of(run_.faults, [&](const Fault& fault) {
        return !fault.only_api && fault.targets_component(component_) && fault.overlaps(vacant_s_, until.at_s);
      });
      if (demoted) made.part.evidence += fmt::format(", and {} demoted itself", term_.holder);
      if (demoted && are_members_well) made.blame(run_.settings.at(steps_.demoted.setting));
    }
  }

  void add_undivided_failover() {
    const Fault* cause = nullptr;
    for (const Fault& fault : run_.faults) {
      const bool moves_it =
          fault.moves_role == steps_.role && fault.start_s >= term_.from_s && fault.start_s < until_s_;
      const bool stops_it = std::ranges::contains(faults_, &fault) && stops_server(fault);
      if ((moves_it || stops_it) && fault.end_s + kRoleLagS >= until_s_) cause = &fault;
    }
    if (cause != nullptr && last_undone(cause->start_s, until_s_, cause) == nullptr)
      add(Rank::kRest, OutagePhase::kFailover, fault_began(*cause), *term_.takeover);
  }

  // A long step that ends together with a fault has probably waited for it.
  void mention_undone_fault(OutagePart& part) const {
    if (!part.setting.empty() || part.length_s() < 2 * kReactionS || part.phase == OutagePhase::kFault ||
        part.phase == OutagePhase::kDependency)
      return;
    if (const Fault* const fault = last_undone(part.end_s - kReactionS, part.end_s))
      part.evidence +=
          fmt::format(", {} after {}", seconds_text(part.end_s - fault->undo_s), fault_undone(*fault).evidence);
  }

  const RunEvidence& run_;
  const FailoverSteps& steps_;
  const RoleTerm& term_;
  std::string component_;
  std::string successor_;  // empty: there is none, or it logs nothing
  double until_s_;
  double vacant_s_ = kNeverS;         // from then on the holder certainly did not serve
  double paused_until_s_ = -kNeverS;  // the manager did nothing about the holder before
  std::vector<const Fault*> faults_;  // of the holder, by start
  std::optional<Milestone> stopped_;
  std::vector<OutageExplanation> found_;
};

}  // namespace

OutageExplanation::OutageExplanation(Rank its_rank, OutagePhase phase, const Milestone& from, const Milestone& until)
    : rank(its_rank),
      part{phase, from.at_s, until.at_s,
           fmt::format("began after {}, and lasted until {}", from.evidence, until.evidence)},
      node(until.node) {}

void OutageExplanation::blame(const StepSetting& setting) {
  part.setting = setting.name;
  part.value = setting.value;
  part.next = setting.next;
  part.overrides = setting.overrides;
}

std::vector<OutageExplanation> explain_term(const RunEvidence& run, const FailoverSteps& steps, const RoleTerm& term) {
  return TermExplainer(run, steps, term).explain();
}

}  // namespace chamber
