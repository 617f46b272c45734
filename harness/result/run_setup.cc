#include "harness/result/run_setup.h"

#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "harness/document/json_value.h"
#include "harness/document/quantity.h"

namespace chamber {
namespace {

constexpr const char* kUpstreamTuning = "stack.tuning=upstream";

// The inverse of shell_word().
std::vector<std::string> command_words(std::string_view command) {
  std::vector<std::string> words(1);
  bool is_quoted = false;
  for (std::size_t i = 0; i < command.size(); ++i) {
    if (command[i] == '\'') {
      is_quoted = !is_quoted;
    } else if (!is_quoted && command[i] == ' ') {
      words.emplace_back();
    } else {
      if (!is_quoted && command[i] == '\\' && i + 1 < command.size()) ++i;
      words.back() += command[i];
    }
  }
  return words;
}

}  // namespace

void RunSetup::add_override(std::string_view assignment) {
  const std::size_t equals = assignment.find('=');
  if (equals != std::string::npos) overrides[std::string(assignment.substr(0, equals))] = assignment.substr(equals + 1);
}

bool RunSetup::repeats_files(const std::string& path) const {
  if (!overrides.contains(path) || !of_files.contains(path)) return false;
  const std::string& given = overrides.at(path);
  const std::string& written = of_files.at(path);
  if (written.starts_with('{'))
    return nlohmann::json::parse(given, nullptr, false) == nlohmann::json::parse(written, nullptr, false);
  const auto given_time = document::parse_duration(given);
  const auto written_time = document::parse_duration(written);
  return given == written || (given_time && written_time && *given_time == *written_time);
}

std::string RunSetup::variant() const {
  RunSetup all{.overrides = overrides};
  if (tuning == "upstream") all.add_override(kUpstreamTuning);
  std::vector<std::string> assignments;
  for (const auto& [path, value] : all.overrides) {
    if (path != "shift" && path != "seed" && !path.ends_with(".version"))
      assignments.push_back(fmt::format("{}={}", path, value));
  }
  return fmt::format("{}", fmt::join(assignments, ", "));
}

std::string RunSetup::with_tuning(const std::string& case_variant) const {
  if (tuning != "upstream" || case_variant.contains(kUpstreamTuning)) return case_variant;
  return case_variant + (case_variant.empty() ? "" : ", ") + kUpstreamTuning;
}

document::Shape<RunSetup> run_setup_shape() {
  using document::any_text;
  using D = SetupDifference;
  document::Object<D> difference("a difference");
  difference.required("source", &D::source, any_text(), "The file, object or component that differs.")
      .required("text", &D::text, any_text(), "")
      .required("component", &D::component, any_text(), "Empty: any.")
      .required("affects_figures", &D::affects_figures, document::flag(), "It can change a downtime or a loss.");
  document::add_unless_empty(difference, "warning", &D::warning, any_text(), "A weakness of the team's own files.");
  using K = WrittenKey;
  const document::Shape<K> key =
      document::Object<K>("a key")
          .required("name", &K::name, any_text(), "The component, and the key's usual name.")
          .required("key", &K::key, any_text(), "As the file spells it.")
          .required("separator", &K::separator, any_text(), "Between the key and its value.")
          .required("value", &K::value, any_text(), "The default, if the file lacks the key.")
          .required("file", &K::file, any_text(), "")
          .required("line", &K::line, document::count<int>(), "0: the file lacks the key.");
  using S = RunSetup;
  document::Object<S> setup("a setup");
  setup.required("environment", &S::environment, any_text(), "Empty: the scenario as it is written.")
      .required("tuning", &S::tuning, any_text(), "fast or upstream; empty with a platform.")
      .required("platform", &S::platform, any_text(), "The platform or attach file; may be empty.")
      .required("overrides", &S::overrides, document::map_of(document::text(), any_text(), "a map of values"),
                "Of --set.")
      .required("summary", &S::summary, any_text(), "For people.")
      .required("differences", &S::differences, document::many(difference.shape()),
                "From the team's files or platform.")
      .required("data", &S::data, any_text(), "How much data there was, and where; may be empty.")
      .optional("nodes", &S::nodes,
                document::map_of(document::text(), document::whole({0, INT32_MAX}), "a map of counts"),
                "The number of nodes of each component.");
  document::add_unless_empty(setup, "of_files", &S::of_files,
                             document::map_of(document::text(), any_text(), "a map of values"),
                             "The settings that the team's files give.");
  document::add_unless_empty(setup, "keys", &S::keys, document::many(key),
                             "The keys of the team's files that can explain a finding.");
  return setup;
}

RunSetup setup_of_command(std::string_view command) {
  if (command.empty()) return {};
  RunSetup setup;
  const std::vector<std::string> words = command_words(command);
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (words[i - 1] == "--set") setup.add_override(words[i]);
    if (words[i - 1] == "--environment" && words[i] != "as-written") setup.environment = words[i];
    if (words[i - 1] == "--on" && words[i] != "kind" && words[i] != "local") setup.platform = words[i];
  }
  const bool is_upstream = setup.variant().contains(kUpstreamTuning);
  if (setup.platform.empty() || is_upstream) setup.tuning = is_upstream ? "upstream" : "fast";
  if (!setup.environment.empty()) setup.summary = fmt::format("the environment {}, ", setup.environment);
  setup.summary += !setup.platform.empty() ? "your platform's timeouts"
                   : is_upstream           ? "upstream's timeouts"
                                           : "chamber's fast timeouts";
  return setup;
}

}  // namespace chamber
