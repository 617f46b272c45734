// The end of an outage, after a new leader was ready: routing, and the client's recovery.
#pragma once

#include <string>
#include <vector>

#include "reports/outage/explanations.h"

namespace chamber {

struct LoadOutage {
  const language::LoadEntry& load;
  std::vector<std::string> components;  // RunEvidence::components_of()
  double start_s = 0;
  double end_s = 0;
};

// Empty unless the term's takeover falls into the outage. `next_s` is the time of the takeover after it.
[[nodiscard]] std::vector<OutageExplanation> explain_aftermath(const RunEvidence& run, const History& history,
                                                               const LoadOutage& outage, const FailoverSteps& steps,
                                                               const RoleTerm& term, double next_s);

}  // namespace chamber
