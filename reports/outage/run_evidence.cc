#include "reports/outage/run_evidence.h"

#include <algorithm>
#include <fstream>
#include <limits>
#include <nlohmann/json.hpp>
#include <sstream>

#include "fixtures/registry/services.h"
#include "harness/check/windows.h"
#include "reports/run/report.h"
#include "reports/run/server_logs.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

std::vector<std::string> names_in_event(std::string text) {
  std::ranges::replace(text, ',', ' ');
  std::istringstream stream(text);
  std::vector<std::string> names;
  for (std::string name; stream >> name;) names.push_back(name);
  return names;
}

void add_roles_and_faults(const History& history, RunEvidence& run) {
  const auto time_of = [&](Instant at) { return seconds(at - history.origin); };
  for (const Event& event : history.events) {
    if (event.kind == EventKind::kRoleChange)
      run.roles[event.subject].push_back({time_of(event.at), names_in_event(event.detail)});
  }
  for (const FaultRecord& fault : fault_records(history)) {
    run.faults.push_back({fault.what, fault.kind, fault.nodes, time_of(fault.from)});
    if (fault.undo != nullptr || fault.end != nullptr) run.faults.back().undo_s = time_of(fault.removal());
    if (fault.end != nullptr) run.faults.back().end_s = time_of(fault.to);
  }
}

// Each up to the name of a node, if it has one.
std::vector<std::string> texts_of_steps(const RunEvidence& run) {
  std::vector<std::string> found;
  for (const auto& [component, all] : run.failovers) {
    for (const FailoverSteps& of : all) {
      for (const FailoverStep* step : {&of.handed_over, &of.started, &of.detected, &of.ready, &of.routed}) {
        for (const std::string& text : step->logs)
          found.push_back(text.substr(0, std::min(text.find("NEW"), text.find("OLD"))));
      }
    }
  }
  return found;
}

// By node: the timestamps that it may have logged with a wrong clock. A long run skews every node at some time.
auto skewed_periods(const RunEvidence& run) {
  std::optional<double> most_s;
  for (const language::FaultEntry& fault : run.plan.faults) {
    if (*fault.kind != "skew_clock") continue;
    if (const auto by = fault.parameters.get<Duration>("by")) most_s = std::max(most_s.value_or(0), seconds(*by));
  }
  const double margin_s = most_s.value_or(std::numeric_limits<double>::infinity());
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

}  // namespace

std::vector<std::string> RunEvidence::components_of(const language::LoadEntry& load) const {
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  const language::WorkloadSpec* const workload = vocabulary.workload(*load.workload);
  if (workload == nullptr) return {};
  std::vector<std::string> found;
  std::vector<std::string> queue{workload->component, workload->stores_in};
  for (std::size_t next = 0; next < queue.size(); ++next) {
    const language::ComponentSpec* const spec = vocabulary.component(queue[next]);
    if (spec == nullptr || plan.stack.find(spec->name) == nullptr || std::ranges::count(found, spec->name) > 0)
      continue;
    found.push_back(spec->name);
    queue.insert(queue.end(), spec->needs.begin(), spec->needs.end());
  }
  return found;
}

RunEvidence::Setting RunEvidence::setting_of(const FailoverStep& step) const {
  if (!is_built_in || step.setting.empty()) return {step.elsewhere, ""};
  Setting found{step.setting, ""};
  for (const language::ResolvedComponent& component : plan.stack.components) {
    const std::string prefix = "stack." + component.name + ".";
    if (!step.setting.starts_with(prefix)) continue;
    const std::string key = step.setting.substr(prefix.size());
    if (const auto* const own = component.settings.find(key)) found.value = document::to_text(own->value);
    // A setting that holds the server's own configuration, as JSON, overrides it.
    for (const auto& [name, other] : component.settings.all()) {
      if (document::to_text(other.value).find(key + "\":") != std::string::npos)
        found = {fmt::format("{} in {}{}", key, prefix, name), ""};
    }
  }
  if (budgets_s.contains(step.budget)) found.value = fmt::format("{:g}s", budgets_s.at(step.budget));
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
  run.is_built_in = !record.platform && record.substrate != "attached";
  run.budgets_s = saved_budget_values(folder);
  for (const language::ResolvedComponent& component : run.plan.stack.components) {
    const auto engine = std::ranges::find(record.engines, component.name, &RunRecord::Engine::component);
    run.failovers[component.name] =
        CHAMBER_TRY(failover_steps_of(component.name, engine == record.engines.end() ? "" : engine->source));
  }
  add_roles_and_faults(history, run);

  auto skewed = skewed_periods(run);
  const double until_s = seconds(history.complete_until - history.origin);
  for (ServerLogs::Line& line : find_log_lines(folder, record, history.origin_wall, until_s, texts_of_steps(run))) {
    const std::string node = line.source.substr(0, line.source.find('.'));
    const auto covers_it = [&](const auto& period) { return period.first <= line.at_s && line.at_s <= period.second; };
    if (std::ranges::none_of(skewed[node], covers_it)) run.lines.push_back({line.at_s, node, std::move(line.text)});
  }
  return run;
}

}  // namespace chamber
