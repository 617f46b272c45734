// The parts of a case's ID, in the order in which matrix/plan/planner.cc joins them.
#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <sstream>

#include "harness/cell/component.h"
#include "harness/cell/substrates.h"
#include "harness/cli/explain/explanation.h"
#include "harness/cli/matrix/matrix_files.h"
#include "scenarios/language/catalogue.h"

namespace chamber {
namespace {

std::string id_part_line(const std::string& part, std::string_view axis, std::string_view about) {
  return fmt::format("{:24} {}: {}", part, axis, about);
}

// Between the configuration and the scenario.
std::string middle_part_line(const std::string& part, bool is_first) {
  if (is_first && part == kLocal)
    return id_part_line(part, "substrate", "The nodes are processes in Linux namespaces.");
  if (is_first && part == kKind)
    return id_part_line(part, "substrate", "The nodes are pods in a temporary kind cluster.");
  if (is_first) return id_part_line(part, "substrate", "A platform file, with hyphens for its dots and slashes.");
  if (part == "complete") return id_part_line(part, "phase", "The whole scenario runs, not only its bring-up.");
  if (part == kPhaseBootstrap || part == kPhaseVaultInit || part == kPhaseSecrets || part == kPhaseApplications)
    return id_part_line(part, "phase", "Only the bring-up is checked, up to this phase.");
  if (part == "broken")
    return id_part_line(part, "system", "The scenario's `fails_when` variant, which passes if its checks fail.");
  return id_part_line(part, "version or varied value", "From `versions` or `vary` in the matrix's axes.");
}

}  // namespace

Result<Explanations> explain_case_id(const std::string& word) {
  std::deque<std::string> parts;
  std::istringstream stream(word);
  for (std::string part; std::getline(stream, part, '.');) parts.push_back(part);
  std::string repeat;
  if (parts.size() > 1 && !parts.back().empty() && parts.back().find_first_not_of("0123456789") == std::string::npos) {
    repeat = id_part_line(parts.back(), "repeat", "The number of this run, with --times.");
    parts.pop_back();
  }
  if (parts.empty()) return Explanations();
  const matrix::Environments known = CHAMBER_TRY(all_environments());
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  const auto scenario_named = [&catalogue](const std::string& part) {
    return std::ranges::find_if(catalogue.entries(), [&part](const language::CatalogueEntry& entry) {
      return part == entry.name || part == entry.family + "-" + entry.name || part == entry.family + "/" + entry.name;
    });
  };
  // A measurement's cases start with the scenario, and have no environment or configuration.
  const auto environment = known.environments.find(parts.front());
  const bool is_of_matrix = environment != known.environments.end() && parts.size() > 3;
  const std::string name = is_of_matrix ? parts.back() : parts.front();
  const auto scenario = scenario_named(name);
  if (scenario == catalogue.entries().end()) return Explanations();
  const std::string run = fmt::format("chamber describe {}/{}", scenario->family, scenario->name);
  if (parts.size() == 1) return Explanations{{"scenario", name, {scenario->about}, run}};
  Explanation id{"case",
                 word,
                 {"One run of a matrix or a measurement. Its ID has the value of each axis, except the defaults "
                  "`pinned` and `healthy`. In a gate's `cells`, `*` stands for any text."},
                 run};
  const std::string scenario_line = id_part_line(name, "scenario", scenario->about);
  id.lines.push_back(is_of_matrix ? id_part_line(parts.front(), "environment", *environment->second.about)
                                  : scenario_line);
  parts.pop_front();
  if (is_of_matrix) {
    const auto configuration = known.configurations.find(parts.front());
    if (configuration == known.configurations.end()) return Explanations();
    id.lines.push_back(id_part_line(parts.front(), "configuration", *configuration->second.about));
    parts.pop_front();
    parts.pop_back();
  }
  for (std::size_t i = 0; i < parts.size(); ++i) id.lines.push_back(middle_part_line(parts[i], i == 0));
  if (is_of_matrix) id.lines.push_back(scenario_line);
  if (!repeat.empty()) id.lines.push_back(repeat);
  return Explanations{id};
}

}  // namespace chamber
