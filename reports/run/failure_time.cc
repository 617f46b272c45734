#include "reports/run/failure_time.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>
#include <vector>

#include "reports/answer/symptoms.h"

namespace chamber {
namespace {

// The cause precedes the symptom, so more is shown before it.
constexpr double kShownBeforeS = 5;
constexpr double kShownAfterS = 3;
// A fault that is active then is followed to its end, so that the failover shows, but for no longer than this.
constexpr double kFaultFollowedS = 20;

// Some checks list every fault or period. These words mark the lines that made them fail.
constexpr std::array<std::string_view, 4> kOffending = {", too late", "NOT allowed", " stayed ", "broken at "};

struct Period {
  double from_s = 0;
  double until_s = 0;
};

void include_time(std::optional<Period>& period, double at_s) {
  period = period ? Period{std::min(period->from_s, at_s), std::max(period->until_s, at_s)} : Period{at_s, at_s};
}

// Spans the times that History::when() wrote: "12.345678s". Durations have fewer decimals.
std::optional<Period> period_in(std::string_view line) {
  constexpr std::string_view kDigits = "0123456789";
  constexpr std::size_t kDecimals = 6;
  std::optional<Period> period;
  for (std::size_t dot = line.find('.'); dot != std::string_view::npos; dot = line.find('.', dot + 1)) {
    const std::size_t end = line.find_first_not_of(kDigits, dot + 1);
    if (dot == 0 || end != dot + 1 + kDecimals || line[end] != 's') continue;
    const std::size_t begin = line.find_last_not_of(kDigits, dot - 1) + 1;
    double at_s = 0;
    if (std::from_chars(line.data() + begin, line.data() + end, at_s).ec == std::errc()) include_time(period, at_s);
  }
  return period;
}

std::optional<Period> period_of(const CheckResult& check) {
  std::optional<Period> drawn;
  for (const Bar& bar : check.drawing) {
    include_time(drawn, seconds(bar.start));
    include_time(drawn, seconds(bar.end.value_or(bar.start)));
  }
  if (drawn) return drawn;
  std::vector<Period> periods;
  for (const std::string& line : check.evidence) {
    const std::optional<Period> period = period_in(line);
    if (!period) continue;
    const auto is_in_line = [&](std::string_view words) { return line.find(words) != std::string::npos; };
    if (std::ranges::any_of(kOffending, is_in_line)) return period;
    periods.push_back(*period);
  }
  if (periods.empty()) return period_in(check.summary);
  if (!check.check.starts_with("outage ")) return periods.front();
  return std::ranges::max(periods, {}, [](const Period& period) { return period.until_s - period.from_s; });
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
