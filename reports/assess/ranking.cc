// The order of an assessment's findings.
#include <algorithm>
#include <set>
#include <tuple>

#include "reports/assess/chart_causes.h"
#include "reports/assess/findings.h"

namespace chamber {

std::vector<AssessFinding> ranked_findings(const std::vector<FailureOutcome>& outcomes) {
  std::vector<AssessFinding> all;
  for (const FailureOutcome& outcome : outcomes) all.append_range(outcome.findings);
  std::ranges::stable_sort(all, {},
                           [](const AssessFinding& one) { return std::tuple(one.kind, one.is_accepted, -one.size); });
  std::set<std::pair<AssessFinding::Kind, std::string>> seen;
  std::erase_if(all, [&](const AssessFinding& one) {
    const std::string cause =
        one.kind == AssessFinding::Kind::kNoAlert ? one.failure.substr(0, one.failure.find('-')) : one.setting;
    return !cause.empty() && !seen.emplace(one.kind, cause).second;
  });
  return all;
}

std::vector<std::string> distinct_warnings(const std::vector<FailureOutcome>& outcomes) {
  std::vector<std::string> all = unconfirmed_warnings(outcomes);
  for (const FailureOutcome& outcome : outcomes) {
    for (const std::string& warning : outcome.warnings) {
      if (!std::ranges::contains(all, warning)) all.push_back(warning);
    }
  }
  return all;
}

}  // namespace chamber
