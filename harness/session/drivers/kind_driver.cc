// The substrate `kind`: pods in a Kubernetes cluster of the cell's own.
#include <fcntl.h>
#include <unistd.h>

#include "fixtures/kubernetes/change/deployer.h"
#include "fixtures/substrates/kind/cluster/cluster.h"
#include "fixtures/substrates/kind/cluster/image_supply.h"
#include "fixtures/substrates/kind/kind_substrate.h"
#include "fixtures/substrates/kind/node/kubernetes_nodes.h"
#include "fixtures/substrates/kind/node/volumes.h"
#include "fixtures/substrates/kind/packets/packet_holder.h"
#include "harness/process/skewed_clocks.h"
#include "harness/session/drivers/driver.h"

namespace chamber {
namespace {

// Only the harness's container has to open it, and that is privileged.
Result<void> require_device(const char* device, const char* module) {
  if (access(device, F_OK) == 0) return {};
  return fail(ErrorKind::kHarness, "this machine has no {}; run `sudo modprobe {}`", device, module);
}

Result<void> probe_kind(Capability capability) {
  if (capability == Capability::kClockSkew) return clocks_can_be_skewed();
  if (capability == Capability::kDnsFaults) return require_device("/dev/net/tun", "tun");
  if (capability == Capability::kPowerLoss || capability == Capability::kDiskFaults)
    return require_device("/dev/fuse", "fuse");
  if (capability != Capability::kPacketDelay) return {};
  Result<void> held = kind::packets_can_be_held();
  // An ordinary user cannot probe this. The cell's host asks again, as root.
  if (!held && held.error().cause<kind::NotProbed>() != nullptr) return {};
  return held;
}

Result<void> preflight_kind(const Stack& stack, const GivenServers& given) {
  servers::Surroundings surroundings = servers::Surroundings::of_process();
  surroundings.given = given;
  CHAMBER_TRY(kind::Docker::find());
  CHAMBER_CHECK(kind::check_supply(stack, surroundings).context("--on kind"));
  return kind::check_machine(stack, kind::read_machine(surroundings.cache));
}

Result<std::shared_ptr<kubernetes::Deployer>> make_deployer(const Fd& revisions, const PlatformOptions& options) {
  const auto root = CHAMBER_TRY(kind::HostRoots().root(kind::control_plane_of(kind::cluster_name(options.cell_id))));
  auto api = CHAMBER_TRY(kubernetes::objects_from_kubeconfig(root / "etc/kubernetes/admin.conf"));
  std::vector<FoundPod> pods;
  for (const FoundComponent& found : options.found) pods.append_range(found.pods);
  auto steps = CHAMBER_TRY(kubernetes::read_steps(revisions));
  auto targets = kubernetes::policy_targets(CHAMBER_TRY(kubernetes::take_inventory(*api, {})), options.found);
  return std::make_shared<kubernetes::Deployer>(std::move(api), std::move(steps), std::move(pods), std::move(targets));
}

Result<std::unique_ptr<Substrate>> open_kind(const Message& message, HostResources& resources,
                                             PlatformOptions& options) {
  if (message.descriptors.empty()) return fail(ErrorKind::kHarness, "open needs the run's lock");
  resources.folder =
      RunFolder::adopt(resources.folder.path(), Fd(fcntl(message.descriptors[0].get(), F_DUPFD_CLOEXEC, 0)));
  const auto images = CHAMBER_TRY(kind::ImageCatalogue::from_json(message.body.at("images")));
  kind::KindOptions kind{.folder = resources.folder,
                         .cell_id = options.cell_id,
                         .kubernetes_nodes = options.stack.kubernetes_nodes,
                         .has_zones = options.stack.kubernetes_zones > 0,
                         .images = images,
                         .host_ports = {},
                         .volumes = resources.volumes};
  for (const auto& [inner, outer] : message.body.at("ports").items()) {
    kind.host_ports[static_cast<std::uint16_t>(std::stoul(inner))] = outer.get<std::uint16_t>();
  }
  options.server = [images](std::string_view name) { return images.server(name); };
  if (message.descriptors.size() > 1) options.deployer = CHAMBER_TRY(make_deployer(message.descriptors[1], options));
  return kind::make_kind_substrate(std::move(kind));
}

Result<void> bind_kind_claims(const Message& message, HostResources& resources) {
  const nlohmann::json& request = message.body;
  if (resources.volumes) {
    resources.volumes->use_disks(request.at("disks"));
    return {};
  }
  resources.volumes = CHAMBER_TRY(
      kind::serve_claims(request.at("cell"), resources.folder.path(), request.at("nodes"), request.at("disks")));
  return {};
}

}  // namespace

SubstrateDriver kind_driver() {
  return {.probe = probe_kind,
          .preflight = preflight_kind,
          .start = start_kind_cell,
          .open = open_kind,
          .bind_claims = bind_kind_claims};
}

}  // namespace chamber
