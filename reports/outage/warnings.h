// Chooses the warnings to show with a part of an outage.
#pragma once

#include <string>
#include <vector>

#include "reports/outage/parts.h"
#include "reports/outage/run_evidence.h"

namespace chamber {

// For OutagePart::warnings. They are from `node`, or if that is empty from any node of the components.
[[nodiscard]] std::vector<std::string> warnings_during(const RunEvidence& run, const OutagePart& part,
                                                       const std::vector<std::string>& components,
                                                       const std::string& node);

}  // namespace chamber
