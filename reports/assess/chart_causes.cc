#include "reports/assess/chart_causes.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <ranges>

#include "harness/base/warning_topics.h"
#include "matrix/matrix.h"
#include "reports/answer/observations.h"
#include "reports/run/report.h"

namespace chamber {
namespace {

using PlatformWarning = RunRecord::Platform::Fact;

bool is_same_weakness(const Weakness& one, const Weakness& other) {
  return one.evidence == other.evidence && one.field == other.field;
}

bool saw_failover(const Timeline& timeline) {
  return std::ranges::any_of(timeline.roles, [&](const RoleSpan& later) {
    return is_leading_role(later.role) && !later.holder.empty() &&
           std::ranges::any_of(timeline.roles, [&](const RoleSpan& earlier) {
             return earlier.role == later.role && earlier.start_s < later.start_s && !earlier.holder.empty() &&
                    earlier.holder != later.holder;
           });
  });
}

bool evidence_fits(const Weakness& weakness, const AssessFinding& finding, const FailureOutcome& outcome,
                   const Report& report) {
  const auto has_part = [&](OutagePhase phase, double least_s, const std::string& setting = "") {
    return finding.is_outage && std::ranges::any_of(outcome.parts, [&](const OutagePart& part) {
             return part.phase == phase && part.length_s() >= least_s && (setting.empty() || part.setting == setting);
           });
  };
  constexpr double kMostOfTimer = 0.8;
  switch (weakness.evidence) {
    case Weakness::Evidence::kLossInFailover:
      return finding.is_loss && saw_failover(report.timeline);
    case Weakness::Evidence::kStaleEndpoint:
      return has_part(OutagePhase::kRouting, 0, weakness.field);
    case Weakness::Evidence::kLongShutdown:
      return has_part(OutagePhase::kShutdown, kMostOfTimer * weakness.timer_s);
    case Weakness::Evidence::kSealed:
      return (finding.is_outage && report.help.has_stayed_sealed) || has_part(OutagePhase::kSealed, 0);
  }
  return false;
}

}  // namespace

void add_chart_causes(const Report& report, FailureOutcome& outcome) {
  if (!report.record.platform) return;
  const auto is_warning = [](const PlatformWarning& one) { return one.topic != kOnChangeForTest; };
  outcome.remarks = report.record.platform->remarks | std::views::filter(is_warning) | std::ranges::to<std::vector>();
  const auto is_failure = [&](const std::string& pattern) { return matrix::fits_pattern(pattern, outcome.failure); };
  const WorkloadTimeline* const workload = leading_workload(report);
  const OutageSpan* const outage = workload == nullptr ? nullptr : longest_outage(*workload);
  for (AssessFinding& finding : outcome.findings) {
    for (const PlatformWarning& warning : outcome.remarks) {
      if (!warning.weakness || finding.weakness) continue;
      const Weakness& weakness = *warning.weakness;
      if (std::ranges::none_of(weakness.failures, is_failure) || !evidence_fits(weakness, finding, outcome, report))
        continue;
      finding.weakness = weakness;
      finding.setting = weakness.edit.key.empty() ? weakness.field : weakness.edit.key;
      if (finding.setting.empty()) finding.setting = weakness.cause;  // so that it is reported once
      finding.value.clear();
      finding.cause = {weakness.edit.advice};
      if (!finding.is_outage || outage == nullptr || weakness.evidence == Weakness::Evidence::kSealed) {
        finding.cause.because = fmt::format("That is because {}. {}", weakness.cause, weakness.edit.advice);
      } else {
        finding.text = fmt::format("{} {}, because {}.", outcome.about,
                                   what_clients_saw(*outage, outcome.is_lower_bound), weakness.cause);
      }
    }
  }
}

std::vector<std::string> unconfirmed_warnings(const std::vector<FailureOutcome>& outcomes) {
  const std::vector<AssessFinding> findings = ranked_findings(outcomes);
  const auto is_confirmed = [&](const PlatformWarning& warning) {
    return warning.weakness && std::ranges::any_of(findings, [&](const AssessFinding& finding) {
             return finding.weakness && is_same_weakness(*finding.weakness, *warning.weakness);
           });
  };
  std::vector<std::string> texts;
  std::map<std::string, std::vector<std::string>> objects;
  for (const FailureOutcome& outcome : outcomes) {
    for (const PlatformWarning& warning : outcome.remarks) {
      if (is_confirmed(warning)) continue;
      std::vector<std::string>& seen = objects[warning.text];
      if (seen.empty()) texts.push_back(warning.text);
      // One pod stands for all of its workload, and each run may have seen another.
      if (seen.empty() || (!warning.seen_in.starts_with("Pod ") && !std::ranges::contains(seen, warning.seen_in)))
        seen.push_back(warning.seen_in);
    }
  }
  for (std::string& text : texts) text = fmt::format("{} ({})", text, fmt::join(objects.at(text), ", "));
  return texts;
}

bool has_weakness(const FailureOutcome& outcome, const Weakness& weakness) {
  return std::ranges::any_of(outcome.remarks, [&](const PlatformWarning& warning) {
    return warning.weakness && is_same_weakness(*warning.weakness, weakness);
  });
}

}  // namespace chamber
