#include "reports/outage/step_setting.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "scenarios/words/words.h"

namespace chamber {
namespace {

// A component's settings as numbers: durations in seconds, flags as 0 or 1. A key in the server's own configuration,
// such as patroni_config, takes the place of the setting with its name.
class NumericSettings {
 public:
  using Values = std::map<std::string, double>;

  NumericSettings(const language::ResolvedComponent& component, const language::ComponentSpec& spec,
                  const GovernedStep& step)
      : component_(component), spec_(spec), step_(step) {}

  [[nodiscard]] std::optional<double> value(const std::string& key) const {
    if (const std::optional<OwnKey> own = own_key(key)) {
      const nlohmann::json& written = own->config.at(own->place);
      if (written.is_boolean()) return written.get<bool>() ? 1 : 0;
      return written.is_number() ? std::optional(written.get<double>()) : std::nullopt;
    }
    if (const auto time = component_.settings.get<Duration>(key)) return seconds(*time);
    if (const auto whole = component_.settings.get<std::int64_t>(key)) return static_cast<double>(*whole);
    if (const auto flag = component_.settings.get<bool>(key)) return *flag ? 1 : 0;
    return std::nullopt;
  }

  [[nodiscard]] std::string text(const std::string& key, double number) const {
    return document::to_text(typed(key, number));
  }

  [[nodiscard]] std::string path(const std::string& key) const {
    const std::optional<OwnKey> own = own_key(key);
    std::string rest = own ? own->setting + own->place.to_string() : key;
    std::ranges::replace(rest, '/', '.');
    return prefix() + rest;
  }

  [[nodiscard]] double least(const std::string& key) const {
    const auto found = std::ranges::find(spec_.settings, key, &document::ParameterSpec::name);
    if (found == spec_.settings.end() || !found->bounds) return 0;
    const std::int64_t bound = found->bounds->least;
    return found->type == document::ParameterType::kDuration ? seconds(Duration(bound)) : static_cast<double>(bound);
  }

  [[nodiscard]] bool accepts(const Values& values) const {
    language::ResolvedComponent changed = component_;
    for (const auto& [key, number] : values) {
      if (number < least(key)) return false;
      changed.settings.set(key, {typed(key, number), {}});
      if (std::optional<OwnKey> own = NumericSettings(changed, spec_, step_).own_key(key)) {
        own->config[own->place] = as_json(key, number);
        changed.settings.set(own->setting, {own->config.dump(), {}});
      }
    }
    return !spec_.rule || spec_.rule(changed).empty();
  }

  void add_overrides(const std::string& key, double number, std::vector<std::string>& overrides) const {
    std::optional<OwnKey> own = own_key(key);
    const auto* const named = component_.settings.find(key);
    // Where both are written, they must agree.
    if (!own || (named != nullptr && !named->source.is_default()))
      overrides.push_back(fmt::format("{}{}={}", prefix(), key, text(key, number)));
    if (!own) return;
    if (!own->place.to_string().contains('.')) {
      overrides.push_back(fmt::format("{}={}", path(key), as_json(key, number).dump()));
    } else {
      // --set has no path to a key with a dot in it.
      own->config[own->place] = as_json(key, number);
      overrides.push_back(fmt::format("{}{}={}", prefix(), own->setting, own->config.dump()));
    }
  }

 private:
  struct OwnKey {
    std::string setting;
    nlohmann::json config;
    nlohmann::json::json_pointer place;
  };

  [[nodiscard]] std::string prefix() const { return "stack." + component_.name + "."; }

  [[nodiscard]] std::optional<OwnKey> own_key(const std::string& key) const {
    const std::string name = step_.own_key.empty() ? key.substr(key.rfind('.') + 1) : step_.own_key;
    for (const document::ParameterSpec& setting : spec_.settings) {
      if (setting.type != document::ParameterType::kMap) continue;
      const auto written = component_.settings.get<std::string>(setting.name);
      const auto config = nlohmann::json::parse(written ? *written : "", nullptr, false);
      if (!config.is_object()) continue;
      const nlohmann::json flat = config.flatten();
      for (const auto& entry : flat.items()) {
        if (entry.key().substr(entry.key().find_last_of("/.") + 1) == name)
          return OwnKey{setting.name, config, nlohmann::json::json_pointer(entry.key())};
      }
    }
    return std::nullopt;
  }

  [[nodiscard]] document::ParameterValue typed(const std::string& key, double number) const {
    if (component_.settings.get<Duration>(key).ok())
      return Duration(std::chrono::milliseconds(std::llround(1000 * number)));
    if (component_.settings.get<bool>(key).ok()) return number != 0;
    return std::int64_t{std::llround(number)};
  }

  [[nodiscard]] nlohmann::json as_json(const std::string& key, double number) const {
    if (component_.settings.get<bool>(key).ok()) return number != 0;
    return std::llround(number);
  }

  const language::ResolvedComponent& component_;
  const language::ComponentSpec& spec_;
  const GovernedStep& step_;
};

double half_of_setting(double value) {
  return value >= 2 ? std::floor(value / 2) : value / 2;
}

// About half the value, with the other settings that must then shrink. Empty if no lower value is accepted.
NumericSettings::Values lowered_settings(const NumericSettings& settings, const GovernedStep& step,
                                         const std::string& key, double now) {
  NumericSettings::Values values;
  for (const std::string& other : step.lowered_with) values[other] = settings.least(other);
  double& lower = values[key];
  lower = std::max({half_of_setting(now), settings.least(key), now >= step.minimum ? step.minimum : 0});
  while (lower < now && !settings.accepts(values)) lower = std::floor(lower) + 1;
  if (lower >= now) return {};
  for (const std::string& other : step.lowered_with) {
    const double least = settings.least(other);
    double& kept = values[other];
    kept = settings.value(other).value_or(least);
    while (kept > least && !settings.accepts(values)) kept = std::max(least, half_of_setting(kept));
  }
  std::erase_if(values, [&](const auto& one) { return settings.value(one.first) == one.second; });
  return values;
}

std::string with_note_of(const GovernedStep& step, const std::string& sentence) {
  return step.note.empty() ? sentence : sentence + " " + step.note;
}

}  // namespace

bool StepSetting::fits(const GovernedStep& step, double length_s) const {
  constexpr double kEarlyS = 0.5;  // the timer starts at the last sign of life
  return timer_s && length_s >= step.least * *timer_s - spread_s - kEarlyS && !is_exceeded(step, length_s);
}

bool StepSetting::is_exceeded(const GovernedStep& step, double length_s) const {
  return timer_s && length_s > step.most * *timer_s + spread_s + step.late_s;
}

StepSetting built_in_setting(const GovernedStep& step, const language::ResolvedStack& stack) {
  const auto component = std::ranges::find_if(stack.components, [&](const language::ResolvedComponent& one) {
    return step.setting.starts_with("stack." + one.name + ".");
  });
  if (component == stack.components.end()) return {};
  const std::string key = step.setting.substr(("stack." + component->name + ".").size());
  const NumericSettings settings(*component, *language::standard_vocabulary().component(component->name), step);
  const std::optional<double> now = settings.value(key);
  StepSetting found;
  found.name = settings.path(key);
  if (now) found.value = settings.text(key, *now);

  NumericSettings::Values changes;
  if (step.change == SettingChange::kEnable) {
    if (now != 0.0) return {};
    changes[key] = 1;
  } else if (step.change == SettingChange::kRaise) {
    changes[key] = std::max(step.minimum, 4 * now.value_or(0));
  } else {
    if (!now) return {};
    found.timer_s = *now * (step.times.empty() ? 1 : settings.value(step.times).value_or(1));
    if (!step.spread.empty()) found.spread_s = settings.value(step.spread).value_or(0);
    changes = lowered_settings(settings, step, key, *now);
  }
  if (changes.empty()) {
    found.next =
        with_note_of(step, fmt::format("{} is at its minimum, so the limit has to allow for this time.", found.name));
    return found;
  }
  settings.add_overrides(key, changes.at(key), found.overrides);
  std::string sentence = fmt::format("Try {} at {}", found.name, settings.text(key, changes.at(key)));
  if (step.change == SettingChange::kEnable) sentence = "Turn on " + found.name;
  changes.erase(key);
  std::vector<std::string> others;
  for (const auto& [other, number] : changes) {
    settings.add_overrides(other, number, found.overrides);
    others.push_back(fmt::format("{} at {}", other, settings.text(other, number)));
  }
  if (!others.empty()) sentence += fmt::format(", with {}", fmt::join(others, " and "));
  found.next = with_note_of(step, sentence + ".");
  return found;
}

StepSetting platform_setting(const GovernedStep& step, const std::map<std::string, double>& budgets_s) {
  if (step.elsewhere.empty()) return {};
  StepSetting found;
  found.name = step.elsewhere;
  if (const auto budget = budgets_s.find(step.budget); budget != budgets_s.end()) {
    found.timer_s = step.per_budget * budget->second;
    found.value = fmt::format("{:g}", *found.timer_s);
    // The spread is not recorded. This is its share in Patroni's defaults.
    if (!step.spread.empty()) found.spread_s = *found.timer_s / 3;
  }
  const char* verb = step.change == SettingChange::kLower ? "Lower" : "Raise";
  if (step.change == SettingChange::kEnable) verb = "If it is off, turn on";
  found.next = with_note_of(
      step, found.timer_s && *found.timer_s <= step.minimum
                ? fmt::format("{} is at or below its minimum of {:g}, so the limit has to allow for this time.",
                              found.name, step.minimum)
                : fmt::format("{} {} in the platform's own configuration, and run again.", verb, found.name));
  return found;
}

}  // namespace chamber
