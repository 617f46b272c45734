#include "reports/outage/parts.h"

#include <algorithm>
#include <array>
#include <set>

#include "reports/outage/run_evidence.h"
#include "reports/outage/takeover.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

bool takes_nodes_away(const RunEvidence::Fault& fault) {
  const language::FaultSpec* const spec = language::standard_vocabulary().fault(fault.kind);
  return spec != nullptr && spec->stops_service && !spec->effects.replaces_pod;
}

bool targets_node(const RunEvidence::Fault& fault, const std::string& node) {
  return std::ranges::count(fault.nodes, node) > 0;
}

// Whether the stack needed a node of this fault at the moment at which it was undone.
bool exceeds_tolerance(const RunEvidence& run, const RunEvidence::Fault& fault,
                       const language::ResolvedComponent& component) {
  const auto is_member = [&](const std::string& node) { return node.substr(0, node.rfind('-')) == component.name; };
  std::set<std::string> away;
  for (const RunEvidence::Fault& other : run.faults) {
    if (other.start_s < fault.undo_s && other.undo_s >= fault.undo_s && takes_nodes_away(other))
      away.insert(other.nodes.begin(), other.nodes.end());
  }
  return std::ranges::any_of(fault.nodes, is_member) && std::ranges::count_if(away, is_member) > *component.tolerates;
}

// Walks through one outage. Each part begins where the one before ended, so they add up whatever the evidence says.
class OutageWalk {
 public:
  OutageWalk(const RunEvidence& run, const History& history, std::size_t load, double start_s, double end_s)
      : run_(run),
        history_(history),
        load_(load),
        components_(run.components_of(run.plan.load[load])),
        at_s_(start_s),
        end_s_(end_s) {}

  std::vector<OutagePart> parts() && {
    if (!add_failover()) add_wait_without_failover();
    add(OutagePhase::kUnattributed, end_s_, "no role change, log line or fault explains this time");
    return std::move(parts_);
  }

 private:
  void add(OutagePhase phase, double until_s, const std::string& evidence, const RunEvidence::Setting& setting = {}) {
    until_s = std::min(until_s, end_s_);
    if (until_s <= at_s_) return;
    parts_.push_back({phase, at_s_, until_s, evidence, setting.name, setting.value});
    at_s_ = until_s;
  }
  void add(OutagePhase phase, const Milestone& until, const FailoverStep& step) {
    add(phase, until.at_s, until.evidence, run_.setting_of(step));
  }

  [[nodiscard]] bool is_alone(const FailoverSteps& steps) const {
    return run_.plan.stack.nodes(steps.role.substr(0, steps.role.find('.'))) == 1;
  }

  bool add_failover() {
    for (const std::string& component : components_) {
      for (const FailoverSteps& steps : run_.failovers.at(component)) {
        const std::optional<Milestone> ready = find_takeover(run_, steps, at_s_, end_s_);
        if (!ready) continue;
        const std::string old = holder_before(run_, steps.role, ready->at_s, ready->node);
        add_time_before_cause(*ready, is_alone(steps) ? ready->node : old);
        add_takeover(steps, *ready);
        if (add_routing(steps, *ready, old)) add_client(component);
        return true;
      }
    }
    return false;
  }

  // The outage may have begun for another reason, such as an earlier failover.
  void add_time_before_cause(const Milestone& ready, const std::string& old) {
    const auto cause = std::ranges::find_if(run_.faults, [&](const RunEvidence::Fault& fault) {
      return fault.end_s + kOrderSlackS >= at_s_ && targets_node(fault, old);
    });
    if (cause == run_.faults.end() || cause->start_s <= at_s_ + kOrderSlackS) return;
    if (cause->start_s >= std::min(ready.at_s, end_s_)) return;
    parts_ = OutageWalk(run_, history_, load_, at_s_, cause->start_s).parts();
    at_s_ = cause->start_s;
  }

  void add_takeover(const FailoverSteps& steps, const Milestone& ready) {
    const bool has_waited = add_wait_for_nodes(ready.at_s) || add_wait_for_node(ready.node, ready.at_s, steps);
    const auto logged = [&](const FailoverStep& step, const std::string& node) {
      return logged_milestones(run_, step.logs, node, at_s_ - kOrderSlackS, ready.at_s);
    };
    const std::vector<Milestone> started = logged(steps.started, ready.node);
    const std::vector<Milestone> detected = logged(steps.detected, steps.detected.on_any_node ? "" : ready.node);
    if (!started.empty()) {
      if (!has_waited) add(OutagePhase::kDetection, started.front(), steps.started);
      add(OutagePhase::kRestart, detected.empty() ? ready : detected.back(), {});
      add(OutagePhase::kElection, ready, steps.ready);
    } else if (!logged(steps.handed_over, "").empty()) {
      add(OutagePhase::kElection, ready, steps.handed_over);
    } else if (!detected.empty()) {
      add(OutagePhase::kDetection, detected.front(), steps.detected);
      add(OutagePhase::kElection, ready, steps.ready);
    } else if (is_alone(steps) || (!has_waited && holder_before(run_, steps.role, at_s_) == ready.node)) {
      add(OutagePhase::kRestart, ready, {});
    } else {
      add(OutagePhase::kFailover, ready, steps.detected);
    }
  }

  // The faults that were in place from here on, and were undone by then.
  [[nodiscard]] std::vector<RunEvidence::Fault> faults_undone_by(double until_s) const {
    std::vector<RunEvidence::Fault> found;
    std::ranges::copy_if(run_.faults, std::back_inserter(found), [&](const RunEvidence::Fault& fault) {
      return fault.start_s <= at_s_ + kOrderSlackS && fault.undo_s > at_s_ && fault.undo_s <= until_s + kOrderSlackS &&
             takes_nodes_away(fault);
    });
    return found;
  }

  bool add_wait_for_nodes(double until_s) {
    for (const RunEvidence::Fault& fault : faults_undone_by(until_s)) {
      for (const std::string& name : components_) {
        const language::ResolvedComponent& component = *run_.plan.stack.find(name);
        if (!exceeds_tolerance(run_, fault, component)) continue;
        // More nodes are no remedy against a fault that targets many.
        RunEvidence::Setting nodes;
        if (run_.is_built_in && *component.tolerates == 0)
          nodes = {"stack." + name + ".nodes", std::to_string(*component.nodes)};
        add(OutagePhase::kFault, fault.undo_s,
            fmt::format("{} had too few nodes until {} was undone", name, fault.name), nodes);
        return true;
      }
    }
    return false;
  }

  bool add_wait_for_node(const std::string& node, double until_s, const FailoverSteps& steps) {
    for (const RunEvidence::Fault& fault : faults_undone_by(until_s)) {
      if (!targets_node(fault, node)) continue;
      // After a partial partition the node may have kept its lease, whatever its length.
      add(OutagePhase::kFault, fault.undo_s,
          fmt::format("no other node became {} until {} was undone", steps.role, fault.name),
          fault.kind == "partition" ? RunEvidence::Setting() : run_.setting_of(steps.detected));
      return true;
    }
    return false;
  }

  void add_wait_without_failover() {
    if (add_wait_for_nodes(end_s_)) return;
    for (const std::string& component : components_) {
      for (const FailoverSteps& steps : run_.failovers.at(component)) {
        if (add_wait_for_node(holder_before(run_, steps.role, at_s_), end_s_, steps)) return;
      }
    }
  }

  // Whether the new holder is known to be reachable afterwards.
  bool add_routing(const FailoverSteps& steps, const Milestone& ready, const std::string& old) {
    if (steps.routed.logs.empty()) {
      add_routing_errors(steps);
      return true;
    }
    std::vector<std::string> wanted = steps.routed.logs;
    for (std::string& text : wanted) {
      if (const std::size_t at = text.find("NEW"); at != std::string::npos) text.replace(at, 3, ready.node);
      if (const std::size_t at = text.find("OLD"); at != std::string::npos) text.replace(at, 3, old);
    }
    const double start_s = parts_.empty() ? at_s_ : parts_.front().start_s;
    std::set<std::string> seen;  // a later repetition is not about this failover
    std::optional<Milestone> last;
    for (const Milestone& line : logged_milestones(run_, wanted, "", start_s, end_s_ + kOrderSlackS)) {
      if (seen.insert(line.evidence).second) last = line;
    }
    if (last) add(OutagePhase::kRouting, *last, steps.routed);
    return !logged_milestones(run_, {wanted.front()}, "", start_s, end_s_ + kOrderSlackS).empty();
  }

  void add_routing_errors(const FailoverSteps& steps) {
    const auto start_of = [&](const Operation& operation) { return seconds(operation.start - history_.origin); };
    const double until_s = next_fault_s();
    const Operation* last = nullptr;
    auto operation = std::ranges::lower_bound(history_.operations, at_s_, {}, start_of);
    for (; operation != history_.operations.end() && start_of(*operation) < until_s; ++operation) {
      if (history_.name(operation->workload) == *run_.plan.load[load_].name() &&
          std::ranges::count(steps.routing_errors, history_.name(operation->error)) > 0)
        last = &*operation;
    }
    if (last == nullptr) return;
    add(OutagePhase::kRouting, start_of(*last), fmt::format("until the last \"{}\" error", history_.name(last->error)));
  }

  void add_client(const std::string& server) {
    const double until_s = next_fault_s();
    const Duration timeout = *run_.plan.load[load_].timeout;
    if (components_.front() != server) {
      add(OutagePhase::kClient, until_s,
          fmt::format("{} was back, but {} did not serve yet", server, components_.front()),
          {fmt::format("the timeouts and retries of {}'s connections to {}", components_.front(), server), ""});
    } else if (until_s - at_s_ <= seconds(timeout) + kOrderSlackS) {
      // chamber's own clients give up a connection after their timeout, so a longer time has another cause.
      add(OutagePhase::kClient, until_s, fmt::format("{} was back, but requests did not succeed yet", server),
          {fmt::format("load[{}].timeout", load_), document::to_text(document::ParameterValue(timeout))});
    }
  }

  [[nodiscard]] double next_fault_s() const {
    const auto next = std::ranges::upper_bound(run_.faults, at_s_, {}, &RunEvidence::Fault::start_s);
    return next == run_.faults.end() ? end_s_ : std::min(end_s_, next->start_s);
  }

  const RunEvidence& run_;
  const History& history_;
  std::size_t load_;  // in the plan
  std::vector<std::string> components_;
  double at_s_;  // the end of the parts so far
  double end_s_;
  std::vector<OutagePart> parts_;
};

}  // namespace

OutageSplitter::OutageSplitter(const std::filesystem::path& folder, const History& history) : history_(history) {
  Result<RunEvidence> run = load_run_evidence(folder, history);
  if (run) {
    run_ = std::make_shared<const RunEvidence>(*std::move(run));
  } else {
    problem_ = run.error().message();
  }
}

std::vector<OutagePart> OutageSplitter::split(const std::string& workload, double start_s, double end_s) const {
  for (std::size_t load = 0; run_ && load < run_->plan.load.size(); ++load) {
    if (*run_->plan.load[load].name() == workload) return OutageWalk(*run_, history_, load, start_s, end_s).parts();
  }
  return {{OutagePhase::kUnattributed, start_s, end_s, run_ ? "the plan has no such load" : problem_}};
}

}  // namespace chamber
