// The settings of the built-in servers that differ from upstream's defaults and can change a result.
#pragma once

#include <vector>

#include "harness/cell/node.h"
#include "harness/result/run_record.h"
#include "reports/run/plan_values.h"

namespace chamber {

// The values are read from the configuration that the nodes were given. User-deployed nodes are left out.
[[nodiscard]] std::vector<RunRecord::ChangedDefault> changed_defaults_of(const std::vector<NodeSpec>& nodes,
                                                                         bool is_fast = true, bool has_pods = false);

// Those of the built-in CloudNativePG, whose pods have no files of chamber's. Empty for any other run.
[[nodiscard]] std::vector<RunRecord::ChangedDefault> changed_defaults_of_operator(const RunRecord& record,
                                                                                  const PlanValues& plan);

}  // namespace chamber
