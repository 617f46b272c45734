// The periods in which a component could not serve for lack of the Kubernetes API.
#pragma once

#include "reports/outage/explanations.h"

namespace chamber {

// Those in which it shows one of its symptoms (api_symptoms.h).
[[nodiscard]] std::vector<OutageExplanation> explain_api_waits(const RunEvidence& run, const std::string& component);

// The faults that took the API from it. They explain only an outage that spans them and has no other explanation.
[[nodiscard]] std::vector<OutageExplanation> explain_api_faults(const RunEvidence& run, const std::string& component);

}  // namespace chamber
