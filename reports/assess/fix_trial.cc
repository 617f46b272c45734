#include "reports/assess/fix_trial.h"

#include <algorithm>

namespace chamber {
namespace {

bool is_severe(const AssessFinding& finding) {
  return finding.kind <= AssessFinding::Kind::kStayedDown && !finding.is_accepted;
}

}  // namespace

bool is_for(const matrix::CandidateFix& fix, const AssessFinding& finding) {
  return fix.finding == finding.kind_name() && std::ranges::contains(fix.failures, finding.failure);
}

std::vector<double> FixTrial::figures(const std::vector<FailureOutcome>& runs) const {
  std::vector<double> all;
  for (const FailureOutcome& run : runs) {
    const bool is_known = finding.kind == AssessFinding::Kind::kData ? run.lost.has_value() : run.down_s.has_value();
    if (!run.no_verdict.empty() || !is_known) return {};
    all.push_back(
        finding.kind == AssessFinding::Kind::kData ? static_cast<double>(*run.lost)
        : finding.kind == AssessFinding::Kind::kOutage
            ? *run.down_s
            : static_cast<double>(std::ranges::count(run.findings, AssessFinding::Kind::kStall, &AssessFinding::kind)));
  }
  return all;
}

bool FixTrial::is_recommended() const {
  const std::vector<double> old = figures(before);
  const std::vector<double> with_fix = figures(after);
  const auto is_doubtful = [&](const FailureOutcome& run) {
    const auto is_new = [&](const AssessFinding& one) {
      return is_severe(one) && std::ranges::none_of(before, [&](const FailureOutcome& earlier) {
               return std::ranges::contains(earlier.findings, one.kind, &AssessFinding::kind);
             });
    };
    return std::ranges::any_of(run.findings, is_new) ||
           (finding.kind == AssessFinding::Kind::kOutage && run.is_lower_bound);
  };
  const auto is_harmful = [](const FailureOutcome& stall) { return std::ranges::any_of(stall.findings, is_severe); };
  return !old.empty() && !with_fix.empty() && std::ranges::max(with_fix) < std::ranges::min(old) &&
         std::ranges::none_of(after, is_doubtful) && std::ranges::none_of(stalls, is_harmful);
}

}  // namespace chamber
