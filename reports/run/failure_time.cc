#include "reports/run/failure_time.h"

#include <algorithm>

#include "reports/answer/symptoms.h"
#include "reports/evidence/violation.h"

namespace chamber {
namespace {

// The cause precedes the symptom, so more is shown before it.
constexpr double kShownBeforeS = 5;
constexpr double kShownAfterS = 3;
// A fault that is active then is followed to its end, so that the failover shows, but for no longer than this.
constexpr double kFaultFollowedS = 20;

struct Period {
  double from_s = 0;
  double until_s = 0;
};

void include_time(std::optional<Period>& period, double at_s) {
  period = period ? Period{std::min(period->from_s, at_s), std::max(period->until_s, at_s)} : Period{at_s, at_s};
}

std::optional<Period> period_of(const CheckResult& check) {
  std::optional<Period> period;
  for (const Bar& bar : violation_bars(check)) {
    include_time(period, seconds(bar.start));
    include_time(period, seconds(bar.end.value_or(bar.start)));
  }
  for (const Violation& found : check.violations) {
    if (!period && found.from && found.until) period = Period{seconds(*found.from), seconds(*found.until)};
  }
  return period;
}

double end_with_faults(const Period& period, const Timeline& timeline) {
  double until_s = period.until_s;
  for (const FaultSpan& fault : timeline.faults) {
    if (fault.start_s <= period.until_s) until_s = std::max(until_s, fault.end_s.value_or(timeline.until_s));
  }
  return std::min(until_s, period.until_s + kFaultFollowedS);
}

}  // namespace

std::optional<FailureTime> failure_time(const Verdict& verdict, const Timeline& timeline) {
  std::optional<FailureTime> without_time;
  for (const Symptom& symptom : symptoms_of(verdict)) {
    const CheckResult& check = *symptom.check;
    if (const std::optional<Period> period = period_of(check)) {
      // Final reads come after the end of the timeline, so the period may reach beyond it.
      const double from_s = std::max(std::min(timeline.from_s, period->from_s), period->from_s - kShownBeforeS);
      const double until_s =
          std::min(std::max(timeline.until_s, period->until_s), end_with_faults(*period, timeline) + kShownAfterS);
      if (from_s < until_s) return FailureTime{&check, true, from_s, until_s};
    }
    if (!without_time) without_time = FailureTime{&check, false, timeline.from_s, timeline.until_s};
  }
  return without_time;
}

}  // namespace chamber
