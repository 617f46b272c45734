#include "reports/run/plan_values.h"

#include "harness/base/log.h"
#include "scenarios/language/invariant.h"
#include "scenarios/language/times/stretch.h"
#include "scenarios/language/tuning/tuning.h"
#include "scenarios/words/saved_budgets.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

Result<PlanValues> read_plan_values(const std::filesystem::path& file) {
  const language::Plan plan = CHAMBER_TRY(language::load_plan(file));
  PlanValues values;
  for (const language::Setting& setting : language::settings_of(plan)) values.by_path[setting.path] = setting.value;
  for (const language::FaultEntry& fault : plan.faults) {
    values.faults.try_emplace(values.faults.size(), fault.as ? **fault.as : "",
                              language::text_of(fault.parameters, "command"),
                              language::text_of(fault.parameters, "undo"), *fault.kind, seconds(fault.longest()),
                              fault.target ? **fault.target : "", language::text_of(fault.parameters, "to"));
  }
  values.failover_rules = language::failover_rules(plan, CHAMBER_TRY(load_budgets(file.parent_path(), {})));
  values.tuning_note = language::tuning_note(plan.stack);
  values.is_stretched = plan.stretch && plan.stretch->factor > 1;
  values.stretch_note = language::stretch_note(plan);
  values.scaled_limits_note = language::scaled_limits_note(plan);
  for (const language::ResolvedComponent& component : plan.stack.components) {
    const language::ComponentSpec* const spec = language::standard_vocabulary().component(component.name);
    if (spec != nullptr && spec->timing && *component.nodes > 1)
      values.failover_s[component.name] = seconds(spec->timing->times(component.settings).whole);
  }
  for (const auto& [component, cycle] : plan.cycles)
    values.cycles.push_back({seconds(cycle.period), seconds(cycle.longest), cycle.about});
  return values;
}

}  // namespace

std::string PlanValues::at(const std::string& path) const {
  const auto found = by_path.find(path);
  return found == by_path.end() ? "" : found->second;
}

PlanValues load_plan_values(const std::filesystem::path& file) {
  if (std::error_code problem; !std::filesystem::exists(file, problem)) return {};
  Result<PlanValues> values = read_plan_values(file);
  if (values) return *std::move(values);
  log::warn("the report cannot use the plan: {}", values.error());
  return {};
}

}  // namespace chamber
