// The two pictures at the top of an assessment's page, and the same as text.
#pragma once

#include "reports/assess/assess_report.h"

namespace chamber {

// One path for each service.
[[nodiscard]] std::vector<ClientPath> client_paths(const std::vector<FailureOutcome>& outcomes);
void add_system_picture(Document& document, const std::vector<FailureOutcome>& outcomes);

// A row for each failure, the longest outage first. With bars, a fix that changed a failure adds a row below it.
void add_failure_table(Document& document, const Assessment& all, bool with_bars);

}  // namespace chamber
