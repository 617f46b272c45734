#include "reports/outage/advice.h"

#include <algorithm>
#include <map>

#include "reports/format/figures.h"
#include "reports/run/report.h"

namespace chamber {

OutageAdvice outage_advice(const Report& report, const OutageSpan& outage) {
  if (outage.parts.empty()) return {};
  // The kind that parts_text() shows as the longest, and of that kind the longest part.
  std::map<OutagePhase, double> sums_s;
  for (const OutagePart& part : outage.parts) sums_s[part.phase] += part.length_s();
  const OutagePart& longest = *std::ranges::max_element(
      outage.parts, {}, [&](const OutagePart& part) { return std::pair(sums_s.at(part.phase), part.length_s()); });

  OutageAdvice advice{"", longest.next, longest.overrides};
  const std::string length = seconds_text(longest.length_s());
  if (longest.phase == OutagePhase::kUnattributed) {
    if (longest.warnings.empty() && report.timeline.faults.empty()) return {};
    advice.cause = fmt::format("chamber cannot attribute {} {}.", length, longest.evidence);
  } else {
    advice.cause =
        fmt::format("The longest part is {} ({}), which {}.", phase_label(longest.phase), length, longest.evidence);
  }
  if (!longest.setting.empty()) {
    advice.cause +=
        fmt::format(" It depends on {}{}.", longest.setting, longest.value.empty() ? "" : " (" + longest.value + ")");
  } else if (!longest.warnings.empty()) {
    advice.cause += fmt::format(" In that time {}.", longest.warnings.front());
  }
  return advice;
}

}  // namespace chamber
