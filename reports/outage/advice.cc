#include "reports/outage/advice.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "harness/result/timeline.h"

namespace chamber {

OutageAdvice outage_advice(const OutageSpan& outage) {
  if (outage.parts.empty()) return {};
  // The kind that parts_text() shows as the longest, and of that kind the longest part.
  std::map<OutagePhase, double> sums_s;
  for (const OutagePart& part : outage.parts) sums_s[part.phase] += part.length_s();
  const OutagePart& longest = *std::ranges::max_element(
      outage.parts, {}, [&](const OutagePart& part) { return std::pair(sums_s.at(part.phase), part.length_s()); });

  if (longest.phase == OutagePhase::kUnattributed || longest.phase == OutagePhase::kStep) return {};
  if (!longest.cause.empty()) return {longest.cause, longest.next, {}, false, longest.cause};
  OutageAdvice advice{fmt::format("The longest part is {}, which {}.", phase_label(longest.phase), longest.evidence),
                      longest.next, longest.overrides, longest.lacked_api};
  if (longest.setting.empty()) return advice;
  const std::string setting = longest.setting + (longest.value.empty() ? "" : " (" + longest.value + ")");
  advice.cause += fmt::format(" It depends on {}.", setting);
  advice.setting = fmt::format("The longest part, {}, depends on {}.", phase_label(longest.phase), setting);
  return advice;
}

}  // namespace chamber
