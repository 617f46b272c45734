#include "harness/check/noise/shared_processors.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <numeric>

#include "harness/check/noise/busy_servers.h"

namespace chamber {
namespace {

// The threads of busy servers at that moment, for each CPU.
double own_threads(const std::vector<BusyServers>& busy, Instant at) {
  const auto next = std::ranges::upper_bound(busy, at, {}, &BusyServers::from);
  return next != busy.begin() && at < std::prev(next)->to ? std::prev(next)->threads_per_cpu : 0;
}

// For each of its slices, without the threads of busy servers; none for another event. Whatever else stands there is no
// measurement.
std::vector<double> threads_in(const Event& event, const std::vector<BusyServers>& busy) {
  std::vector<double> slices;
  if (event.kind != EventKind::kNote || event.subject != kSharedProcessors) return slices;
  const char* at = event.detail.data();
  const char* const end = at + event.detail.size();
  while (at != end) {
    double threads = 1;
    const auto [behind, error] = std::from_chars(at, end, threads);
    if (error != std::errc()) break;
    const Instant slice = event.at + kShareSlice * static_cast<std::int64_t>(slices.size());
    slices.push_back(std::max(1.0, threads - own_threads(busy, slice)));
    at = behind == end ? end : behind + 1;
  }
  return slices;
}

}  // namespace

std::string shares_text(std::span<const double> threads_for_each) {
  std::string text;
  for (const double threads : threads_for_each) text += fmt::format("{}{:.3g}", text.empty() ? "" : " ", threads);
  return text;
}

std::vector<SlowStretch> shared_processors(const History& history) {
  const std::vector<BusyServers> busy = busy_servers(history);
  std::vector<SlowStretch> shared;
  for (const Event& event : history.events) {
    Instant from = event.at;
    for (const double threads : threads_in(event, busy)) {
      if (threads > 1 && (shared.empty() || shared.back().to <= from)) {
        shared.push_back({from, from + kShareSlice, 1 / threads});
      }
      from += kShareSlice;
    }
  }
  return shared;
}

std::vector<Window> crowded_time(const History& history) {
  constexpr double kThreads = 4;  // for each processor
  const std::vector<BusyServers> busy = busy_servers(history);
  std::vector<Window> crowded;
  for (const Event& event : history.events) {
    const std::vector<double> threads = threads_in(event, busy);
    const double sum = std::accumulate(threads.begin(), threads.end(), 0.0);
    if (threads.empty() || sum < kThreads * static_cast<double>(threads.size())) continue;
    const Instant to = event.at + kShareSlice * static_cast<std::int64_t>(threads.size());
    if (!crowded.empty() && event.at <= crowded.back().to) {
      crowded.back().to = std::max(crowded.back().to, to);
    } else {
      crowded.push_back({event.at, to, std::string(kSharedProcessors)});
    }
  }
  return crowded;
}

History with_own_processors(const History& history, const std::vector<SlowStretch>& shared) {
  History own = history;
  SlowClock(shared).apply(own);
  return own;
}

}  // namespace chamber
