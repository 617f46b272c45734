// Chooses the log lines to show with a part of an outage.
//
// A line must come from a node that the fault or the failure concerns, have been rare before the first fault, and not
// be provoked by the run's own requests. The one that repeats through most of the part comes first. A line that is no
// warning counts only if it repeats throughout.
#pragma once

#include <string>
#include <vector>

#include "reports/outage/parts.h"
#include "reports/outage/run_evidence.h"

namespace chamber {

// For OutagePart::warnings. They are from `node`, or if that is empty from the concerned nodes of the components.
[[nodiscard]] std::vector<std::string> warnings_during(const RunEvidence& run, const OutagePart& part,
                                                       double outage_start_s,
                                                       const std::vector<std::string>& components,
                                                       const std::string& node);

}  // namespace chamber
