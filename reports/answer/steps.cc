#include "reports/answer/steps.h"

#include <fmt/format.h>

#include "harness/check/steps/step_notes.h"
#include "harness/check/windows.h"

namespace chamber {

std::string step_sentences(const Timeline& timeline, const std::vector<StepSpan>& steps) {
  // An outage counts from the last request that was served, which may be a little before its cause.
  constexpr double kEarlyS = 0.25;
  const OutageSpan* longest = nullptr;
  std::string subject;
  for (const WorkloadTimeline& workload : timeline.workloads) {
    for (const OutageSpan& outage : workload.outages) {
      if (longest != nullptr && longest->length_s() >= outage.length_s()) continue;
      longest = &outage;
      subject = fmt::format("The outage of {} at {:.1f} s", workload.name, outage.start_s);
    }
  }
  if (longest == nullptr) return "";
  const double at_s = longest->start_s;
  double other_s = -1;  // the start of the latest other fault before it
  const FaultSpan* in_effect = nullptr;
  for (const FaultSpan& fault : timeline.faults) {
    if (fault.start_s > at_s + kEarlyS) continue;
    if (fault.kind != kStepKind) other_s = fault.start_s;
    if (fault.kind == kStepKind && fault.end_s.value_or(at_s) >= at_s) in_effect = &fault;
  }
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    const bool is_near =
        step->start_s <= at_s + kEarlyS && at_s <= step->start_s + step->took_s + seconds(kRecoveryMargin);
    if (!step->is_setup && is_near && step->start_s >= other_s)
      return fmt::format("{} began with {}.", subject, step->title);
  }
  if (in_effect == nullptr) return "";
  return fmt::format("{} began while the step \"{}\" was in effect.", subject,
                     in_effect->name.substr(in_effect->name.find(' ') + 1));
}

}  // namespace chamber
