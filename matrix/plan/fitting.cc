#include "matrix/plan/fitting.h"

#include <algorithm>
#include <ranges>

#include "fixtures/platform/data/filling.h"
#include "fixtures/registry/registry.h"
#include "harness/base/text.h"
#include "harness/cell/substrates.h"
#include "matrix/assess/assessment.h"
#include "matrix/assess/clients_path.h"
#include "matrix/assess/key_service.h"
#include "scenarios/language/steps/step_list.h"
#include "scenarios/language/times/shift.h"
#include "scenarios/language/tuning/tuning.h"
#include "scenarios/language/where.h"
#include "scenarios/words/cell_stack.h"

namespace chamber::matrix {
namespace {

// Estimates before anything was measured: what the servers took on two cores.
constexpr double kBringUpSeconds = 3;
constexpr double kBringUpSecondsPerNode = 0.5;
constexpr double kJudgeSeconds = 3;
constexpr double kMemoryMib = 200;
constexpr double kMemoryMibPerNode = 130;

constexpr double kSlowestFill = 10;  // times its estimate

Result<void> add_filling(const Stack& stack, Fitted& fitted) {
  const auto all = CHAMBER_TRY(data_needs(definitions(), stack));
  for (const auto& [component, needs] : all) {
    fitted.estimate.seconds += needs.seconds;
    fitted.estimate.memory_mib += needs.bytes / (1 << 20);
    fitted.limit_s += kSlowestFill * needs.seconds;
  }
  return {};
}

// A tuning selects versions too.
bool has_chosen_versions(const language::ResolvedStack& stack) {
  const auto is_chosen = [](const auto& value) {
    return language::is_current_version(value.source) || language::is_tuned(value.source);
  };
  return (stack.kubernetes_version && is_chosen(*stack.kubernetes_version)) ||
         std::ranges::any_of(stack.components, [&](const language::ResolvedComponent& one) {
           return is_chosen(one.version) || std::ranges::any_of(one.settings.all() | std::views::values, is_chosen);
         });
}

// As a whole, because a name may have dots.
void add_names_argument(const char* key, const language::NameMap& names, StackOverrides& overrides) {
  document::Json map = document::Json::object();
  for (const auto& [name, own] : names) map[name] = *own;
  if (!names.empty()) overrides.arguments.push_back(fmt::format("{}={}", key, map.dump()));
}

}  // namespace

std::string Fitted::why_not_on(const std::string& substrate) const {
  auto why = not_on.find(names_platform(substrate) ? kAnyPlatformFile : substrate);
  if (why == not_on.end()) why = not_on.find(substrate);
  return why == not_on.end() ? "" : why->second;
}

std::string without_place(const std::string& mistake) {
  std::string line = text::first_line(mistake);
  for (std::size_t at = line.find(": "); at != std::string::npos; at = line.find(": ", at + 2)) {
    if (at == 0) break;
    const bool place = line[at - 1] >= '0' && line[at - 1] <= '9';
    const bool setting = line.starts_with("--set ");
    if (place || setting) return line.substr(at + 2);
  }
  return line;
}

language::Vocabulary Fitter::only_for_merging(language::Vocabulary vocabulary) {
  vocabulary.upstream_settings = {};
  vocabulary.current_version = {};
  for (language::ComponentSpec& component : vocabulary.components) {
    component.rule = {};
    component.timing.reset();
    for (document::ParameterSpec& setting : component.settings) setting.fallback.reset();
  }
  return vocabulary;
}

Result<const language::Scenario*> Fitter::read_once(const std::string& name) {
  if (const auto known = scenarios_.find(name); known != scenarios_.end()) return &known->second;
  const language::PlanRequest request = CHAMBER_TRY(sources_.catalogue.request(name));
  language::ReadScenario read = CHAMBER_TRY(language::read_scenario(request, reader_));
  return &scenarios_.emplace(name, std::move(read.scenario)).first->second;
}

Fitted Fitter::in_numbers(const language::Plan& plan, Fitted fitted) const {
  double nodes = 0;
  for (const language::ResolvedComponent& component : plan.stack.components) {
    nodes += static_cast<double>(*component.nodes);
    fitted.components.insert(component.name);
  }
  fitted.bring_up_s = kBringUpSeconds + kBringUpSecondsPerNode * nodes;
  if (!plan.faults.empty()) fitted.cycle_s = seconds(language::shift_period(plan));
  fitted.load_s = seconds(*plan.duration);
  fitted.estimate.seconds += fitted.bring_up_s + seconds(*plan.duration) + seconds(*plan.settle) + kJudgeSeconds;
  fitted.estimate.memory_mib += kMemoryMib + kMemoryMibPerNode * nodes;
  // Twice the load: a machine at its limit drains what it queued behind it.
  fitted.limit_s += seconds(language::longest_delay_by_steps(plan.faults, plan.stack));
  fitted.limit_s += seconds(*plan.timeouts.start) + 2 * seconds(*plan.duration) + seconds(*plan.settle) +
                    seconds(*plan.timeouts.stop) + seconds(*plan.timeouts.check);
  return fitted;
}

Result<StackSetup> Fitter::setup(const std::string& environment, const std::string& configuration) const {
  const Environment& lower = sources_.environments.environments.at(environment);
  const Configuration& upper = sources_.environments.configurations.at(configuration);
  StackSetup made = CHAMBER_TRY(setup_of_environment(environment, lower, sources_.vocabulary, stack_shape_));
  made.components = *upper.components;
  made.layers.push_back(CHAMBER_TRY(read_layer("the configuration " + configuration, upper.settings, stack_shape_)));
  return made;
}

Result<Fitted> Fitter::fitted(const StackSetup& setup, const std::string& scenario) {
  const language::Scenario& written = *CHAMBER_TRY(read_once(scenario));
  language::StackEntry stack = written.stack;
  std::vector<std::string> routed = route_through_pooler(scenario, written, setup, stack);
  routed.append_range(aim_at_key_service(scenario, setup, stack));
  StackOverrides overrides = stack_overrides(stack, setup, for_merging_);
  overrides.arguments.insert_range(overrides.arguments.begin(), routed);
  overrides.arguments.append_range(fit_to_nodes(scenario, written, overrides.stack));
  if (setup.hosts.empty() && setup.units.empty()) return with_overrides(std::move(overrides), scenario);
  language::PlanRequest request = CHAMBER_TRY(sources_.catalogue.request(scenario));
  request.overrides = overrides.arguments;
  if (auto plan = language::make_plan(request, reader_)) {  // with_overrides() reports a misfit
    language::add_team_names(*plan, setup.hosts, setup.units);
    add_names_argument("hosts", plan->hosts, overrides);
    add_names_argument("units", plan->units, overrides);
  }
  return with_overrides(std::move(overrides), scenario);
}

Result<Fitted> Fitter::varied(const Fitted& base, const std::string& scenario,
                              const std::vector<Assignment>& assignments) {
  if (assignments.empty() || !base.misfit.empty()) return base;
  const auto refuse = [&](const document::Source& source, const std::string& why) {
    return fail(ErrorKind::kInput, "{}: {} cannot run with {}: {}", source.text(), scenario, variant_text(assignments),
                why);
  };
  StackOverrides overrides = base.overrides;
  for (const Assignment& one : assignments) {
    for (const language::ComponentSpec& component : sources_.vocabulary.components) {
      const std::string path = "stack." + component.name;
      if (!one.path.starts_with(path + ".")) continue;
      const auto counts_nodes = [&](const Assignment& other) {
        return (path + ".nodes.").starts_with(other.path + ".");
      };
      const auto unnamed = overrides.unnamed.extract(component.name);
      if (std::ranges::any_of(assignments, counts_nodes)) continue;
      if (!base.components.contains(component.name))
        return refuse(one.source,
                      fmt::format("it has no {}; use a scenario that has, or also set {}.nodes", component.name, path));
      if (unnamed) overrides.arguments.push_back(fmt::format("{}.nodes={}", path, unnamed.mapped()));
    }
    overrides.arguments.push_back(one.text());
  }
  Fitted made = CHAMBER_TRY(with_overrides(std::move(overrides), scenario));
  if (made.misfit.empty()) return made;
  // The position is that of a value which is wrong by itself, if there is one.
  const auto is_wrong = [&](const Assignment& one) { return assignments.size() > 1 && !varied(base, scenario, {one}); };
  const auto wrong = std::ranges::find_if(assignments, is_wrong);
  return refuse((wrong == assignments.end() ? assignments.front() : *wrong).source, made.misfit);
}

Result<Fitted> Fitter::with_overrides(StackOverrides overrides, const std::string& scenario) {
  const std::pair key(scenario, overrides.arguments);
  auto known = fits_.find(key);
  if (known == fits_.end()) known = fits_.emplace(key, CHAMBER_TRY(fit(scenario, overrides.arguments))).first;
  Fitted fitted = known->second;
  fitted.overrides = std::move(overrides);
  return fitted;
}

Result<Fitted> Fitter::fit(const std::string& scenario, const std::vector<std::string>& arguments) const {
  Fitted fitted;
  language::PlanRequest request = CHAMBER_TRY(sources_.catalogue.request(scenario));
  request.overrides = arguments;
  const auto plan = language::make_plan(request, reader_);
  if (!plan) {
    fitted.misfit = without_place(plan.error().message());
    return fitted;
  }
  fitted.has_current_versions = has_chosen_versions(plan->stack);
  const std::string without_server = sources_.why_no_real_server ? sources_.why_no_real_server(*plan) : "";
  if (const auto stack = language::cell_stack(*plan); !stack) {
    fitted.cannot = without_place(stack.error().message());
  } else {
    fitted.has_operator = operated_component(definitions(), *stack) != nullptr;
    if (const auto added = add_filling(*stack, fitted); !added) fitted.cannot = without_place(added.error().message());
  }
  for (const SubstrateLimits& substrate : substrates()) {
    std::string why = language::why_not_on(substrate, *plan, sources_.vocabulary);
    if (why.empty() && !names_platform(substrate.name)) why = without_server;
    if (!why.empty()) fitted.not_on[substrate.name] = std::move(why);
  }
  if (std::string why = language::why_not_on(*find_substrate(kAnyPlatformFile), *plan, sources_.vocabulary);
      !why.empty())
    fitted.not_on[kAnyPlatformFile] = std::move(why);
  for (const std::string& file : platforms_) {
    std::string why = CHAMBER_TRY(sources_.why_not_on_platform(file, *plan));
    if (!why.empty()) fitted.not_on[file] = std::move(why);
  }
  request.variant = language::Variant::kBroken;
  if (!with_broken_) return in_numbers(*plan, std::move(fitted));
  if (!plan->fails_when) {
    fitted.unbreakable = "it does not say how its promise can be broken (fails_when)";
  } else if (const auto broken = language::make_plan(request, reader_); !broken) {
    fitted.unbreakable = without_place(broken.error().message());
  }
  return in_numbers(*plan, std::move(fitted));
}

}  // namespace chamber::matrix
