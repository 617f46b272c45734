#include "scenarios/language/tuning/tuning.h"

#include <fmt/ranges.h>

#include <cstdlib>

#include "scenarios/language/invariant.h"
#include "scenarios/language/times/limit_scope.h"

namespace chamber::language {

document::Shape<std::string> tuning_shape() {
  return document::one_of("a tuning", {{kUpstream, "The servers' own default timeouts, intervals and limits."},
                                       {kFast, "chamber's short timeouts."}});
}

bool is_choice_of_tuning(std::string_view key, const document::Node& value) {
  if (key != kTuningKey || value.kind != document::Node::Kind::kScalar) return false;
  return value.text == kFast || value.text == kUpstream;
}

Result<Located<std::string>> users_tuning() {
  const char* const set = std::getenv(kTuningVariable);
  const std::string value = set == nullptr ? "" : set;
  if (value.empty()) return Located<std::string>{kUpstream, {}};
  if (value != kFast && value != kUpstream)
    return fail(ErrorKind::kInput, "{} is {}; write upstream or fast", kTuningVariable, document::quote(value));
  return Located<std::string>{value, {}};
}

Result<Located<std::string>> tuning_of_file(const std::filesystem::path& file) {
  if (is_from_catalogue(document::Source::at(std::make_shared<const std::string>(file), 1, 1)))
    return Located<std::string>{kFast, {}};
  return users_tuning();
}

document::Source tuned_source(std::string_view detail) {
  return document::Source::of(document::Source::Kind::kTuning, detail.empty() ? "" : fmt::format(", {}", detail));
}

bool is_tuned(const document::Source& source) {
  return source.is(document::Source::Kind::kTuning);
}

bool is_written(const document::Source& source) {
  return !source.is_default() && !is_tuned(source);
}

std::string setup_text(const ResolvedStack& stack, const Vocabulary& vocabulary) {
  std::vector<std::string> parts;
  if (stack.environment) parts.push_back("the environment " + *stack.environment);
  std::vector<std::string> own;
  std::vector<std::string> modes;
  for (const ResolvedComponent& component : stack.components) {
    const ComponentSpec* const spec = vocabulary.component(component.name);
    if (spec == nullptr) continue;
    if (spec->mode != nullptr) modes.push_back(spec->mode(component));
    if (const auto& choice = spec->operator_choice;
        choice && text_of(component.settings, choice->setting) == choice->value) {
      own.push_back(fmt::format("{} has those of {}", component.name, choice->value));
      continue;
    }
    if (!spec->timing) continue;
    Parameters tuned = defaults_of(spec->settings);
    if (*stack.tuning == kUpstream && vocabulary.upstream_settings) {
      Parameters upstream = vocabulary.upstream_settings(*spec).value_or(Parameters());
      for (const auto& [name, value] : upstream.all()) tuned.set(name, value);
    }
    const auto is_set = [&](const std::string& name) {
      const auto* const setting = component.settings.find(name);
      return setting != nullptr && is_written(setting->source);
    };
    const std::string about = spec->timing->times(component.settings).about;
    if (std::ranges::any_of(spec->timing->settings, is_set) && about != spec->timing->times(tuned).about)
      own.push_back(about);
  }
  parts.emplace_back(*stack.tuning == kFast ? "chamber's fast timeouts" : "upstream's timeouts");
  if (!own.empty()) parts.back() += fmt::format(" (but {})", fmt::join(own, "; "));
  std::ranges::copy_if(modes, std::back_inserter(parts), [](const std::string& mode) { return !mode.empty(); });
  const std::string last = parts.back();
  parts.pop_back();
  return parts.empty() ? last : fmt::format("{} and {}", fmt::join(parts, ", "), last);
}

std::string tuning_note(const ResolvedStack& stack) {
  std::vector<std::string> sentences;
  for (const ResolvedComponent& component : stack.components) {
    for (const auto& [name, setting] : component.settings.all()) {
      if (!is_tuned(setting.source) || setting.source.rest().empty()) continue;
      sentences.push_back(
          fmt::format("The setting {}.{} is {}{}.", component.name, name, to_text(*setting), setting.source.rest()));
    }
  }
  return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace chamber::language
