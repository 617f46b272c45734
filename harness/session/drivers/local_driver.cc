// The substrate `local`: server processes in namespaces.
#include "fixtures/substrates/local/local_substrate.h"
#include "harness/disk/disk.h"
#include "harness/process/memory_group.h"
#include "harness/process/skewed_clocks.h"
#include "harness/session/drivers/driver.h"

namespace chamber {
namespace {

Result<void> probe_local(Capability capability) {
  if (capability == Capability::kClockSkew) return clocks_can_be_skewed();
  if (capability == Capability::kMemoryLimits) return memory_groups_possible();
  if (capability == Capability::kPowerLoss || capability == Capability::kDiskFaults) return disks_possible();
  return {};
}

Result<std::unique_ptr<Substrate>> open_local(const Message& message, HostResources& resources,
                                              PlatformOptions& options) {
  for (const auto& [name, path] : message.body.at("servers").items())
    options.surroundings.given[name] = path.get<std::string>();
  return make_local_substrate({.folder = resources.folder, .listeners = std::move(resources.listeners)});
}

}  // namespace

SubstrateDriver local_driver() {
  return {.probe = probe_local,
          .preflight = require_servers,
          .start = [](const StartCell& request, const Stack&, const std::optional<kubernetes::PlatformFile>&,
                      const CellEvent&) { return start_local_cell(request); },
          .open = open_local};
}

}  // namespace chamber
