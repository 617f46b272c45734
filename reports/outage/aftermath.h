// The end of an outage, after a new leader was ready: routing, and the client's recovery.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reports/outage/explanations.h"

namespace chamber {

struct LoadOutage {
  const language::LoadEntry& load;
  std::vector<std::string> components;  // RunEvidence::components_of()
  double start_s = 0;
  double end_s = 0;
  std::optional<double> complete_s = {};  // as in OutageSpan
};

// Empty unless the term's takeover falls into the outage. `next_s` is the time of the takeover after it.
[[nodiscard]] std::vector<OutageExplanation> explain_aftermath(const RunEvidence& run, const History& history,
                                                               const LoadOutage& outage, const FailoverSteps& steps,
                                                               const RoleTerm& term, double next_s);

// The time after the takeover in which only some new connections failed, if the platform's Service keeps a dead holder.
[[nodiscard]] std::optional<OutageExplanation> explain_stale_endpoint(const RunEvidence& run, const LoadOutage& outage,
                                                                      const std::string& component,
                                                                      const RoleTerm& term);

}  // namespace chamber
