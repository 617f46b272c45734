#include "harness/cli/doctor_of_platform.h"

#include <cstdio>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>

#include "harness/cli/commands.h"
#include "harness/session/cells.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/platform/platform_fit.h"
#include "harness/session/platform/team_platform.h"
#include "harness/session/progress.h"
#include "harness/session/target.h"
#include "scenarios/language/catalogue.h"
#include "scenarios/language/where.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using nlohmann::json;

// Scenarios by why they can't be run there; under "" those that can.
Result<std::map<std::string, std::vector<std::string>>> by_reason(const Target& target, const TeamPlatform& platform) {
  std::map<std::string, std::vector<std::string>> all;
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  const language::Reader reader(vocabulary);
  for (const language::CatalogueEntry& entry : catalogue.entries()) {
    const std::string name = fmt::format("{}/{}", entry.family, entry.name);
    const auto plan = language::make_plan(CHAMBER_TRY(catalogue.request(name)), reader);
    if (!plan) continue;  // another command says what is wrong with it
    std::string why_not = language::why_not_on(target.substrate(), *plan, vocabulary);
    if (why_not.empty()) why_not = why_not_on(platform, *plan);
    all[why_not].push_back(*plan->name);
  }
  return all;
}

json clues_json(const std::vector<Clue>& clues) {
  json list = json::array();
  for (const Clue& clue : clues) list.push_back({{"text", clue.fact}, {"seen_in", clue.seen_in}});
  return list;
}

void say(const char* what, const std::vector<Clue>& clues) {
  for (const Clue& clue : clues) {
    std::fputs(fmt::format("{:5} {}\n      seen in {}\n", what, clue.fact, clue.seen_in).c_str(), stdout);
  }
}

Result<int> look(const CommonOptions& options, const std::string& on) {
  const Target target = CHAMBER_TRY(Target::parse(on));
  if (!target.platform()) return fail(ErrorKind::kInput, "doctor --on takes a platform file (NAME.yaml)");
  Progress progress(options.json ? ProgressStyle::kQuiet : default_progress_style());
  auto cell =
      CHAMBER_TRY(target.start_cell({.folder = new_run_path(options.runs, "doctor"), .keep_visible = {}}, Stack{},
                                    options.servers, [&](const json& event) { progress.event(event); }));
  const TeamPlatform platform = *cell->platform();
  const std::filesystem::path folder = cell->folder().path();
  CHAMBER_CHECK(cell->close());
  std::error_code ignored;  // a folder that stays is shown by `chamber cells`, and hurts nobody
  std::filesystem::remove_all(folder, ignored);
  std::vector<Clue> found;
  for (const FoundComponent& component : platform.components) {
    found.insert(found.end(), component.clues.begin(), component.clues.end());
  }
  const auto scenarios = CHAMBER_TRY(by_reason(target, platform));
  if (options.json) {
    const json all{{"found", clues_json(found)}, {"remarks", clues_json(platform.remarks)}, {"scenarios", scenarios}};
    std::puts(all.dump(2).c_str());
    return 0;
  }
  say("found", found);
  say("MEND", platform.remarks);
  for (const FoundComponent& component : platform.components) {
    if (component.why_slower.empty()) continue;
    std::fputs(fmt::format("times of scenarios with their {} are {:.1f} times as long: {}\n", component.component,
                           component.slower, component.why_slower)
                   .c_str(),
               stdout);
  }
  for (const auto& [why_not, names] : scenarios) {
    const std::string title = why_not.empty() ? "can be run" : "not run: " + why_not;
    std::fputs(fmt::format("{}: {}\n", title, fmt::join(names, ", ")).c_str(), stdout);
  }
  return 0;
}

}  // namespace

int doctor_of_platform(const CommonOptions& options, const std::string& on) {
  const auto code = look(options, on);
  return code ? *code : report_error(code.error());
}

}  // namespace chamber
