#include "harness/cli/list_command.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <nlohmann/json.hpp>
#include <set>

#include "harness/cell/target_list.h"
#include "harness/cli/matrix/matrix_files.h"
#include "harness/document/parse.h"
#include "matrix/matrix.h"
#include "reports/format/escape.h"
#include "scenarios/language/catalogue.h"
#include "scenarios/language/explain.h"
#include "scenarios/language/invariant.h"
#include "scenarios/language/project.h"
#include "scenarios/language/where.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

Result<int> list_words(const CommonOptions& options, const std::string& kind) {
  json all = json::array();
  for (const language::Word& word : CHAMBER_TRY(language::words_of(language::standard_vocabulary(), kind))) {
    all.push_back({{"name", word.name}, {"about", word.doc}, {"parameters", word.parameters}});
    if (options.json) continue;
    const std::string parameters =
        word.parameters.empty() ? "" : fmt::format(" [{}]", fmt::join(word.parameters, ", "));
    std::fputs(fmt::format("{:32} {}{}\n", word.name, word.doc, parameters).c_str(), stdout);
  }
  if (options.json) std::puts(all.dump(2).c_str());
  return 0;
}

Result<int> list_matrices(const CommonOptions& options) {
  CHAMBER_TRY(language::own_project());
  json all = json::array();
  for (const auto& [name, file] : matrix_files()) {
    const auto read = [&file = file]() -> Result<matrix::Matrix> {
      return matrix::read_matrix(CHAMBER_TRY(document::read_text(file)), file.string());
    }();
    const std::string about = read ? *read->about : "";
    const std::string mistake = read ? "" : read.error().message();
    all.push_back({{"name", name}, {"about", about}, {"mistake", mistake}, {"file", file.string()}});
    if (!options.json) fmt::print("{:20} {}\n", escape_terminal(name), escape_terminal(about + mistake));
  }
  if (options.json) std::puts(all.dump(2, ' ', false, json::error_handler_t::replace).c_str());
  return 0;
}

// Whose it is, as a column; nothing where there is no team's own folder.
std::string where_from(const language::Catalogue& catalogue, const language::CatalogueEntry& entry) {
  if (catalogue.folders().size() < 2) return "";
  constexpr std::string_view kHides = " (hides)";
  const fs::path project = catalogue.folders().front().parent_path();
  std::string theirs = project.filename().string();
  if (theirs == "chamber") theirs = (project.parent_path().filename() / theirs).string();
  const std::size_t width = theirs.size() + kHides.size();
  if (!entry.hides.empty()) theirs += kHides;
  return fmt::format("{:{}} ", entry.layer == 0 ? theirs : "chamber", width);
}

struct ScenarioTraits {
  std::set<std::string> components;  // that its loads and faults name
  std::set<std::string> faults;
  std::set<std::string> substrates;

  [[nodiscard]] bool match(const ListOptions& options) const {
    return (options.component.empty() || components.contains(options.component)) &&
           (options.fault.empty() || faults.contains(options.fault)) &&
           (options.substrate.empty() || substrates.contains(options.substrate));
  }
};

ScenarioTraits traits_of(const language::Plan& plan) {
  ScenarioTraits traits;
  const auto add_component_of = [&](const std::string& word) {
    for (const std::string& member : targets_in(word)) {
      const std::string name = component_named_by(member);
      if (plan.stack.find(name) != nullptr) traits.components.insert(name);
    }
  };
  for (const language::LoadEntry& load : plan.load) add_component_of(*load.workload);
  for (const language::FaultEntry& fault : plan.faults) {
    traits.faults.insert(*fault.kind);
    add_component_of(*fault.kind);
    if (fault.target) add_component_of(**fault.target);
    add_component_of(language::text_of(fault.parameters, "to"));
  }
  for (const SubstrateLimits& substrate : substrates()) {
    if (language::why_not_on(substrate, plan, language::standard_vocabulary()).empty())
      traits.substrates.insert(substrate.name);
  }
  return traits;
}

template <typename Named>
Result<void> check_list_filter(const char* flag, const std::string& value, const Named& known) {
  std::set<std::string> names;
  for (const auto& one : known) names.insert(one.name);
  if (value.empty() || names.contains(value)) return {};
  return fail(ErrorKind::kInput, "{}: there is no {}; use one of {}", flag, document::quote(value),
              fmt::join(names, ", "));
}

Result<int> list_scenarios(const CommonOptions& common, const ListOptions& options) {
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  const language::Reader reader(language::standard_vocabulary());
  std::vector<language::Plan> plans;
  json entries = json::array();
  std::string text;
  for (const auto& entry : catalogue.entries()) {
    const auto plan = language::make_plan({.file = entry.file, .scenarios = catalogue.folders()}, reader);
    const ScenarioTraits traits = plan ? traits_of(*plan) : ScenarioTraits();
    if (!traits.match(options)) {
      if (!plan) fmt::print(stderr, "warning: {} is left out: {}\n", entry.name, plan.error().message());
      continue;
    }
    if (options.markdown && !plan) return std::unexpected(plan.error());
    if (options.markdown) plans.push_back(*plan);
    const std::string about = entry.about();
    const std::string mistake = plan ? entry.name_clash : entry.mistake();
    entries.push_back({{"name", entry.name},
                       {"family", entry.family},
                       {"about", about},
                       {"mistake", mistake},
                       {"file", entry.file.string()},
                       {"hides", entry.hides.string()},
                       {"components", traits.components},
                       {"faults", traits.faults},
                       {"substrates", traits.substrates}});
    text += fmt::format("{:10} {:32} {}{}\n", entry.family, entry.name, where_from(catalogue, entry),
                        mistake.empty() ? about : mistake);
  }
  if (common.json) text = entries.dump(2) + "\n";
  if (options.markdown) text = language::markdown_table(plans, language::standard_vocabulary());
  std::fputs(text.c_str(), stdout);
  return 0;
}

Result<int> list(const CommonOptions& common, const ListOptions& options) {
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  CHAMBER_CHECK(check_list_filter("--component", options.component, vocabulary.components));
  CHAMBER_CHECK(check_list_filter("--fault", options.fault, vocabulary.faults));
  CHAMBER_CHECK(check_list_filter("--on", options.substrate, substrates()));
  if (options.kind == "scenarios") return list_scenarios(common, options);
  if (!options.component.empty() || !options.fault.empty() || !options.substrate.empty())
    return fail(ErrorKind::kInput, "--component, --fault and --on filter scenarios; remove them to list {}",
                options.kind);
  return options.kind == "matrices" ? list_matrices(common) : list_words(common, options.kind);
}

}  // namespace

int list_command(const CommonOptions& common, const ListOptions& options) {
  return finish(list(common, options));
}

}  // namespace chamber
