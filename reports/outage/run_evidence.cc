#include "reports/outage/run_evidence.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>
#include <ranges>
#include <set>

#include "chaos/faults/api_faults.h"
#include "fixtures/registry/services.h"
#include "harness/base/text.h"
#include "harness/cell/found.h"
#include "harness/cell/target_list.h"
#include "harness/check/windows.h"
#include "harness/history/events.h"
#include "reports/run/report.h"
#include "reports/run/server_logs.h"
#include "scenarios/language/invariant.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

// It cuts only some links, or stops only one program.
bool is_partial_fault(const FaultRecord& fault, const language::Plan& plan) {
  const auto is_partial = [&](const language::FaultEntry& entry) {
    return *entry.kind == fault.kind &&
           (entry.parameters.find("to") != nullptr || entry.parameters.find("port") != nullptr ||
            entry.parameters.find("program") != nullptr);
  };
  if (fault.index && *fault.index < plan.faults.size()) return is_partial(plan.faults[*fault.index]);
  return std::ranges::any_of(plan.faults, is_partial);
}

void add_api_evidence(const History& history, const FaultRecord& fault, const language::Plan& plan,
                      RunEvidence::Fault& made) {
  if (fault.proof == nullptr || !fault.index || *fault.index >= plan.faults.size()) return;
  const std::string to = language::text_of(plan.faults[*fault.index].parameters, "to");
  made.only_api = fault.kind == kStopApi || to == kKubernetesApi;
  made.hits_api = made.only_api || std::ranges::contains(targets_in(to), kKubernetesApi);
  if (!made.hits_api) return;
  for (const auto& [at, dropped] : history.all<DroppedApiPackets>()) {
    if (at == fault.removal()) made.api_packets[dropped.node] = dropped.count;
  }
}

// A team's own files give other names to what a server logs. Known texts get its name of a backend, and its lines get
// the names of the nodes.
std::string with_common_names(const std::string& line, const language::Plan& plan) {
  if (!plan.stack.own_files) return line;
  for (const auto& [from, to] : plan.stack.own_files->log_texts | std::views::reverse) {
    if (line.contains(from)) return text::replaced(line, from, to);
  }
  return line;
}

// For example, no node had the role of its target.
bool was_not_injected(const FaultRecord& fault) {
  return fault.proof == nullptr && fault.undo == nullptr && fault.end != nullptr && fault.disproof != nullptr &&
         !fault.disproof->as<FaultNotProved>()->may_be_done;
}

void add_roles_and_faults(const History& history, RunEvidence& run) {
  const auto time_of = [&](Instant at) { return seconds(at - history.origin); };
  for (const auto& [at, change] : history.all<RoleChange>())
    run.roles[change.role].push_back({time_of(at), change.holders});
  for (const auto& [at, state] : history.all<NodeStateSeen>()) {
    if (state.is_sealed) run.seen_sealed[state.node].push_back(time_of(at));
  }
  for (const FaultRecord& fault : fault_records(history)) {
    if (fault.only_observes || was_not_injected(fault)) continue;
    RunEvidence::Fault made{fault.what, fault.kind, fault.nodes, time_of(fault.from)};
    if (fault.undo != nullptr || fault.end != nullptr) made.undo_s = time_of(fault.removal());
    if (fault.end != nullptr) made.end_s = time_of(fault.to);
    if (const language::FaultSpec* const spec = language::standard_vocabulary().fault(fault.kind)) {
      made.lasts = spec->lasting != language::Lasting::kNo;
      made.takes_away = spec->stops_service && !spec->effects.replaces_pod && !is_partial_fault(fault, run.plan);
      made.effects = spec->effects;
      made.moves_role = spec->moves_role;
    }
    add_api_evidence(history, fault, run.plan, made);
    run.faults.push_back(std::move(made));
  }
}

// Each up to the name of a node, if it has one.
std::vector<std::string> texts_of_steps(const RunEvidence& run) {
  std::set<std::string> found;
  for (const auto& [component, all] : run.failovers) {
    for (const FailoverSteps& steps : all) {
      for (const std::string& text : steps.texts())
        found.insert(text.substr(0, std::min(text.find("NEW"), text.find("OLD"))));
    }
  }
  for (const auto& [component, all] : run.api_symptoms) {
    for (const ApiSymptom& symptom : all) {
      for (const LogTexts* texts : {&symptom.from, &symptom.until, &symptom.needs}) {
        for (const std::string& text : *texts) found.insert(text.substr(0, text.find("OLD")));
      }
    }
  }
  return {found.begin(), found.end()};
}

// By node: the timestamps that it may have logged with a wrong clock. A long run skews every node at some time.
auto skewed_periods(const RunEvidence& run) {
  std::optional<double> most_s;
  for (const language::FaultEntry& fault : run.plan.faults) {
    if (*fault.kind != "skew_clock") continue;
    if (const auto by = fault.parameters.get<Duration>("by")) most_s = std::max(most_s.value_or(0), seconds(*by));
  }
  const double margin_s = most_s.value_or(kNeverS);
  std::map<std::string, std::vector<std::pair<double, double>>> periods;
  for (const RunEvidence::Fault& fault : run.faults) {
    if (fault.kind != "skew_clock") continue;
    for (const std::string& node : fault.nodes)
      periods[node].emplace_back(fault.start_s - margin_s, fault.end_s + margin_s);
  }
  return periods;
}

// Runs up to version 0.3.0 have none.
std::map<std::string, double> saved_budget_values(const std::filesystem::path& folder) {
  const auto saved = nlohmann::json::parse(std::ifstream(folder / "budgets.json"), nullptr, false);
  std::map<std::string, double> values;
  if (!saved.is_object()) return values;
  for (const auto& [name, budget] : saved.items()) {
    if (budget.contains("value") && budget.at("value").is_number()) values[name] = budget.at("value").get<double>();
  }
  return values;
}

void add_log_lines(std::vector<FoundLogLine> found, RunEvidence& run) {
  auto skewed = skewed_periods(run);
  std::erase_if(found, [&](const FoundLogLine& line) {
    return std::ranges::any_of(
        skewed[line.node], [&](const auto& period) { return period.first <= line.at_s && line.at_s <= period.second; });
  });
  run.lines = std::move(found);
}

}  // namespace

bool is_node_of(const std::string& node, const std::string& component) {
  return node.substr(0, node.rfind('-')) == component;
}

bool RunEvidence::Fault::targets(const std::string& node) const {
  return std::ranges::contains(nodes, node);
}

bool RunEvidence::Fault::targets_component(const std::string& component) const {
  return std::ranges::any_of(nodes, [&](const std::string& node) { return is_node_of(node, component); });
}

std::vector<std::string> RunEvidence::components_of(const language::LoadEntry& load) const {
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  const language::WorkloadSpec* const workload = vocabulary.workload(*load.workload);
  if (workload == nullptr) return {};
  std::vector<std::string> found;
  std::vector<std::string> queue{workload->component, workload->stores_in};
  for (std::size_t next = 0; next < queue.size(); ++next) {
    const language::ComponentSpec* const spec = vocabulary.component(queue[next]);
    if (spec == nullptr || plan.stack.find(spec->name) == nullptr || std::ranges::contains(found, spec->name)) continue;
    found.push_back(spec->name);
    const auto is_spared = [&](const FailoverSteps& steps) {
      return std::ranges::contains(steps.not_needed_by, spec->name);
    };
    for (const std::string& need : spec->needs) {
      if (failovers.contains(need) && std::ranges::none_of(failovers.at(need), is_spared)) queue.push_back(need);
    }
  }
  return found;
}

Result<RunEvidence> load_run_evidence(const std::filesystem::path& folder, const History& history) {
  RunEvidence run;
  run.plan = CHAMBER_TRY(language::load_plan(folder / "plan.json"));
  const auto is_known = [](const language::LoadEntry& load) {
    return language::standard_vocabulary().workload(*load.workload) != nullptr;
  };
  if (!std::ranges::all_of(run.plan.load, is_known)) CHAMBER_CHECK(use_services_of(run.plan.stack));
  const auto saved = nlohmann::json::parse(std::ifstream(folder / kRunFile), nullptr, false);
  if (!saved.is_object()) return fail(ErrorKind::kInput, "{} cannot be read", kRunFile);
  const RunRecord record = CHAMBER_TRY(run_record_from_json(saved));
  add_roles_and_faults(history, run);
  run.is_built_in = !record.platform && record.substrate != "attached";
  for (const RunRecord::Platform::Fact& warning : record.platform.value_or(RunRecord::Platform()).remarks) {
    if (warning.weakness && warning.weakness->evidence == Weakness::Evidence::kStaleEndpoint)
      run.stale_endpoints.emplace(Affected::read(warning.affects).component, warning);
  }
  const std::map<std::string, double> budgets_s = saved_budget_values(folder);
  for (const language::ResolvedComponent& component : run.plan.stack.components) {
    const auto engine = std::ranges::find(record.engines, component.name, &RunRecord::Engine::component);
    const std::string source = engine == record.engines.end() ? "" : engine->source;
    run.failovers[component.name] = CHAMBER_TRY(failover_steps_of(component.name, source));
    if (std::ranges::any_of(run.faults, &RunEvidence::Fault::hits_api))
      run.api_symptoms[component.name] = CHAMBER_TRY(api_symptoms_of(component.name, source));
    for (FailoverSteps& steps : run.failovers.at(component.name)) {
      for (LogTexts* const texts : {&steps.routed.logs, &steps.dropped.logs}) {
        for (std::string& line : *texts) line = with_common_names(line, run.plan);
      }
      for (const GovernedStep* step : steps.governed_steps()) {
        run.settings[step->setting] =
            run.is_built_in ? built_in_setting(*step, run.plan.stack) : platform_setting(*step, budgets_s);
      }
    }
  }

  const double until_s = seconds(history.complete_until - history.origin);
  auto lines = find_log_lines(folder, record, history.origin_wall, until_s, texts_of_steps(run));
  for (auto& line : lines) line.text = with_common_names(line.text, run.plan);
  add_log_lines(std::move(lines), run);
  return run;
}

}  // namespace chamber
