#include "harness/check/noise/prompt_answers.h"

#include <algorithm>
#include <map>
#include <utility>

namespace chamber {

std::vector<Window> prompt_answer_periods(const History& history, std::string_view workload) {
  constexpr Duration kPrompt = std::chrono::milliseconds(100);
  constexpr Duration kLongestPause = std::chrono::seconds(1);
  constexpr Duration kShortestPeriod = std::chrono::seconds(2);
  std::vector<Window> periods;
  std::map<std::uint32_t, bool> has_session;
  Instant slow_until = Instant::min();
  for (const Operation* const one : operations_of(history, workload)) {
    const bool is_served = served(history, *one);
    if (one->final || !std::exchange(has_session[one->process], is_served)) continue;
    if (!is_served || one->end - one->start > kPrompt) {
      slow_until = std::max(slow_until, one->end);
    } else if (!periods.empty() && slow_until < periods.back().from &&
               one->start <= periods.back().to + kLongestPause) {
      periods.back().to = one->end;
    } else if (one->start > slow_until) {
      periods.push_back({one->start, one->end, ""});
    }
  }
  std::erase_if(periods, [&](const Window& period) { return period.to - period.from < kShortestPeriod; });
  return periods;
}

}  // namespace chamber
