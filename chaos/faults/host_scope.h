// Which Kubernetes nodes a fault hits: those of its targets, or with `scope: zone` all that share a zone with them.
#pragma once

#include <string>
#include <vector>

#include "fixtures/platform/spec_parts.h"
#include "harness/cell/action.h"
#include "harness/cell/substrate.h"

namespace chamber {

// It ends the description of a fault with `scope: zone`.
inline constexpr const char* kZoneSuffix = " (zone)";

[[nodiscard]] spec::ParameterSpec host_scope();
[[nodiscard]] bool has_zone_scope(const ActionRequest& request);

struct ScopedHosts {
  std::vector<std::string> names;  // each once
  std::string proof_prefix;        // "all of zone-a: "; empty without zones
};

// The substrate must have pods and hosts. kUnavailable for a pod that is on no Kubernetes node.
Result<ScopedHosts> hosts_in_scope(Substrate& substrate, const ActionRequest& request,
                                   const std::vector<std::string>& nodes);
// The same for the request's targets. kInput if one of them is on the control plane.
Result<ScopedHosts> workers_in_scope(Substrate& substrate, const ActionRequest& request);

// "vault-0, vault-2", for a proof.
[[nodiscard]] std::string pods_text(const std::vector<std::string>& nodes);

}  // namespace chamber
