// Tells known defects and documented behaviours from new failures.
#pragma once

#include "harness/explore/plan/component_data.h"
#include "harness/explore/trial.h"
#include "reports/run/report.h"

namespace chamber::explore {

// The `known_defects` of every scenario in the catalogue, and of the one that `like` names. One without a log text
// also needs its scenario's faults.
[[nodiscard]] Result<std::vector<Explanation>> declared_defects(const std::string& like);

// Report::logged_defect_texts must have the explanation's `log` if a server logged it.
[[nodiscard]] bool explains(const Explanation& known, const Trial& trial, const Report& report,
                            const CheckResult& check, const Violation& violation);

}  // namespace chamber::explore
