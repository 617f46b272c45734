// Faults on the links between nodes: partition, delay, loss, thin.
#pragma once

#include "chaos/faults/node_fault.h"

namespace chamber {

// The faults between Kubernetes nodes share these.
[[nodiscard]] spec::ParameterSpec link_direction();
[[nodiscard]] spec::ParameterSpec lost_share();
// A request without a delay, a share or a bandwidth is a partition.
[[nodiscard]] Result<LinkRule> link_rule(const ActionRequest& request);
// So many small exchanges that losing no packet of them, with such a share lost, is a surprise beyond belief:
// (1 - share)^packets < 10^-9.
[[nodiscard]] int tries_to_lose_one(double share);

}  // namespace chamber
