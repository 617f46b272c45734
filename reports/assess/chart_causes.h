// The causes of findings on a team's platform. They come from its warnings, if the run's evidence fits.
#pragma once

#include <string>
#include <vector>

#include "reports/assess/findings.h"

namespace chamber {

struct Report;

// Keeps the warnings of the run's platform in the outcome, and names each that a finding confirms as its cause.
void add_chart_causes(const Report& report, FailureOutcome& outcome);

// The platforms' warnings that no finding confirms, each once.
[[nodiscard]] std::vector<std::string> unconfirmed_warnings(const std::vector<FailureOutcome>& outcomes);

// Whether the platform still had it when the run began. The run read its warnings from the cluster.
[[nodiscard]] bool has_weakness(const FailureOutcome& outcome, const Weakness& weakness);

}  // namespace chamber
