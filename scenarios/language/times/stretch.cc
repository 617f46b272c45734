#include "scenarios/language/times/stretch.h"

#include <algorithm>
#include <cmath>

#include "harness/cell/target_list.h"
#include "scenarios/language/times/own_limits.h"

namespace chamber::language {
namespace {

// Whether it is done to the component, or to one that the component needs.
bool disturbs_component(const FaultEntry& fault, const ComponentSpec& spec) {
  return std::ranges::any_of(targets_in(fault.target ? **fault.target : *fault.kind), [&](const std::string& target) {
    const std::string name = component_named_by(target);
    return name == spec.name || std::ranges::count(spec.needs, name) > 0;
  });
}

// A single node waits for its timeouts only after it, or what it needs, was down.
bool depends_on_timeouts(const Plan& plan, const ComponentSpec& spec, const Vocabulary& vocabulary) {
  const std::int64_t nodes = plan.stack.nodes(spec.name);
  return spec.timing && nodes > 0 && std::ranges::any_of(plan.faults, [&](const FaultEntry& fault) {
           return disturbs_component(fault, spec) && (nodes > 1 || vocabulary.fault(*fault.kind)->stops_service);
         });
}

double slowdown(const FailoverTimes& real, const FailoverTimes& assumed) {
  return std::max(seconds(real.detection) / seconds(assumed.detection), seconds(real.whole) / seconds(assumed.whole));
}

// Without the defaults that follow from a server's version: nobody who writes a scenario sees those.
Parameters settings_in_files(const ResolvedStack& written, const ComponentSpec& spec) {
  Parameters settings = defaults_of(spec.settings);
  const ResolvedComponent* const component = written.find(spec.name);
  if (component == nullptr) return settings;
  for (const auto& [name, setting] : component->settings.all()) {
    if (!setting.source.file().empty()) settings.set(name, setting);
  }
  return settings;
}

std::string why_times_stay(const Plan& plan, const ComponentSpec& spec, const Parameters& written) {
  const FailoverTiming& timing = *spec.timing;
  if (!written.find(timing.settings.front())->source.is_default() ||
      timing.times(written).detection != timing.times(defaults_of(spec.settings)).detection)
    return "the scenario states its own " + timing.settings.front();
  const auto is_overridden = [](const FaultEntry& fault) {
    return fault.at.source.file().empty() || (fault.length && fault.length->source.file().empty());
  };
  return std::ranges::any_of(plan.faults, is_overridden) ? "the command sets the time of a fault" : "";
}

}  // namespace

Plan stretched(Plan plan, double times, const std::string& why) {
  const double more = times / (plan.stretch ? plan.stretch->factor : 1);
  if (more <= 1) return plan;
  plan.stretch = Stretch{times, why};
  const auto stretch_value = [&](Duration& time, document::Source& source) {
    const double millis = std::round(seconds(time) * more * 1000);  // as people write them
    time = std::chrono::milliseconds(static_cast<std::int64_t>(millis));
    source = document::Source::said(fmt::format("{} × {:.1f}: {}", source.text(), more, why));
  };
  const auto stretch = [&](Located<Duration>& time) { stretch_value(time.value, time.source); };
  for (FaultEntry& fault : plan.faults) {
    stretch(fault.at);
    if (fault.length) stretch(*fault.length);
  }
  stretch(plan.duration);
  for (CheckEntry& check : plan.checks) {
    for (auto& [name, parameter] : check.parameters.all()) {
      auto* const limit = std::get_if<Budget>(&parameter.value);
      if (limit != nullptr && limit->name.empty()) stretch_value(limit->fixed, parameter.source);
    }
  }
  return plan;
}

Plan outlasting(Plan plan, Duration outage) {
  constexpr std::chrono::seconds kServedAgain{10};
  for (const FaultEntry& fault : plan.faults) {
    const Duration needed = std::chrono::ceil<std::chrono::seconds>(*fault.at + outage) + kServedAgain;
    if (needed > *plan.duration)
      plan.duration = {needed, document::Source::said("to outlast an outage of " + human(outage))};
  }
  return plan;
}

bool has_slower_stack(const Plan& plan, const Vocabulary& vocabulary) {
  return std::ranges::any_of(vocabulary.components, [&](const ComponentSpec& spec) {
    return depends_on_timeouts(plan, spec, vocabulary) &&
           slowdown(spec.timing->times(plan.stack.find(spec.name)->settings),
                    spec.timing->times(defaults_of(spec.settings))) > 1;
  });
}

Plan fitted_to_stack(Plan plan, const ResolvedStack& written, const Vocabulary& vocabulary) {
  Stretch most;
  for (const ComponentSpec& spec : vocabulary.components) {
    if (!depends_on_timeouts(plan, spec, vocabulary)) continue;
    const Parameters settings = settings_in_files(written, spec);
    const FailoverTimes real = spec.timing->times(plan.stack.find(spec.name)->settings);
    const double factor = slowdown(real, spec.timing->times(settings));
    if (factor <= most.factor) continue;
    if (const std::string why = why_times_stay(plan, spec, settings); why.empty()) {
      most = {factor, real.about};
    } else {
      plan.stretch = Stretch{1, fmt::format("{}, but {}", real.about, why)};
    }
  }
  return stretched_keeping_own_limits(std::move(plan), most.factor, most.why);
}

std::string stretch_note(const Plan& plan) {
  if (!plan.stretch) return "";
  if (plan.stretch->factor > 1)
    return fmt::format("The scenario's times are {:.1f} times as long: {}.", plan.stretch->factor, plan.stretch->why);
  return fmt::format("The scenario's times are not stretched, so a fault may end before a failover: {}.",
                     plan.stretch->why);
}

}  // namespace chamber::language
