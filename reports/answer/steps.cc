#include "reports/answer/steps.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "harness/result/downtime.h"
#include "reports/answer/observations.h"
#include "reports/answer/symptoms.h"

namespace chamber {

FailedStep failed_step_of(const Report& report) {
  constexpr std::size_t kLongestOutput = 480;
  const StepSpan* const step = first_failed_step(report.commands.steps);
  for (const NamedFault& fault : report.faults) {
    if (fault.is_step && !fault.has_run && (step == nullptr || fault.start_s < step->start_s))
      return {as_sentence(fmt::format("The step \"{}\" could not start: {}", fault.name, fault.why_not)), ""};
  }
  if (step == nullptr) return {};
  std::string output;
  for (const char c : step->output) {
    if (c != '\n' || !output.ends_with(" | ")) output += c == '\n' ? " | " : std::string(1, c);
  }
  return {as_sentence(fmt::format("T{} {} at {:.1f} s{}: {}", step->title.substr(1),
                                  step->exit_code ? "failed" : "hung", step->start_s + step->took_s,
                                  step->tries > 1 ? fmt::format(" after {} tries", step->tries) : "", step->ending)),
          quotable(output, kLongestOutput)};
}

std::string step_sentences(const Report& report) {
  constexpr std::size_t kMostListed = 8;
  const WorkloadTimeline* const workload = leading_workload(report);
  const OutageSpan* const outage = workload == nullptr ? nullptr : longest_outage(*workload);
  // Then the parts of the outage name them.
  if (outage == nullptr || std::ranges::contains(outage->parts, OutagePhase::kStep, &OutagePart::phase)) return "";
  const std::vector<NamedFault> faults = faults_between(report.faults, outage->start_s, outage->end_s);
  if (std::ranges::none_of(faults, &NamedFault::is_step)) return "";
  std::vector<std::string> each;
  for (const NamedFault& fault : std::span(faults).first(std::min(faults.size(), kMostListed))) {
    each.push_back(fmt::format("\"{}\" ({:.1f} s to {:.1f} s)", fault.name, fault.start_s,
                               std::min(fault.end_s, std::max(report.timeline.until_s, outage->end_s))));
  }
  if (faults.size() > kMostListed) each.push_back(fmt::format("and {} more", faults.size() - kMostListed));
  return fmt::format("The {}outage of {} overlaps {}.", workload->outages.size() > 1 ? "longest " : "", workload->name,
                     fmt::join(each, ", "));
}

}  // namespace chamber
