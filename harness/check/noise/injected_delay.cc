#include "harness/check/noise/injected_delay.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <sstream>
#include <vector>

#include "harness/check/windows.h"

namespace chamber {
namespace {

struct InjectedDelay {
  std::uint16_t load;
  Instant from;
  Instant to;
  Duration round_trip;
};

std::optional<InjectedDelay> injected_delay_in(const History& history, const Event& event) {
  if (event.kind != EventKind::kNote || !event.subject.starts_with(kInjectedDelayFor)) return std::nullopt;
  const auto load = history.find_name(std::string_view(event.subject).substr(kInjectedDelayFor.size()));
  std::istringstream text(event.detail);
  std::uint32_t round_trip_ms = 0;
  std::uint32_t length_ms = 0;
  std::string word;
  if (!load || !(text >> round_trip_ms >> word >> word >> word >> word >> word >> length_ms)) return std::nullopt;
  return InjectedDelay{*load, event.at, event.at + std::chrono::milliseconds(length_ms),
                       std::chrono::milliseconds(round_trip_ms)};
}

// The indexes of the load's operations within the fault. None if a faster answer shows that the load can avoid the
// link.
std::vector<std::size_t> delayed_operations(const History& history, const InjectedDelay& delay) {
  const auto& all = history.operations;
  std::vector<std::size_t> delayed;
  const auto first = std::ranges::lower_bound(all, delay.from, {}, &Operation::start);
  for (auto i = static_cast<std::size_t>(first - all.begin()); i < all.size() && all[i].start < delay.to; ++i) {
    if (all[i].workload != delay.load || all[i].end > delay.to) continue;
    if (served(history, all[i]) && all[i].end - all[i].start < delay.round_trip) return {};
    delayed.push_back(i);
  }
  return delayed;
}

}  // namespace

std::string injected_delay_text(Duration round_trip, Duration length) {
  constexpr std::chrono::milliseconds kUnit(1);
  return fmt::format("{} ms per round trip for {} ms", round_trip / kUnit, length / kUnit);
}

std::optional<History> with_only_injected_delay(const History& history) {
  std::optional<History> only;
  for (const Event& event : history.events) {
    const auto delay = injected_delay_in(history, event);
    if (!delay) continue;
    for (const std::size_t i : delayed_operations(history, *delay)) {
      if (!only) {
        only = history;
        for (Operation& operation : only->operations) operation.intended = operation.end = operation.start;
      }
      Operation& operation = only->operations[i];
      operation.end = std::clamp(operation.start + delay->round_trip, operation.end, history.operations[i].end);
    }
  }
  return only;
}

}  // namespace chamber
