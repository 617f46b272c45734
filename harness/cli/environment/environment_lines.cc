#include "harness/cli/environment/environment_lines.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "fixtures/platform/files/host_map.h"
#include "fixtures/platform/server_settings.h"
#include "harness/cell/substrates.h"
#include "harness/document/json_value.h"
#include "harness/session/origin/file_changes.h"
#include "matrix/environments/server_files.h"
#include "matrix/plan/stack_overrides.h"
#include "reports/format/escape.h"
#include "reports/tested/tested.h"
#include "scenarios/language/tuning/tuning.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using Use = language::FileKey::Use;

std::string name_of_use(Use use) {
  constexpr std::array kNames{"as written", "replaced", "added", "ignored", "not supported", "noted"};
  return kNames.at(std::to_underlying(use));
}

std::string name_of_class(const language::FileKey& key) {
  constexpr std::array kNames{"harmless", "renamed", "assumed", "differs", "warning"};
  return key.use == Use::kAsWritten ? "" : kNames.at(std::to_underlying(key.change));
}

std::string map_of_team(const TeamHosts& team) {
  std::string text;
  for (const auto& [node, hosts] : team.nodes) {
    const std::vector<std::string> others = nodes_on_host_of(team, node);
    text += fmt::format("  {:13} {}{}\n", node, escape_terminal(fmt::format("{}", fmt::join(hosts, ", "))),
                        others.empty() ? "" : fmt::format("; on one host with {}", fmt::join(others, ", ")));
  }
  for (const auto& [member, host] : team.beside)
    text += fmt::format("  {:13} a member on each host of {}\n", member, host);
  return text.empty() ? "" : "\nYour hosts\n" + text;
}

// What runs, what differs and what needs a decision. Keys that differ for the same reason share a line.
std::string summary_of_files(const matrix::EnvironmentFiles& files) {
  std::string text;
  for (const TeamFile& file : files.team.files) {
    const auto is_passed = [&](const language::FileKey& key) {
      return key.use == Use::kAsWritten && key.source.file() == file.path;
    };
    text += fmt::format("  {:13} {}{}\n", file.component, escape_terminal(file.path),
                        file.kind.empty()
                            ? ", copied to " + escape_terminal(file.destination)
                            : fmt::format(", {} keys as written", std::ranges::count_if(files.keys, is_passed)));
  }
  for (const auto& [name, port] : files.team.ports)
    text += fmt::format("  {:13} {} port {}{}\n", name.substr(0, name.find('.')), name.substr(name.find('.') + 1),
                        port.number, port.has_tls ? "" : ", without TLS");
  for (const document::Entry& component : files.settings.entries) {
    document::Mistakes none;
    std::vector<std::string> values;
    for (const auto& [name, value] :
         flatten_settings(document::any_json().read(component.value, none).value_or(document::Json()).dump()))
      values.push_back(fmt::format("{}={}", name, value.is_string() ? value.get<std::string>() : value.dump()));
    text += fmt::format("  {:13} {}\n", component.key, escape_terminal(fmt::format("{}", fmt::join(values, ", "))));
  }
  if (!text.empty()) text = "\nWhat runs\n" + text;
  text += map_of_team(files.team);
  const std::vector<std::string> changes = differences_for({.differences = changes_to_files(files.team, files.keys)});
  if (!changes.empty()) text += "\nWhat differs\n";
  for (const std::string& line : changes) text += fmt::format("  {}\n", escape_terminal(line));
  std::map<std::pair<std::string, std::string>, std::set<std::string>> open;  // by file and reason
  for (const language::FileKey& key : files.keys) {
    if (key.use == Use::kUnsupported) open[{key.kind, key.why}].insert(key.key);
  }
  if (!open.empty()) text += "\nWhat needs a decision\n";
  for (const auto& [group, names] : open)
    text += fmt::format("  {:13} {}: {}\n", group.first, group.second,
                        escape_terminal(fmt::format("{}", fmt::join(names, ", "))));
  return text;
}

nlohmann::json environment_rows(const matrix::Environment& environment, std::vector<language::FileKey> keys) {
  std::ranges::stable_sort(keys, {}, &language::FileKey::source);
  nlohmann::json rows = nlohmann::json::array();
  const auto add = [&rows](const std::string& use, const std::string& key, const document::Source& source,
                           const std::string& outcome) {
    rows.push_back({{"use", use}, {"key", key}, {"source", source.text()}, {"outcome", outcome}});
  };
  for (const language::FileKey& one : keys) {
    add(name_of_use(one.use), one.key, one.source.is_default() ? document::Source::said(one.kind) : one.source,
        one.why);
    rows.back()["class"] = name_of_class(one);
  }
  for (const auto& [key, choice] :
       {std::pair("profile", &environment.profile), std::pair("versions", &environment.versions),
        std::pair("tuning", &environment.tuning)}) {
    if (*choice) add("setting", key, (*choice)->source, ***choice);
  }
  for (const auto& [host, node] : environment.hosts) add("setting", "hosts." + host, node.source, *node);
  for (const auto& [unit, own] : environment.units) add("setting", "units." + unit, own.source, *own);
  for (const document::Entry& component : environment.settings.entries) {
    document::Mistakes none;
    add("setting", component.key, component.key_source,
        document::any_json().read(component.value, none).value_or(document::Json()).dump());
  }
  return rows;
}

}  // namespace

void announce_setup(const language::ResolvedStack& stack, const matrix::ChosenEnvironment& environment,
                    const std::vector<std::string>& overrides, Progress& progress) {
  language::ResolvedStack shown = stack;
  if (stack.environment) shown.environment = fmt::format("\"{}\"", *stack.environment);
  const bool fills_in = stack.environment.has_value() && *stack.tuning == language::kUpstream;
  progress.line(fmt::format("The test's own servers run with {}.{}",
                            language::setup_text(shown, language::standard_vocabulary()),
                            fills_in ? " Upstream's defaults only fill in what is not set." : ""));
  for (const matrix::OverriddenSetting& lost : *environment.overridden) {
    const std::string path = "stack." + lost.path + "=";
    if (std::ranges::none_of(overrides, [&](const std::string& one) { return one.starts_with(path); }))
      progress.line(lost.text);
  }
  if (const std::string note = language::tuning_note(stack); !note.empty()) progress.line(note);
}

Result<int> describe_environment(const CommonOptions& options) {
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  const matrix::Environments all = CHAMBER_TRY(matrix::all_environments());
  const std::string name = CHAMBER_TRY(matrix::environment_name(all, options.environment, kLocal));
  const matrix::Environment& environment = all.environments.at(name);
  const matrix::EnvironmentFiles files = CHAMBER_TRY(matrix::read_files_of(environment, vocabulary));
  const nlohmann::json rows = environment_rows(environment, files.keys);
  if (options.json) {
    const nlohmann::json answer{{"environment", name},
                                {"about", *environment.about},
                                {"keys", rows},
                                {"hosts", files.team.nodes},
                                {"nodes", files.team.counts}};
    fmt::print("{}\n", answer.dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
  } else {
    fmt::print("{}: {}\n", name, escape_terminal(*environment.about));
    if (!files.team.files.empty()) fmt::print("{}\nEach key\n", summary_of_files(files));
    for (const nlohmann::json& row : rows) {
      const auto text = [&row](const char* column) { return escape_terminal(row.at(column).get<std::string>()); };
      fmt::print("{:13} {:52} {:24} {}\n", text("use"), text("key"), text("source"),
                 row.value("class", "").empty() ? text("outcome") : text("class") + ": " + text("outcome"));
    }
  }
  std::fflush(stdout);
  const matrix::StackSetup setup =
      CHAMBER_TRY(matrix::setup_of_environment(name, environment, vocabulary, language::stack_shape(vocabulary)));
  CHAMBER_CHECK(matrix::check_component_rules(setup, vocabulary));
  return 0;
}

}  // namespace chamber
