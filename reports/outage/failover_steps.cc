#include "reports/outage/failover_steps.h"

#include <algorithm>

#include "reports/evidence/component_file.h"

namespace chamber {
namespace {

document::Shape<GovernedStep> governed_step_shape() {
  using S = GovernedStep;
  const std::vector<document::Option<SettingChange>> changes = {{"lower", SettingChange::kLower, ""},
                                                                {"raise", SettingChange::kRaise, ""},
                                                                {"enable", SettingChange::kEnable, ""}};
  return document::Object<S>("a step")
      .required("logs", &S::logs, document::texts(), "")
      .optional("setting", &S::setting, document::any_text(), "")
      .optional("own_key", &S::own_key, document::any_text(), "")
      .optional("elsewhere", &S::elsewhere, document::any_text(), "")
      .optional("budget", &S::budget, document::any_text(), "")
      .optional("spread", &S::spread, document::any_text(), "")
      .optional("note", &S::note, document::any_text(), "")
      .optional("per_budget", &S::per_budget, document::amount(), "")
      .optional("least", &S::least, document::amount(), "")
      .optional("most", &S::most, document::amount(), "")
      .optional("late_s", &S::late_s, document::amount(), "")
      .optional("minimum", &S::minimum, document::amount(), "")
      .optional("change", &S::change, document::choice("a change", changes), "")
      .optional("lowered_with", &S::lowered_with, document::texts(), "");
}

document::Shape<FailoverSteps> failover_steps_shape() {
  using S = FailoverSteps;
  const document::Shape<GovernedStep> step = governed_step_shape();
  const document::Shape<LogTexts> texts = document::texts();
  return document::Object<S>("a failover")
      .optional("role", &S::role, document::any_text(), "")
      .optional("made_by", &S::made_by, document::any_text(), "")
      .optional("dependency", &S::dependency, document::any_text(), "")
      .optional("dependency_name", &S::dependency_name, document::any_text(), "")
      .optional("logged_by_holder", &S::logged_by_holder, document::flag(), "")
      .optional("has_operator", &S::has_operator, document::flag(), "")
      .optional("needs_majority", &S::needs_majority, document::flag(), "")
      .optional("not_needed_by", &S::not_needed_by, texts, "")
      .optional("stopping", &S::stopping, texts, "")
      .optional("stopped", &S::stopped, texts, "")
      .optional("released", &S::released, texts, "")
      .optional("starting", &S::starting, texts, "")
      .optional("started", &S::started, texts, "")
      .optional("campaigning", &S::campaigning, texts, "")
      .optional("defeated", &S::defeated, texts, "")
      .optional("elected", &S::elected, texts, "")
      .optional("ready", &S::ready, texts, "")
      .optional("dependency_lost", &S::dependency_lost, texts, "")
      .optional("dependency_back", &S::dependency_back, texts, "")
      .optional("routing_errors", &S::routing_errors, texts, "")
      .optional("echoes", &S::echoes, texts, "")
      .optional("crash_noticed", &S::crash_noticed, step, "")
      .optional("demoted", &S::demoted, step, "")
      .optional("detected", &S::detected, step, "")
      .optional("ineligible", &S::ineligible, step, "")
      .optional("routed", &S::routed, step, "")
      .optional("backing_off", &S::backing_off, step, "");
}

}  // namespace

std::vector<const GovernedStep*> FailoverSteps::governed_steps() const {
  return {&crash_noticed, &demoted, &detected, &ineligible, &routed, &backing_off};
}

LogTexts FailoverSteps::texts() const {
  LogTexts all;
  for (const LogTexts* some : {&stopping, &stopped, &released, &starting, &started, &campaigning, &defeated, &elected,
                               &ready, &dependency_lost, &dependency_back})
    all.insert(all.end(), some->begin(), some->end());
  for (const GovernedStep* step : governed_steps()) all.insert(all.end(), step->logs.begin(), step->logs.end());
  return all;
}

Result<std::vector<FailoverSteps>> failover_steps_of(const std::string& component, const std::string& source) {
  static const document::Shape<FailoverSteps> kShape = failover_steps_shape();
  std::vector<FailoverSteps> all = CHAMBER_TRY(read_component_file(component, "failover.yaml", kShape));
  const auto is_for_source = [&](const FailoverSteps& steps) {
    return !steps.made_by.empty() && source.starts_with(steps.made_by);
  };
  const bool has_own = std::ranges::any_of(all, is_for_source);
  std::erase_if(all,
                [&](const FailoverSteps& steps) { return has_own ? !is_for_source(steps) : !steps.made_by.empty(); });
  return all;
}

}  // namespace chamber
