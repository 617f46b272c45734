#include "scenarios/words/lost_leaders.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>

#include "harness/cell/target_list.h"
#include "harness/check/exemptions.h"
#include "harness/history/event_text.h"
#include "harness/history/events.h"
#include "scenarios/language/invariant.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

bool removes_whole_node(const FaultEntry& fault) {
  const FaultSpec* const spec = standard_vocabulary().fault(*fault.kind);
  if (spec == nullptr || !fault.length || spec->effects.replaces_pod) return false;
  const auto has = [&](const char* parameter) { return fault.parameters.find(parameter) != nullptr; };
  const std::string direction = text_of(fault.parameters, "direction");
  const auto lost_share = fault.parameters.get<document::Percentage>("share");
  const bool silences = spec->effects.silences || (spec->effects.on_links && lost_share && lost_share->fraction() >= 1);
  return (spec->effects.ends_processes || spec->effects.freezes || silences) && !has("program") && !has("to") &&
         !has("port") && (direction.empty() || direction == "both");
}

std::set<std::string> with_its_needs(const std::string& component) {
  std::set<std::string> needed{component};
  if (const ComponentSpec* const spec = standard_vocabulary().component(component)) needed.insert_range(spec->needs);
  return needed;
}

// The components that had lost more nodes at that moment than they can do without. The leader counts as one of them.
std::set<std::string> components_down(const std::vector<FaultRecord>& faults, const FailoverRules& rules,
                                      const std::string& leader, Instant at) {
  std::set<std::string> down;
  std::map<std::string, std::set<std::string>> out{{component_named_by(leader), {leader}}};
  for (const FaultRecord& fault : faults) {
    if (at < fault.from || at >= fault.to) continue;
    const FaultSpec* const spec = standard_vocabulary().fault(fault.kind);
    const bool stops = spec != nullptr && (spec->stops_service || spec->effects.ends_processes);
    for (const std::string& node : stops ? fault.nodes : fault.stopped) out[component_named_by(node)].insert(node);
    if (fault.kind == kStopApi) down.insert(kKubernetesApi);
  }
  for (const auto& [component, nodes] : out) {
    const auto tolerated = rules.tolerated.find(component);
    if (tolerated == rules.tolerated.end() || std::ssize(nodes) > tolerated->second) down.insert(component);
  }
  return down;
}

bool lacks_a_component(const FailoverRules& rules, const std::string& subject, const LostLeader& lost) {
  const auto needs = rules.needs.find(subject);
  return needs != rules.needs.end() &&
         std::ranges::any_of(needs->second, [&](const std::string& one) { return lost.also_down.contains(one); });
}

void measure_other_faults(const std::vector<FaultRecord>& all, const FailoverRules& rules, LostLeader& lost) {
  std::vector<FaultRecord> faults;
  std::set changes{lost.from, lost.undo};
  for (const FaultRecord& fault : all) {
    if (!fault.overlaps(lost.from, lost.undo)) continue;
    faults.push_back(fault);
    changes.insert({std::max(fault.from, lost.from), std::min(fault.to, lost.undo)});
  }
  for (const auto& [from, to] : changes | std::views::pairwise) {
    lost.also_down = components_down(faults, rules, lost.node, from);
    if (lacks_a_component(rules, lost.role, lost)) lost.blocked += to - from;
  }
}

void find_holders(const History& history, LostLeader& lost) {
  for (const auto& [at, change] : history.all<RoleChange>()) {
    if (at > lost.undo || !lost.successor.empty()) break;
    if (change.role != lost.role) continue;
    const std::string holder = comma_list(change.holders);
    if (at <= lost.from) {
      lost.node = holder;
    } else if (holder != lost.node) {
      lost.successor = holder;
    }
  }
}

// Returns the first outage that lasted until an undo, and makes it the summary of the check.
std::optional<Outage> describe_undo(const History& history, const std::vector<LostLeader>& lost,
                                    const FailoverRules& rules, const OutageOptions& options, CheckResult& result) {
  if (std::ranges::none_of(lost, &LostLeader::outlasted_budget)) return std::nullopt;
  for (const Outage& outage : find_outages(history, options)) {
    const std::string because = ended_by_undo(lost, rules, options.workload, outage);
    if (because.empty()) continue;
    result.summary = fmt::format("the outage was at least {}; {}", human(outage.length()), because);
    return outage;
  }
  return std::nullopt;
}

}  // namespace

FailoverRules failover_rules(const Plan& plan, const NamedBudgets& budgets) {
  const Vocabulary& vocabulary = standard_vocabulary();
  FailoverRules rules;
  for (const TargetSpec& role : vocabulary.targets) {
    const auto budget = budgets.find(role.failover_budget);
    const auto keeps_it = [&](const CheckEntry& check) {
      return check.kind == "roles_kept" && *check.subject == role.name;
    };
    if (budget == budgets.end() || plan.stack.nodes(role.component) < 2 || std::ranges::any_of(plan.checks, keeps_it))
      continue;
    rules.budgets[role.name] =
        std::chrono::duration_cast<Duration>(std::chrono::duration<double>(budget->second.value));
    rules.needs[role.name] = with_its_needs(role.component);
    rules.needs[role.name].insert(kKubernetesApi);
  }
  for (std::size_t i = 0; i < plan.faults.size(); ++i) {
    if (removes_whole_node(plan.faults[i])) rules.removing_faults.insert(i);
  }
  for (const ResolvedComponent& component : plan.stack.components) {
    const ComponentSpec* const spec = vocabulary.component(component.name);
    if (spec != nullptr && spec->tolerates) rules.tolerated[component.name] = spec->tolerates(*component.nodes);
  }
  for (const LoadEntry& load : plan.load) {
    const WorkloadSpec* const spec = vocabulary.workload(*load.workload);
    // No failover can end the outage of a load that asks the lost node on purpose.
    if (spec == nullptr || spec->asks_each_node) continue;
    rules.needs[*load.name()] = with_its_needs(spec->component);
    rules.needs[*load.name()].insert(spec->through);
  }
  return rules;
}

std::vector<LostLeader> lost_leaders(const History& history, const FailoverRules& rules) {
  const std::vector<FaultRecord> faults = disturbing_records(history);
  std::vector<LostLeader> all;
  for (const FaultRecord& fault : faults) {
    if (!fault.index || !rules.removing_faults.contains(*fault.index) || fault.proof == nullptr ||
        fault.undo == nullptr)
      continue;
    for (const auto& [role, budget] : rules.budgets) {
      LostLeader lost{role, "", fault.from, fault.undo->at, budget};
      // A leader whose recovery hangs keeps its lock, so the budget for a lost one does not apply.
      const FaultSpec* const spec = standard_vocabulary().fault(fault.kind);
      if (spec != nullptr && spec->effects.ends_processes && spec->effects.freezes)
        lost.budget = std::min(budget, (lost.undo - lost.from) / 2);
      find_holders(history, lost);
      if (!std::ranges::contains(fault.nodes, lost.node)) continue;
      measure_other_faults(faults, rules, lost);
      if (lost.outlasted_budget() || 2 * lost.blocked < lost.undo - lost.from) all.push_back(std::move(lost));
    }
  }
  return all;
}

std::string ended_by_undo(const std::vector<LostLeader>& lost, const FailoverRules& rules, const std::string& workload,
                          const Outage& outage) {
  if (!rules.needs.contains(workload)) return "";
  for (const LostLeader& one : lost) {
    // The undo itself can cause an outage, and that begins with the requests that were on their way.
    const bool began_with_fault = outage.from <= std::min(one.from + one.budget, one.undo - kRecoveryMargin);
    if (!one.outlasted_budget() || !began_with_fault || outage.to < one.undo || lacks_a_component(rules, workload, one))
      continue;
    if (one.successor.empty())
      return fmt::format("no other node took over from {} before chamber undid the fault", one.node);
    return fmt::format("clients were not served before chamber undid the fault on {}, although {} took over", one.node,
                       one.successor);
  }
  return "";
}

Check unless_ended_by_undo(Check check, const CheckRequest& request, const OutageOptions& options) {
  check.run = [run = std::move(check.run), rules = failover_rules(request.plan, request.budgets),
               options](const History& history) {
    CheckResult result = run(history);
    if (result.judgement == Judgement::kPass &&
        describe_undo(history, lost_leaders(history, rules), rules, options, result)) {
      result.judgement = Judgement::kInconclusive;
      result.undecided = Undecided::kEndedByUndo;
    }
    return result;
  };
  return check;
}

Check failing_without_failover(Check check, const CheckRequest& request) {
  check.run = [run = std::move(check.run), rules = failover_rules(request.plan, request.budgets),
               workload = request.subject()](const History& history) {
    CheckResult result = run(history);
    if (result.judgement != Judgement::kPass) return result;
    std::vector<LostLeader> lost = lost_leaders(history, rules);
    std::erase_if(lost, [](const LostLeader& one) { return !one.successor.empty(); });
    if (const auto outage = describe_undo(history, lost, rules, {.workload = workload}, result)) {
      result.judgement = Judgement::kFail;
      add_downtime(result, history, *outage);
    }
    return result;
  };
  return check;
}

}  // namespace chamber::language
