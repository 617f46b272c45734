#include "reports/outage/advice.h"

#include <algorithm>
#include <cstdlib>
#include <map>

#include "harness/document/quantity.h"
#include "reports/format/figures.h"
#include "reports/run/report.h"

namespace chamber {
namespace {

double timer_number(const std::string& text) {
  const auto time = document::parse_duration(text);
  return time ? seconds(*time) : std::strtod(text.c_str(), nullptr);
}

double timer_share_left(const OutagePart& part) {
  const double now = timer_number(part.value);
  if (part.overrides.empty() || now <= 0) return 0;
  const std::string& change = part.overrides.front();
  return timer_number(change.substr(change.find('=') + 1)) / now;
}

}  // namespace

double length_after_s(const OutageAdvice& advice, const OutageSpan& outage) {
  double length_s = outage.length_s();
  for (const OutagePart& part : outage.parts) {
    if (part.setting.empty() || part.setting != advice.setting) continue;
    // Their settings are no timers, and change all that follows.
    if (part.phase == OutagePhase::kDependency || part.phase == OutagePhase::kFault)
      return part.start_s - outage.start_s;
    length_s -= (1 - advice.share_left) * part.length_s();
  }
  return length_s;
}

OutageAdvice outage_advice(const Report& report, const OutageSpan& outage) {
  if (outage.parts.empty()) return {};
  // The kind that parts_text() shows as the longest, and of that kind the longest part.
  std::map<OutagePhase, double> sums_s;
  for (const OutagePart& part : outage.parts) sums_s[part.phase] += part.length_s();
  const OutagePart& longest = *std::ranges::max_element(
      outage.parts, {}, [&](const OutagePart& part) { return std::pair(sums_s.at(part.phase), part.length_s()); });

  OutageAdvice advice{
      "", longest.next, longest.overrides, longest.setting, timer_share_left(longest), longest.lacked_api};
  const std::string length = seconds_text(longest.length_s());
  if (longest.phase == OutagePhase::kUnattributed) {
    if (longest.warnings.empty() && report.timeline.faults.empty()) return {};
    const std::string all = seconds_text(sums_s.at(longest.phase));
    advice.cause = fmt::format("chamber cannot attribute {}{} {}.", all == length ? "" : all + ", including ", length,
                               longest.evidence);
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
