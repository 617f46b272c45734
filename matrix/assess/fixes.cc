#include "matrix/assess/fixes.h"

#include <algorithm>

#include "fixtures/platform/component_file.h"
#include "harness/base/text.h"
#include "harness/document/json_value.h"
#include "harness/document/quantity.h"
#include "scenarios/words/words.h"

namespace chamber::matrix {
namespace {

document::Shape<std::vector<FixStep>> fix_steps_shape() {
  return document::many<FixStep>(document::Object<FixStep>("a step")
                                     .optional("on", &FixStep::on, document::text(), "")
                                     .optional("text", &FixStep::text, document::text(), "")
                                     .optional("commands", &FixStep::commands, document::many(document::text()), "")
                                     .optional("run", &FixStep::run, document::text(), "")
                                     .optional("retry_for", &FixStep::retry_for, document::text(), ""));
}

bool setting_is(const std::map<std::string, std::string>& settings, const std::string& path, const std::string& among) {
  const auto found = settings.find(path);
  if (found == settings.end()) return false;
  if (!among.starts_with('>')) return std::ranges::contains(text::split(among, '|'), found->second);
  const auto size = [](const std::string& value) {
    if (const auto number = text::number<double>(value)) return *number;
    const auto time = document::parse_duration(value);
    return time ? seconds(*time) : 0;
  };
  return size(found->second) > size(among.substr(1));
}

}  // namespace

Result<std::vector<CandidateFix>> candidate_fixes() {
  using F = CandidateFix;
  const auto word = document::text();
  const auto changes = document::many<FixChange>(document::Object<FixChange>("a change")
                                                     .required("key", &FixChange::key, word, "")
                                                     .required("value", &FixChange::value, word, "")
                                                     .required("set", &FixChange::set, word, "")
                                                     .required("from", &FixChange::from, word, ""));
  const document::Shape<F> shape = document::Object<F>("a fix")
                                       .required("findings", &F::findings, document::many(document::text()), "")
                                       .required("failures", &F::failures, document::many(document::text()), "")
                                       .optional("causes", &F::causes, document::many(document::text()), "")
                                       .optional("when", &F::when, document::map_of(word, word, "settings"), "")
                                       .required("changes", &F::changes, changes, "")
                                       .optional("also", &F::also, changes, "")
                                       .optional("may_cause", &F::may_cause, document::many(document::text()), "")
                                       .optional("read_back", &F::read_back, fix_steps_shape(), "")
                                       .required("file", &F::file, word, "")
                                       .required("server", &F::server, word, "");
  std::vector<F> all;
  for (const language::ComponentSpec& component : language::standard_vocabulary().components) {
    if (component.declaration) continue;
    for (F& fix : CHAMBER_TRY(read_component_file(component.name, "fixes.yaml", shape)))
      all.emplace_back(std::move(fix)).component = component.name;
  }
  return all;
}

Result<std::vector<FixRollout>> rollouts_of(const std::string& component) {
  using R = FixRollout;
  return read_component_file<R>(component, "rollouts.yaml",
                                document::Object<R>("a rollout")
                                    .required("name", &R::name, document::text(), "")
                                    .required("label", &R::label, document::text(), "")
                                    .optional("each", &R::each, document::text(), "")
                                    .optional("edit", &R::edit, document::text(), "")
                                    .required("steps", &R::steps, fix_steps_shape(), ""));
}

std::vector<FixChange> changes_to_make(const CandidateFix& fix, const std::map<std::string, std::string>& settings) {
  const auto improves = [&](const FixChange& one) { return setting_is(settings, one.setting(), one.from); };
  const auto holds = [&](const auto& one) { return setting_is(settings, one.first, one.second); };
  std::vector<FixChange> changes;
  if (!std::ranges::all_of(fix.when, holds)) return changes;
  std::ranges::copy_if(fix.changes, std::back_inserter(changes), improves);
  if (!changes.empty()) std::ranges::copy_if(fix.also, std::back_inserter(changes), improves);
  return changes;
}

}  // namespace chamber::matrix
