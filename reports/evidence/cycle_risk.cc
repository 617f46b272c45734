#include "reports/evidence/cycle_risk.h"

#include <algorithm>

#include "reports/evidence/outage_spans.h"
#include "reports/format/figures.h"

namespace chamber {
namespace {

// The outage if the fault had come at the worst moment of the cycle.
double worst_outage_s(const OutageSpan& outage, const PlanValues::Cycle& cycle) {
  constexpr double kTimerSlack = 0.9;
  double detection_s = 0;
  for (const OutagePart& part : outage.parts) {
    if (part.phase == OutagePhase::kDetection) detection_s += part.length_s();
  }
  if (detection_s <= 0) detection_s = outage.length_s();
  // A failure that was noticed sooner, such as a switchover, did not wait for the timeout.
  if (detection_s < kTimerSlack * (cycle.longest_s - cycle.period_s)) return outage.length_s();
  return outage.length_s() + std::clamp(cycle.longest_s - detection_s, 0.0, cycle.period_s);
}

}  // namespace

std::string cycle_risk_sentence(const Report& report) {
  if (report.plan.cycles.empty()) return "";
  const PlanValues::Cycle& cycle = *std::ranges::max_element(report.plan.cycles, {}, &PlanValues::Cycle::longest_s);
  for (const WorkloadTimeline& workload : report.timeline.workloads) {
    const OutageSpan* const outage = longest_outage(workload);
    if (outage == nullptr) continue;
    const double worst_s = worst_outage_s(*outage, cycle);
    for (const CheckResult& check : report.verdict.results) {
      if (!check.is("outage") || check.subject() != workload.name || !check.budget || !check.not_enforced.empty())
        continue;
      if (outage->length_s() > check.budget->limit || worst_s <= check.budget->limit) continue;
      return fmt::format(
          "The same fault at another moment could miss the limit of {}: {}, so {} can be down for about {}. `chamber "
          "measure` gives the range.",
          seconds_text(check.budget->limit), cycle.about, workload.name, seconds_text(worst_s));
    }
  }
  return "";
}

}  // namespace chamber
