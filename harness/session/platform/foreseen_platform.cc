#include "harness/session/platform/foreseen_platform.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "fixtures/kubernetes/copy/rendered_copy.h"
#include "fixtures/kubernetes/discovery/added_policies.h"
#include "fixtures/kubernetes/discovery/charts.h"
#include "fixtures/kubernetes/discovery/forecast.h"
#include "fixtures/kubernetes/discovery/obstacles.h"
#include "fixtures/kubernetes/discovery/remarks.h"
#include "fixtures/kubernetes/sources/render/cures.h"
#include "fixtures/registry/registry.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/platform/render_tools.h"
#include "harness/session/platform/team_services.h"

namespace chamber {
namespace {

// `first` and then `clues`, each once.
void put_before(std::vector<Clue> first, std::vector<Clue>& clues) {
  first.append_range(clues);
  std::set<std::pair<std::string, std::string>> seen;
  std::erase_if(first, [&](const Clue& clue) { return !seen.emplace(clue.fact, clue.seen_in).second; });
  clues = std::move(first);
}

void add_origins(std::vector<Clue>& clues, const kubernetes::Forecast& forecast) {
  for (Clue& clue : clues) {
    const auto origin = forecast.origins.find(clue.seen_in);
    if (origin != forecast.origins.end()) clue.seen_in += ", " + origin->second;
  }
}

void add_obstacles(const kubernetes::Forecast& forecast, TeamPlatform& team) {
  if (!forecast.whole) return;
  for (const FoundComponent& component : team.components) {
    std::vector<Clue> obstacles = kubernetes::obstacles_to(component, forecast.inventory, team.kubernetes_nodes);
    add_origins(obstacles, forecast);
    team.errors.append_range(obstacles);
  }
}

void recognise_in(const kubernetes::Forecast& forecast, const kubernetes::Hints& hints,
                  const std::vector<kubernetes::RenderedSource>& sources, kubernetes::Renderer& renderer,
                  TeamPlatform& team) {
  team.components = kubernetes::recognise(forecast.inventory, forecast.known, hints);
  add_obstacles(forecast, team);
  add_found_services(pod_services(), forecast.inventory, team.components);
  std::vector<Clue> remarks = kubernetes::remarks_on(forecast.inventory, forecast.known, team.components);
  for (Clue& remark : remarks) {
    const auto origin = forecast.origins.find(remark.seen_in);
    if (remark.setting.empty() || origin == forecast.origins.end()) continue;
    const Clue plain = remark;
    remark = kubernetes::rendering::with_cure_named(plain, origin->second, sources, renderer);
    add_advice(plain, remark, team.advice);
  }
  for (FoundComponent& component : team.components) {
    for (const std::string& lack : component.missing) {
      if (std::ranges::contains(team.errors, lack, &Clue::fact)) continue;
      remarks.push_back({"unless something creates it later: " + lack, component.clues.front().seen_in});
    }
    const auto compare_speed = find_definition(definitions(), component.component)->adoption->compare_speed;
    if (compare_speed != nullptr) compare_speed(component);
    add_origins(component.clues, forecast);
    for (FoundPod& pod : component.pods) {
      if (pod.label.first.empty()) pod.label = {kGivenLabel, pod.name};
    }
  }
  kubernetes::AddedPolicies policies =
      kubernetes::added_policies(forecast.inventory, kubernetes::policy_targets(forecast.inventory, team.components));
  add_origins(policies.changes, forecast);
  team.changes.append_range(policies.changes);
  remarks.append_range(policies.warnings);
  add_origins(remarks, forecast);
  team.remarks.append_range(remarks);
}

Result<kubernetes::Preparation> prepared_by(kubernetes::Renderer& renderer, const kubernetes::PlatformFile& platform,
                                            const EditSources& edit) {
  auto sources = kubernetes::render_platform(platform, renderer);
  if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted while the platform was being rendered");
  if (!sources) return std::unexpected(sources.error());
  CHAMBER_CHECK(kubernetes::take_copies(*sources, renderer));
  if (edit) edit(*sources);
  kubernetes::Preparation preparation = CHAMBER_TRY(
      kubernetes::prepare(*std::move(sources), platform.fill_in, known_components().recognisers, platform.hints));
  put_before(renderer.changes, preparation.changes);
  put_before(renderer.warnings, preparation.problems);
  return preparation;
}

}  // namespace

Result<kubernetes::Preparation> prepared(const kubernetes::PlatformFile& platform,
                                         const servers::Surroundings& surroundings, const EditSources& edit) {
  const auto tools = CHAMBER_TRY(RenderTools::open(surroundings));
  return prepared_by(tools->renderer(), platform, edit);
}

Result<TeamPlatform> foresee(const kubernetes::PlatformFile& platform, const servers::Surroundings& surroundings) {
  const auto tools = CHAMBER_TRY(RenderTools::open(surroundings));
  const kubernetes::Preparation preparation = CHAMBER_TRY(prepared_by(tools->renderer(), platform, {}));
  TeamPlatform team{.file = platform.file.string(),
                    .components = {},
                    .remarks = preparation.problems,
                    .kubernetes_nodes = platform.kubernetes_nodes,
                    .kubernetes_zones = platform.fill_in.zones,
                    .built_in = platform.built_in,
                    .changes = preparation.changes,
                    .errors = preparation.errors,
                    .monitoring = preparation.monitoring};
  kubernetes::Forecast forecast{known_components().recognisers};
  forecast.inventory.is_forecast = true;
  forecast.inventory.zones = team.kubernetes_zones;
  // No API server has validated these manifests. It reports their mistakes better, so they are only warnings here.
  const auto give_up = [&](const std::string& what, const std::string& origin) {
    team.remarks.push_back({what, origin});
    forecast.whole = false;
  };
  for (const kubernetes::RenderedSource& source : preparation.sources) {
    if (!source.is_rendered) {
      give_up(source.about + " can be examined only in a cluster; a `render` source can be examined without one",
              source.origin);
    } else if (const auto added = forecast.add_objects(source.manifests, source.name_space); !added) {
      give_up(fmt::format("{} could not be examined: {}", source.about, added.error()), source.origin);
    }
  }
  try {
    recognise_in(forecast, platform.hints, preparation.sources, tools->renderer(), team);
  } catch (const nlohmann::json::exception& problem) {
    give_up(fmt::format("a manifest is malformed: {}", problem.what()), team.file);
  }
  if (std::ranges::all_of(preparation.sources, &kubernetes::RenderedSource::is_rendered)) {
    const auto is_error = [](const Clue& clue) { return clue.affects == kAffectsStart; };
    std::ranges::copy_if(team.remarks, std::back_inserter(team.errors), is_error);
    std::erase_if(team.remarks, is_error);
  }
  team.whole = forecast.whole;
  return team;
}

Result<void> require_component(const TeamPlatform& platform) {
  std::string errors;
  for (const Clue& error : platform.errors) errors += fmt::format("\n{}: {}", error.seen_in, error.fact);
  if (!errors.empty()) return fail(ErrorKind::kInput, "{} cannot start:{}", platform.file, errors);
  if (!platform.whole || !platform.components.empty()) return {};
  CHAMBER_CHECK(require_found(pod_services(), platform.components, platform.file));
  return fail(ErrorKind::kInput,
              "{} deploys no known component. chamber knows {}. For pods with other labels, add a line such as "
              "`vault: {{pods: app=secrets}}`",
              platform.file, fmt::join(kubernetes::known_charts(known_components().recognisers), "; "));
}

}  // namespace chamber
