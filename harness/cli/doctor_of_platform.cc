#include "harness/cli/doctor_of_platform.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <span>

#include "fixtures/kubernetes/discovery/inspection.h"
#include "fixtures/registry/registry.h"
#include "harness/document/json_value.h"
#include "harness/session/attach/attach_fit.h"
#include "harness/session/cells.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/platform/foreseen_platform.h"
#include "harness/session/platform/platform_fit.h"
#include "harness/session/platform/recommendations.h"
#include "harness/session/platform/team_platform.h"
#include "harness/session/progress.h"
#include "harness/session/target.h"
#include "scenarios/language/catalogue.h"
#include "scenarios/language/where.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using nlohmann::json;

struct Prospects {
  std::map<std::string, std::vector<std::string>> by_reason;  // why they cannot run; under "" those that can
  std::map<std::string, Misfit::Kind> kinds;                  // by reason
  std::vector<Recommendation> recommended;
  bool tests_platform = false;
  bool is_attached = false;
};

Result<Misfit> misfit_of(const Target& target, const TeamPlatform& platform, const language::Plan& plan) {
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  if (target.is_attached()) {
    if (std::string why = CHAMBER_TRY(target.why_not_on_platform(plan)); !why.empty()) return Misfit{why};
  } else if (std::string why = language::why_not_on(target.substrate(), plan, vocabulary); !why.empty()) {
    const auto lacking = language::unmet_capability(plan, vocabulary, target.substrate().capabilities());
    return Misfit{why, lacking ? misfit_kind_of(*lacking) : Misfit::Kind::kOtherSetup};
  }
  return misfit_on(platform, plan);
}

Result<Prospects> prospects_on(const Target& target, TeamPlatform platform) {
  platform.whole = true;  // promise nothing on what may or may not come
  Prospects all;
  all.is_attached = target.is_attached();
  std::string blocked;
  if (target.is_attached()) blocked = CHAMBER_TRY(CHAMBER_TRY(target.attached())->cluster.home().stops()).all;
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  const language::Reader reader(language::standard_vocabulary());
  std::vector<language::Plan> runnable;
  for (const language::CatalogueEntry& entry : catalogue.entries()) {
    const std::string name = fmt::format("{}/{}", entry.family, entry.name);
    const auto plan = language::make_plan(CHAMBER_TRY(catalogue.request(name)), reader);
    if (!plan) {
      all.by_reason["the scenario is invalid; `chamber describe` says why"].push_back(entry.name);
      continue;
    }
    auto [why_not, kind] = CHAMBER_TRY(misfit_of(target, platform, *plan));
    if (why_not.empty() && !tested_by(platform, *plan).empty()) all.tests_platform = true;
    if (why_not.empty() && !blocked.empty()) why_not = "runs are blocked until `chamber attach stop FILE --lift`";
    all.by_reason[why_not].push_back(*plan->name);
    all.kinds[why_not] = kind;
    if (why_not.empty()) runnable.push_back(*plan);
  }
  all.recommended = recommend_scenarios(platform, runnable);
  return all;
}

json clues_json(const std::vector<Clue>& clues) {
  json list = json::array();
  for (const Clue& clue : clues) {
    list.push_back({{"text", clue.fact}, {"seen_in", clue.seen_in}});
    if (clue.weakness) list.back()["weakness"] = json(document::write_json(weakness_shape(), *clue.weakness));
  }
  return list;
}

// chamber added it in place of a service that the test cluster cannot reach, which is listed among the changes.
bool is_added_stand_in(const FoundComponent& component) {
  return component.is_controller && find_definition(definitions(), component.component)->is_external;
}

std::vector<Clue> found_in(const TeamPlatform& platform) {
  std::vector<Clue> found;
  for (const FoundComponent& component : platform.components) {
    if (!is_added_stand_in(component)) found.append_range(component.clues);
  }
  return found;
}

// Empty when chamber knows of no dependence.
std::string without_api(const FoundComponent& component) {
  if (component.is_controller && !is_added_stand_in(component))
    return "stops working, because it acts on Kubernetes objects; what it has created stays";
  return component.trait(kubernetes::kWithoutApiTrait);
}

void print_without_api(const TeamPlatform& platform) {
  std::string lines;
  for (const FoundComponent& one : platform.components) {
    if (const std::string text = without_api(one); !text.empty())
      lines += fmt::format("\n  {} {} ({})", one.component, text, one.selector);
  }
  if (!lines.empty()) std::puts(("\nwithout the Kubernetes API:" + lines).c_str());
}

void print_diagnosis_json(const TeamPlatform& platform, const Prospects& prospects, const json& errors) {
  json components = json::array();
  for (const FoundComponent& one : platform.components) {
    components.push_back({{"component", one.component},
                          {"made_by", one.made_by},
                          {"nodes", one.pods.size()},
                          {"without_api", without_api(one)},
                          {"testable", one.replaces_ours}});
  }
  json recommended = json::array();
  for (const Recommendation& one : prospects.recommended)
    recommended.push_back({{"scenario", one.scenario}, {"question", one.question}, {"load_s", seconds(one.load)}});
  const json all{{"errors", errors},
                 {"components", components},
                 {"found", clues_json(found_in(platform))},
                 {"changes", clues_json(platform.changes)},
                 {"remarks", clues_json(platform.remarks)},
                 {"complete", platform.whole},
                 {"recommended", recommended},
                 {"scenarios", prospects.by_reason}};
  std::puts(all.dump(2, ' ', false, json::error_handler_t::replace).c_str());
}

void print_clues(const char* label, const std::vector<Clue>& clues) {
  for (const Clue& clue : clues) std::puts(fmt::format("{:8} {} ({})", label, clue.fact, clue.seen_in).c_str());
}

// Most reasons are of a few kinds and ask nothing of the user. Any other is returned as it is.
std::string short_reason(const Prospects& prospects, const std::string& reason) {
  using enum Misfit::Kind;
  const auto known = prospects.kinds.find(reason);
  switch (known == prospects.kinds.end() ? kSpecific : known->second) {
    case kOtherComponents:
      return "about other components than yours";
    case kOtherSetup:
      return "for settings or parts that your servers do not have";
    case kNodeCount:
      return "for another number of nodes than yours";
    case kLogEvents:
      return "with faults at log events, which run only on local";
    case kUpgrades:
      return "about upgrades, which `chamber change` tests";
    case kSpecific:
      break;
  }
  return reason;
}

std::string listed_scenarios(const std::vector<std::string>& names, bool in_full) {
  constexpr std::size_t kExamples = 2;
  const std::size_t shown = in_full ? names.size() : std::min(names.size(), kExamples);
  const std::string more = shown == names.size() ? "" : fmt::format(" and {} more", names.size() - shown);
  return fmt::format("{}{}", fmt::join(std::span(names).first(shown), ", "), more);
}

void print_scenarios(const Prospects& prospects, bool in_full) {
  std::map<std::string, std::vector<std::string>> groups;
  for (const auto& [reason, names] : prospects.by_reason) {
    if (reason.empty()) continue;
    std::vector<std::string>& group = groups[in_full ? reason : short_reason(prospects, reason)];
    group.append_range(names);
  }
  for (const auto& [reason, names] : groups) fmt::print("not run: {}: {}\n", reason, listed_scenarios(names, in_full));
  if (const auto can = prospects.by_reason.find(""); can != prospects.by_reason.end())
    fmt::print("\ncan be run: {}\n", listed_scenarios(can->second, in_full));
  if (!in_full && !prospects.by_reason.empty()) std::puts("--verbose lists every scenario, and why it is not run");
}

void print_recommended(const TeamPlatform& platform, const Prospects& prospects) {
  if (!prospects.is_attached && !prospects.recommended.empty())
    return fmt::print("\nNext: chamber assess --on {}\n", platform.file);
  if (prospects.recommended.empty()) {
    std::puts("\nnone is recommended for a first run; start with the warnings");
    return;
  }
  std::puts("\nrecommended, with the time under load:");
  std::size_t width = 0;
  for (const Recommendation& one : prospects.recommended) width = std::max(width, one.scenario.size());
  for (const Recommendation& one : prospects.recommended)
    std::puts(fmt::format("  {:{}} {:4.0f} s  {}", one.scenario, width, seconds(one.load), one.question).c_str());
  std::puts(fmt::format("Next: chamber run {} --on {}", prospects.recommended.front().scenario, platform.file).c_str());
}

void print_diagnosis(const TeamPlatform& platform, const Prospects& prospects, bool verbose) {
  print_clues("found", found_in(platform));
  print_clues("changed", platform.changes);
  print_clues("warning", platform.remarks);
  for (const FoundComponent& component : platform.components) {
    if (component.why_slower.empty()) continue;
    std::puts(fmt::format("scenarios with your {} take {:.1f} times as long: {}", component.component, component.slower,
                          component.why_slower)
                  .c_str());
  }
  print_without_api(platform);
  std::puts("");
  // On a running platform the owner must see which scenario each safety rule refuses.
  print_scenarios(prospects, verbose || prospects.is_attached);
  if (prospects.by_reason.contains("")) print_recommended(platform, prospects);
}

Result<TeamPlatform> installed_platform(const Target& target, const CommonOptions& options) {
  Progress progress(options.json ? ProgressStyle::kQuiet : default_progress_style());
  auto cell =
      CHAMBER_TRY(target.start_cell({.folder = new_run_path(options.runs, "doctor"), .keep_visible = {}}, Stack{},
                                    options.servers, [&](const json& event) { progress.event(event); }));
  TeamPlatform platform = *cell->platform();
  const std::filesystem::path folder = cell->folder().path();
  CHAMBER_CHECK(cell->close());
  std::error_code ignored;  // `chamber cells` shows a directory that stays
  std::filesystem::remove_all(folder, ignored);
  return platform;
}

// With what only the owner can change among its warnings.
Result<TeamPlatform> attached_platform(const AttachedPlatform& attached) {
  TeamPlatform platform = attached.team();
  for (const json& policy : attached.survey.network_policies)
    platform.remarks.push_back(
        {"apply this unless a policy admits chamber's pod already: " + policy.dump(), "NetworkPolicy"});
  const attach::Stops stops = CHAMBER_TRY(attached.cluster.home().stops());
  if (!stops.all.empty()) platform.remarks.push_back({"runs are blocked: " + stops.all, attach::kStopSwitch});
  if (!stops.scheduled.empty())
    platform.remarks.push_back(
        {"scheduled runs are blocked, or one is under way: " + stops.scheduled, attach::kStopSwitch});
  for (const attach::TestData& item : CHAMBER_TRY(attached.cluster.home().recorded()))
    platform.remarks.push_back(
        {fmt::format("the run {} has test data in {}", item.run_id, item.service), attach::kDataRecord});
  return platform;
}

// Fills in its results as far as it gets.
Result<void> examine_platform(const CommonOptions& options, const DoctorOptions& doctor, TeamPlatform& platform,
                              Prospects& prospects) {
  const Target target = CHAMBER_TRY(Target::parse(doctor.on));
  if (target.is_attached() && !doctor.no_cluster) {
    platform = CHAMBER_TRY(attached_platform(*CHAMBER_TRY(target.attached())));
  } else {
    if (!target.platform())
      return fail(ErrorKind::kInput,
                  "doctor --on takes a platform file (NAME.yaml), or an attach file without --no-cluster");
    platform = CHAMBER_TRY(doctor.no_cluster ? foresee(*target.platform(), servers::Surroundings::of_process())
                                             : installed_platform(target, options));
    CHAMBER_CHECK(require_component(platform));
  }
  if (!platform.components.empty()) prospects = CHAMBER_TRY(prospects_on(target, platform));
  if (prospects.tests_platform) return {};
  return fail(ErrorKind::kHarness, "no scenario tests a component of {}; {}", doctor.on,
              platform.whole ? "the reasons say what to change"
                             : "more may be found in a cluster, so run this without --no-cluster");
}

}  // namespace

int doctor_of_platform(const CommonOptions& options, const DoctorOptions& doctor) {
  TeamPlatform platform;
  Prospects prospects;
  const Result<void> examined = examine_platform(options, doctor, platform, prospects);
  if (options.json) {
    print_diagnosis_json(platform, prospects, examined ? json::array() : json::array({examined.error().message()}));
  } else if (!platform.file.empty()) {
    print_diagnosis(platform, prospects, options.verbose);
  }
  std::fflush(stdout);
  return examined ? 0 : report_error(examined.error());
}

}  // namespace chamber
