#include "scenarios/language/times/stretch.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "scenarios/language/steps/step_list.h"
#include "scenarios/language/times/limit_scope.h"

namespace chamber::language {
namespace {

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
    return fault.at.source.is_setting() || (fault.within && fault.within->source.is_setting()) ||
           (fault.length && fault.length->source.is_setting());
  };
  return std::ranges::any_of(plan.faults, is_overridden) ? "the command sets the time of a fault" : "";
}

// In whole milliseconds, as people write times.
Duration multiplied_time(Duration time, double factor) {
  return std::chrono::milliseconds(std::llround(seconds(time) * factor * 1000));
}

document::Source multiplied_source(const document::Source& source, double factor, const std::string& why) {
  return source.followed_by(fmt::format(" × {:.1f}: {}", factor, why));
}

// A limit that is written as a duration. A named budget already comes from the slower servers.
struct FixedLimit {
  const CheckEntry* check;
  document::Source* source;
  Duration* length;
  ScaledLimit values;
  bool is_built_in;
};

std::vector<FixedLimit> fixed_limits_of(Plan& plan) {
  const Stretch earlier = plan.stretch.value_or(Stretch{});
  std::vector<FixedLimit> limits;
  for (CheckEntry& check : plan.checks) {
    const auto add = [&](const std::string& name, Located<ParameterValue>& parameter, Duration& length) {
      const ScaledLimit now{check.kind + " " + *check.subject, name, length, length};
      const auto scaled = std::ranges::find_if(earlier.limits, [&](const ScaledLimit& one) {
        return one.check == now.check && one.parameter == now.parameter && one.used == now.used;
      });
      const bool was_scaled = scaled != earlier.limits.end() && parameter.source.file().empty() &&
                              !parameter.source.is_setting() && !parameter.source.is(document::Source::Kind::kOption);
      limits.push_back({&check, &parameter.source, &length, was_scaled ? *scaled : now,
                        was_scaled || is_from_catalogue(parameter.source)});
    };
    for (auto& [name, parameter] : check.parameters.all()) {
      auto* const budget = std::get_if<Budget>(&parameter.value);
      if (budget != nullptr && budget->name.empty() && !parameter.source.is_default())
        add(name, parameter, budget->fixed);
    }
    // An action that measures has the limit itself.
    for (FaultEntry& action : plan.faults) {
      if (check.kind != "upheld" || *check.subject != *action.kind) continue;
      for (auto& [name, parameter] : action.parameters.all()) {
        if (auto* const length = std::get_if<Duration>(&parameter.value); length != nullptr && name == "at_most")
          add(name, parameter, *length);
      }
    }
  }
  return limits;
}

void raise_limit(FixedLimit& limit, const SlowerComponent& cause) {
  const Duration longer = multiplied_time(limit.values.written, cause.factor);
  if (longer <= limit.values.used) return;
  *limit.source = multiplied_source(*limit.source, seconds(longer) / seconds(limit.values.used), cause.why);
  *limit.length = limit.values.used = longer;
}

void lengthen_faults(Plan& plan, double factor, const std::string& why) {
  const auto lengthen = [&](Located<Duration>& time) {
    time = {multiplied_time(*time, factor), multiplied_source(time.source, factor, why)};
  };
  Duration previous_start{};  // as it was
  Duration joins_until{};
  Duration moved_by{};
  for (FaultEntry& fault : plan.faults) {
    if (!fault.follows_steps()) {
      const Duration written = *fault.at;
      // A fault that joins another within a second is one failure with it, such as a host that goes silent and dies.
      if (written >= previous_start && written < joins_until) {
        fault.at = {written + moved_by, fault.at.source.followed_by(", moved with the fault before it")};
      } else {
        lengthen(fault.at);
      }
      previous_start = written;
      joins_until = written + std::min<Duration>(fault.length ? **fault.length : Duration(), std::chrono::seconds(1));
      moved_by = *fault.at - written;
    }
    if (fault.length) lengthen(*fault.length);
    // `after` stays: it aims at a moment in an activity, such as a rewind, that takes no longer with longer timeouts.
    if (fault.within) lengthen(*fault.within);
  }
  if (!plan.duration.source.is_default()) lengthen(plan.duration);
  estimate_times(plan.faults, plan.duration);
}

}  // namespace

Plan stretched(Plan plan, std::vector<SlowerComponent> slower, const Vocabulary& vocabulary) {
  std::erase_if(slower, [&](const SlowerComponent& one) {
    return one.factor <= 1 || !depends_on_timeouts(plan, *vocabulary.component(one.name), vocabulary);
  });
  if (slower.empty()) return plan;
  std::ranges::stable_sort(slower, std::greater(), &SlowerComponent::factor);
  const SlowerComponent& slowest = slower.front();
  std::vector<FixedLimit> limits = fixed_limits_of(plan);
  const bool has_own_limit = !std::ranges::all_of(limits, &FixedLimit::is_built_in);
  const bool faults_grow =
      plan.stretches && (!has_own_limit || std::ranges::contains(plan.checks, "roles_changed", &CheckEntry::kind));

  Stretch stretch = plan.stretch.value_or(Stretch{});
  stretch.limits.clear();
  for (FixedLimit& limit : limits) {
    if (!limit.is_built_in) continue;
    const LimitScope scope{plan, vocabulary, *limit.check, limit.values.written};
    if (faults_grow && scope.contains_fault()) raise_limit(limit, slowest);
    for (const SlowerComponent& one : slower) {
      if (scope.contains_failover(*vocabulary.component(one.name))) raise_limit(limit, one);
    }
    if (limit.values.used > limit.values.written) stretch.limits.push_back(limit.values);
  }
  if (slowest.factor > stretch.factor && faults_grow) {
    lengthen_faults(plan, slowest.factor / stretch.factor, slowest.why);
    stretch.factor = slowest.factor;
    stretch.why = slowest.why + (has_own_limit ? "; your own limits stay as written" : "");
  } else if (!plan.stretches) {
    if (stretch.limits.empty()) return plan;
    stretch.why = slowest.why + ", but the scenario has no `stretch: true`";
  } else if (stretch.factor <= 1) {
    stretch.why = slowest.why +
                  ", but without `roles_changed` your own limits may include the length of a fault. A fault may "
                  "therefore end before a failover";
  }
  plan.stretch = std::move(stretch);
  return plan;
}

Plan outlasting(Plan plan, Duration outage) {
  constexpr std::chrono::seconds kServedAgain{10};
  for (const FaultEntry& fault : plan.faults) {
    if (!plan.stretches || fault.follows_steps()) continue;  // after steps, the load waits for the recovery
    const Duration needed = std::chrono::ceil<std::chrono::seconds>(fault.latest_start() + outage) + kServedAgain;
    if (needed > *plan.duration)
      plan.duration = {needed, document::Source::said("to outlast an outage of " + human(outage))};
  }
  return plan;
}

bool has_slower_stack(const Plan& plan, const Vocabulary& vocabulary) {
  return std::ranges::any_of(vocabulary.components, [&](const ComponentSpec& spec) {
    return may_fail_over(plan, spec, vocabulary) && slowdown(spec.timing->times(plan.stack.find(spec.name)->settings),
                                                             spec.timing->times(defaults_of(spec.settings))) > 1;
  });
}

Plan fitted_to_stack(Plan plan, const ResolvedStack& written, const Vocabulary& vocabulary) {
  std::vector<SlowerComponent> slower;
  for (const ComponentSpec& spec : vocabulary.components) {
    if (!may_fail_over(plan, spec, vocabulary)) continue;
    const Parameters settings = settings_in_files(written, spec);
    const FailoverTimes real = spec.timing->times(plan.stack.find(spec.name)->settings);
    const double factor = slowdown(real, spec.timing->times(settings));
    if (factor <= 1) continue;
    if (const std::string why = why_times_stay(plan, spec, settings); why.empty()) {
      slower.push_back({spec.name, factor, real.about});
    } else if (plan.stretches) {
      plan.stretch = Stretch{
          1, fmt::format("{}. Now {}, so a fault that must cause a failover needs a `for` of at least {}", why,
                         real.about, document::to_text(Duration(std::chrono::ceil<std::chrono::seconds>(real.whole))))};
    }
  }
  return stretched(std::move(plan), std::move(slower), vocabulary);
}

std::string stretch_note(const Plan& plan) {
  if (!plan.stretch) return "";
  if (plan.stretch->factor > 1) {
    return fmt::format("chamber made the faults and the time around them {:.1f} times as long, because {}.",
                       plan.stretch->factor, plan.stretch->why);
  }
  return fmt::format("The scenario's times are not stretched: {}.", plan.stretch->why);
}

std::string scaled_limits_note(const Plan& plan) {
  if (!plan.stretch || plan.stretch->limits.empty()) return "";
  std::vector<std::string> limits;
  std::string previous;
  for (const ScaledLimit& limit : plan.stretch->limits) {
    const std::string change =
        fmt::format("{} from {:g} s to {:.1f} s", limit.parameter, seconds(limit.written), seconds(limit.used));
    if (limit.check == previous) {
      limits.back() += ", " + change;
    } else {
      limits.push_back(limit.check + " " + change);
    }
    previous = limit.check;
  }
  return fmt::format("Built-in limits were scaled to the servers' longer failover timeouts: {}.",
                     fmt::join(limits, "; "));
}

}  // namespace chamber::language
