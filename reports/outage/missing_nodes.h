// The periods in which a component had too few nodes to serve.
#pragma once

#include <vector>

#include "reports/outage/explanations.h"

namespace chamber {

// First those that faults explain alone, then those in which nodes that stayed sealed were missing too.
[[nodiscard]] std::vector<OutageExplanation> explain_missing_nodes(const RunEvidence& run,
                                                                   const language::ResolvedComponent& component);

}  // namespace chamber
