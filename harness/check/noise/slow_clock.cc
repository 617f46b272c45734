#include "harness/check/noise/slow_clock.h"

#include <algorithm>
#include <utility>

namespace chamber {
namespace {

Duration lost_in(const SlowStretch& stretch, Instant until) {
  const Duration length = std::min(until, stretch.to) - stretch.from;
  return std::chrono::duration_cast<Duration>(std::chrono::duration<double, Duration::period>(length) *
                                              (1 - stretch.speed));
}

}  // namespace

SlowClock::SlowClock(std::vector<SlowStretch> stretches) : stretches_(std::move(stretches)) {
  Duration lost{};
  for (const SlowStretch& stretch : stretches_) {
    lost_before_.push_back(lost);
    lost += lost_in(stretch, stretch.to);
  }
}

Instant SlowClock::operator()(Instant at) const {
  if (at == kNever) return at;
  const auto next = std::ranges::upper_bound(stretches_, at, {}, &SlowStretch::from);
  if (next == stretches_.begin()) return at;
  const auto i = static_cast<std::size_t>(next - stretches_.begin()) - 1;
  return at - lost_before_[i] - lost_in(stretches_[i], at);
}

void SlowClock::apply(History& history) const {
  for (auto* const operations : {&history.operations, &history.probes}) {
    for (Operation& operation : *operations) {
      operation.intended = (*this)(operation.intended);
      operation.start = (*this)(operation.start);
      operation.end = (*this)(operation.end);
    }
  }
  for (Event& event : history.events) event.at = (*this)(event.at);
  history.complete_until = (*this)(history.complete_until);
}

}  // namespace chamber
