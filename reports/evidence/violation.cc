#include "reports/evidence/violation.h"

#include <algorithm>
#include <charconv>

#include "harness/base/utf8.h"

namespace chamber {
namespace {

// "12.345678s", as History::when() writes it.
std::optional<Duration> quoted_time(std::string_view text) {
  constexpr double kLatestS = 1e9;
  double at_s = -1;
  std::from_chars(text.data(), text.data() + text.size(), at_s);
  if (at_s >= 0 && at_s < kLatestS) return std::chrono::round<Duration>(std::chrono::duration<double>(at_s));
  return std::nullopt;
}

// Takes the next operation that History::describe() wrote from the line, with the words before it.
std::optional<Bar> take_quoted_operation(std::string_view& line) {
  constexpr std::string_view kProcess = "process ";
  constexpr std::string_view kUntil = "s … ";
  const std::size_t process = line.find(kProcess);
  const std::size_t until = line.find(kUntil, process);
  if (until == std::string_view::npos) return std::nullopt;
  const std::size_t call = line.find(' ', process + kProcess.size());
  const std::size_t times = line.rfind(" [", until);
  if (times == std::string_view::npos || times <= call) return std::nullopt;
  const std::size_t outcome = line.rfind(' ', times - 1);
  const std::optional<Duration> start = quoted_time(line.substr(times + 2));
  Bar bar;
  const auto number = std::from_chars(line.data() + process + kProcess.size(), line.data() + call, bar.process);
  if (!start || number.ec != std::errc() || outcome == call) return std::nullopt;
  const std::size_t words = line.find_first_not_of(" ],;");
  bar.label = utf8::shortened(line.substr(words, process - words), 50) +
              utf8::shortened(line.substr(call + 1, outcome - call - 1), 50);
  bar.outcome = line.substr(outcome + 1, times - outcome - 1);
  bar.start = *start;
  bar.end = quoted_time(line.substr(until + kUntil.size()));
  line.remove_prefix(std::min(line.size(), line.find(']', until)));
  return bar;
}

}  // namespace

std::vector<Bar> violation_bars(const CheckResult& check) {
  constexpr std::size_t kMostBars = 6;
  if (!check.drawing.empty() || check.judgement != Judgement::kFail) return check.drawing;
  std::vector<Bar> bars;
  bool has_details = false;  // a finding with indented details tells the whole story
  for (std::string_view line : check.evidence) {
    const bool is_detail = line.starts_with("  ");
    if (bars.size() >= kMostBars || (has_details && !is_detail)) break;
    while (std::optional<Bar> bar = take_quoted_operation(line)) {
      bars.push_back(*std::move(bar));
      has_details = is_detail;
    }
  }
  std::ranges::stable_sort(bars, {}, &Bar::start);
  return bars;
}

}  // namespace chamber
