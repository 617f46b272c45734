#include "harness/session/platform/find_platform.h"

#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "fixtures/kubernetes/api/kube_client.h"
#include "fixtures/kubernetes/discovery/charts.h"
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

// What an inventory can't tell or do: the authority's certificate, and a label for each pod of a Deployment.
Result<void> complete(FoundComponent& found, kubernetes::KubeClient& api) {
  const Deadline deadline = Deadline::in(kubernetes::kApiCall);
  const std::string space = "/api/v1/namespaces/" + found.pods.front().name_space;
  for (FoundPod& pod : found.pods) {
    if (!pod.label.first.empty()) continue;
    pod.label = {kGivenLabel, pod.name};
    const json patch{{"metadata", {{"labels", {{kGivenLabel, pod.name}}}}}};
    CHAMBER_TRY(api.call(kubernetes::merge_patch(space + "/pods/" + pod.name, patch), deadline));
  }
  if (found.tls.secret.empty() || !found.tls.authority.empty()) return {};
  const json secret = CHAMBER_TRY(api.get(space + "/secrets/" + found.tls.secret, deadline));
  found.tls.authority = CHAMBER_TRY(base64_decode(secret.at("data").value(found.tls.key, "")));
  return {};
}

// What still lacks of what was recognised.
std::string missing(const std::vector<FoundComponent>& components, const kubernetes::Inventory& inventory) {
  std::vector<std::string> all = kubernetes::unfinished(inventory, known_components().recognisers);
  for (const FoundComponent& component : components) {
    all.insert(all.end(), component.missing.begin(), component.missing.end());
  }
  if (!components.empty() || !all.empty()) return fmt::format("{}", fmt::join(all, "; "));
  return fmt::format(
      "nothing in the cluster is known; known are {}; for others write a line such as `vault: {{pods: app=secrets}}`",
      fmt::join(kubernetes::known_charts(known_components().recognisers), ", "));
}

}  // namespace

Result<TeamPlatform> find_platform(const kubernetes::PlatformFile& platform, const fs::path& kubeconfig,
                                   Deadline deadline, const std::function<Result<void>()>& meanwhile) {
  const auto api = CHAMBER_TRY(kubernetes::KubeClient::from_kubeconfig(kubeconfig));
  const kubernetes::Ask ask = [&api](const std::string& path) {
    return api->list(path, Deadline::in(kubernetes::kApiCall));
  };
  TeamPlatform team{.file = platform.file.string(),
                    .components = {},
                    .remarks = {},
                    .kubernetes_nodes = platform.kubernetes_nodes,
                    .built_in = platform.built_in};
  while (true) {
    const kubernetes::Inventory inventory =
        CHAMBER_TRY(kubernetes::take_inventory(ask, known_components().recognisers));
    team.components = kubernetes::recognise(inventory, known_components().recognisers, platform.hints);
    const std::string lacking = missing(team.components, inventory);
    if (lacking.empty()) {
      team.remarks = kubernetes::remarks_on(inventory, known_components().recognisers, team.components);
      for (FoundComponent& component : team.components) {
        const auto compare_speed = find_definition(definitions(), component.component)->adoption->compare_speed;
        if (compare_speed != nullptr) compare_speed(component);
        CHAMBER_CHECK(complete(component, *api));
      }
      return team;
    }
    if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted while the platform was coming up");
    if (deadline.expired()) return fail(ErrorKind::kSystem, "{} does not come up: {}", team.file, lacking);
    CHAMBER_CHECK(meanwhile());
    static_cast<void>(sleep_until(now() + kRolloutEvery, {}));
  }
}

}  // namespace chamber
