// The parts of a case's ID, in the order in which matrix/plan/planner.cc joins them.
#include <fmt/format.h>

#include <algorithm>
#include <sstream>
#include <utility>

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

// Reads the parts from first to last. A short name lacks some axes, and `complete` is a configuration and a phase.
class IdParts {
 public:
  explicit IdParts(const matrix::Environments& known) : known_(known) {}

  // Empty for a version or a varied value.
  [[nodiscard]] std::string line(const std::string& part) {
    if (const auto found = known_.environments.find(part); found != known_.environments.end() && reaches(0))
      return id_part_line(part, "environment", *found->second.about);
    if (const auto found = known_.configurations.find(part); found != known_.configurations.end() && reaches(1))
      return id_part_line(part, "configuration", *found->second.about);
    if (part == kLocal && reaches(2))
      return id_part_line(part, "substrate", "The nodes are processes in Linux namespaces.");
    if (part == kKind && reaches(2))
      return id_part_line(part, "substrate", "The nodes are pods in a temporary kind cluster.");
    if ((part.ends_with("-yaml") || part.ends_with("-yml")) && reaches(2))
      return id_part_line(part, "substrate", "A platform file, with hyphens for its dots and slashes.");
    if (part == "complete") return id_part_line(part, "phase", "The whole scenario runs, not only its bring-up.");
    if (part == kPhaseBootstrap || part == kPhaseVaultInit || part == kPhaseSecrets || part == kPhaseApplications)
      return id_part_line(part, "phase", "Only the bring-up is checked, up to this phase.");
    if (part == "broken")
      return id_part_line(part, "system", "The scenario's `fails_when` variant, which passes if its checks fail.");
    return {};
  }

 private:
  bool reaches(int axis) { return axis >= std::exchange(next_, std::max(next_, axis + 1)); }

  const matrix::Environments& known_;
  int next_ = 0;
};

}  // namespace

Result<Explanations> explain_case_id(const std::string& word) {
  std::vector<std::string> parts;
  std::istringstream stream(word);
  for (std::string part; std::getline(stream, part, '.');) parts.push_back(part);
  std::string repeat;
  if (parts.size() > 1 && !parts.back().empty() && parts.back().find_first_not_of("0123456789") == std::string::npos) {
    repeat = id_part_line(parts.back(), "repeat", "The number of this run, with --times.");
    parts.pop_back();
  }
  if (parts.empty()) return Explanations();
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  const auto scenario_named = [&catalogue](const std::string& part) {
    return std::ranges::find_if(catalogue.entries(), [&part](const language::CatalogueEntry& entry) {
      return part == entry.name || part == entry.family + "-" + entry.name || part == entry.family + "/" + entry.name;
    });
  };
  // A matrix has the scenario last, and a measurement has it first.
  const std::size_t at = scenario_named(parts.back()) == catalogue.entries().end() ? 0 : parts.size() - 1;
  const auto scenario = scenario_named(parts[at]);
  if (scenario == catalogue.entries().end()) return Explanations();
  const std::string run = fmt::format("chamber describe {}/{}", scenario->family, scenario->name);
  if (parts.size() == 1 && repeat.empty()) return Explanations{{"scenario", word, {scenario->about}, run}};
  Explanation id{"case",
                 word,
                 {"One run of a matrix or a measurement. Its ID has the value of each axis, except the defaults "
                  "`pinned` and `healthy`. Reports omit the axes that are the same in all cases. A gate's `cells` "
                  "matches the whole ID, which `chamber matrix plan` prints; `*` stands for any text."},
                 run};
  const matrix::Environments known = CHAMBER_TRY(all_environments());
  IdParts axes(known);
  for (std::size_t i = 0; i < parts.size(); ++i) {
    std::string line = i == at ? id_part_line(parts[i], "scenario", scenario->about) : axes.line(parts[i]);
    if (line.empty()) line = id_part_line(parts[i], "version or varied value", "From the axis `versions` or `vary`.");
    id.lines.push_back(std::move(line));
  }
  if (!repeat.empty()) id.lines.push_back(repeat);
  return Explanations{id};
}

Result<Explanations> explain_matrix_word(const std::string& word) {
  const matrix::Environments known = CHAMBER_TRY(all_environments());
  Explanations all;
  if (const auto found = known.environments.find(word); found != known.environments.end())
    all.push_back({"environment", word, {*found->second.about}, fmt::format("axes: {{environment: [{}]}}", word)});
  if (const auto found = known.configurations.find(word); found != known.configurations.end())
    all.push_back({"configuration", word, {*found->second.about}, fmt::format("axes: {{configuration: [{}]}}", word)});
  return all;
}

}  // namespace chamber
