#include "harness/session/platform/find_platform.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "fixtures/kubernetes/api/fields.h"
#include "fixtures/kubernetes/api/objects.h"
#include "fixtures/kubernetes/api/rollout.h"
#include "fixtures/kubernetes/discovery/added_policies.h"
#include "fixtures/kubernetes/discovery/charts.h"
#include "fixtures/kubernetes/discovery/failed_jobs.h"
#include "fixtures/kubernetes/discovery/operators.h"
#include "fixtures/kubernetes/discovery/remarks.h"
#include "fixtures/registry/registry.h"
#include "harness/base/eventually.h"
#include "harness/net/auth/base64.h"
#include "harness/session/client/cell_client.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr Duration kRolloutEvery = std::chrono::seconds(1);
constexpr Duration kRollout = std::chrono::minutes(5);
// A Job may be waiting for what chamber does next, such as unsealing.
constexpr Duration kLoginJobs = std::chrono::minutes(2);

// What an inventory can't tell or do: the authority's certificate, and a label for each pod of a Deployment.
Result<void> complete(FoundComponent& found, Objects& api) {
  const std::string space = found.pods.front().name_space;
  for (FoundPod& pod : found.pods) {
    if (!pod.label.first.empty()) continue;
    pod.label = {kGivenLabel, pod.name};
    const json patch{{"metadata", {{"labels", {{kGivenLabel, pod.name}}}}}};
    CHAMBER_TRY(api.patch({"v1", "Pod", space, pod.name}, patch));
  }
  if (found.tls.secret.empty() || !found.tls.authority.empty()) return {};
  const json secret = CHAMBER_TRY(api.get({"v1", "Secret", space, found.tls.secret}));
  found.tls.authority = CHAMBER_TRY(base64_decode(secret.at("data").value(found.tls.key, "")));
  return {};
}

// What still lacks of what was recognised.
std::string missing(const std::vector<FoundComponent>& components, const kubernetes::Inventory& inventory,
                    const std::set<std::string>& awaited) {
  std::vector<std::string> all = kubernetes::unfinished(inventory, known_components().recognisers);
  for (const FoundComponent& component : components) {
    all.append_range(component.missing);
  }
  for (const std::string& name : awaited) {
    if (!std::ranges::contains(components, name, &FoundComponent::component)) all.push_back(name + " has no pod");
  }
  if (!components.empty() || !all.empty()) return fmt::format("{}", fmt::join(all, "; "));
  return fmt::format(
      "no known component is in the cluster; chamber knows {}; for others write a line such as "
      "`vault: {{pods: app=secrets}}`",
      fmt::join(kubernetes::known_charts(known_components().recognisers), ", "));
}

// A service that the stack leaves out is listed if it runs. It is waited for only when the platform has nothing else.
void add_services(const PodServices& needed, const kubernetes::Inventory& inventory,
                  std::vector<FoundComponent>& components) {
  const bool has_others = !components.empty() || !needed.empty();
  std::vector<FoundComponent> found;
  add_found_services(pod_services(), inventory, found);
  for (FoundComponent& one : found) {
    const bool is_needed = std::ranges::contains(needed, one.component, &service::ServiceFile::name);
    if (is_needed || !has_others || one.missing.empty()) components.push_back(std::move(one));
  }
}

// A controller that the stack leaves out is listed if it runs, and waited for only when the platform has nothing else.
// It must not end the wait for the servers, whose pods may not exist yet.
void drop_unneeded_controllers(const Stack& stack, const kubernetes::Inventory& inventory,
                               std::vector<FoundComponent>& components) {
  const bool has_servers = !std::ranges::all_of(components, &FoundComponent::is_controller);
  const bool more_will_come = !kubernetes::all_pods_exist(inventory);
  std::erase_if(components, [&](const FoundComponent& one) {
    if (!has_servers) return more_will_come;
    const bool is_optional = one.is_controller || find_definition(definitions(), one.component)->adoption->is_accessory;
    return is_optional && stack.nodes(one.component) == 0 && !one.missing.empty();
  });
}

// Whether an operator may create pods that no manifest shows.
bool has_operator_resources(const kubernetes::Preparation& preparation) {
  return std::ranges::any_of(preparation.sources, [](const kubernetes::RenderedSource& source) {
    return !source.is_rendered || std::ranges::any_of(source.manifests, [](const kubernetes::Manifest& manifest) {
      return !kubernetes::fields::is_built_in(manifest.object);
    });
  });
}

bool awaits_login(const std::vector<FoundComponent>& components, const kubernetes::Inventory& inventory) {
  return std::ranges::any_of(components, [&](const FoundComponent& component) {
    const Definition& definition = *find_definition(definitions(), component.component);
    return !definition.spec.declaration && !definition.adoption->is_accessory && !component.is_controller &&
           component.login.secret.empty() &&
           kubernetes::job_may_create_secret(inventory, component.pods.front().name_space);
  });
}

std::string possible_causes(const kubernetes::Inventory& inventory, std::vector<Clue> causes) {
  kubernetes::update_job_warnings(inventory, false, causes);
  std::string lines;
  for (const Clue& one : causes) lines += fmt::format("\n{} ({})", one.fact, one.seen_in);
  return lines;
}

Result<void> complete_all(TeamPlatform& team, const kubernetes::Inventory& inventory, Objects& api) {
  const std::vector<Clue> remarks = kubernetes::remarks_on(inventory, known_components().recognisers, team.components);
  team.remarks.append_range(remarks);
  kubernetes::update_job_warnings(inventory, false, team.remarks);
  for (FoundComponent& component : team.components) {
    const auto compare_speed = find_definition(definitions(), component.component)->adoption->compare_speed;
    if (compare_speed != nullptr) compare_speed(component);
    CHAMBER_CHECK(complete(component, api));
  }
  return {};
}

}  // namespace

Result<TeamPlatform> find_platform(const kubernetes::PlatformFile& platform, const kubernetes::Preparation& preparation,
                                   const Stack& stack, const std::set<std::string>& awaited, const fs::path& kubeconfig,
                                   const BringImages& bring_images) {
  const auto api = CHAMBER_TRY(kubernetes::objects_from_kubeconfig(kubeconfig));
  TeamPlatform team{.file = platform.file.string(),
                    .components = {},
                    .remarks = preparation.problems,
                    .kubernetes_nodes = platform.kubernetes_nodes,
                    .kubernetes_zones = platform.fill_in.zones,
                    .built_in = platform.built_in,
                    .changes = preparation.changes,
                    .path = fs::absolute(platform.file).string(),
                    .monitoring = preparation.monitoring,
                    .chart_values = platform.rendering.values};
  const PodServices services = pod_services(stack);
  const Deadline deadline = Deadline::in(kRollout);
  std::optional<Deadline> for_jobs;
  while (true) {
    kubernetes::Inventory inventory = CHAMBER_TRY(kubernetes::take_inventory(*api, known_components().recognisers));
    inventory.zones = team.kubernetes_zones;
    team.components = kubernetes::recognise(inventory, known_components().recognisers, platform.hints);
    drop_unneeded_controllers(stack, inventory, team.components);
    add_services(services, inventory, team.components);
    const kubernetes::AddedPolicies policies = CHAMBER_TRY(
        kubernetes::update_added_policies(*api, inventory, kubernetes::policy_targets(inventory, team.components)));
    const Result<void> has_services = require_found(services, team.components, team.file);
    const std::string lacking =
        has_services ? missing(team.components, inventory, awaited) : has_services.error().message();
    if (lacking.empty() && !for_jobs) for_jobs = Deadline::in(kLoginJobs);
    if (lacking.empty() && (for_jobs->expired() || !awaits_login(team.components, inventory))) {
      CHAMBER_CHECK(complete_all(team, inventory, *api));
      team.changes.append_range(policies.changes);
      return team;
    }
    if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted while the platform was starting");
    const bool lacks_image = std::ranges::any_of(CHAMBER_TRY(bring_images()), [&](const std::string& image) {
      return lacking.contains('"' + image + '"');  // as the kubelet quotes it
    });
    const bool nothing_will_come = (team.components.empty() || !has_services) && !has_operator_resources(preparation) &&
                                   kubernetes::all_pods_exist(inventory);
    if (nothing_will_come) CHAMBER_CHECK(has_services);
    if (!lacking.empty() && (deadline.expired() || lacks_image || nothing_will_come)) {
      return fail(ErrorKind::kSystem, "{} does not come up: {}{}{}", team.file, lacking, kubernetes::refused_pods(*api),
                  possible_causes(inventory, policies.warnings));
    }
    static_cast<void>(sleep_until(now() + kRolloutEvery, {}));
  }
}

}  // namespace chamber
