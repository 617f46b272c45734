// The settings of the built-in servers that differ from upstream's defaults and can change a result.
#pragma once

#include <vector>

#include "harness/cell/node.h"
#include "reports/run/run_record.h"

namespace chamber {

// The values are read from the configuration that the nodes were given. User-deployed nodes are left out.
[[nodiscard]] std::vector<RunRecord::ChangedDefault> changed_defaults_of(const std::vector<NodeSpec>& nodes);

}  // namespace chamber
