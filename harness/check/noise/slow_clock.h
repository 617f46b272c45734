// A clock that goes slower in some stretches, or stands still: what took time only because of the machine takes less by
// it.
#pragma once

#include <vector>

#include "harness/history/history.h"

namespace chamber {

struct SlowStretch {
  Instant from;
  Instant to;
  double speed = 0;  // of the clock in it: from 0, where it stands still, to 1
};

class SlowClock {
 public:
  // In order, not overlapping.
  explicit SlowClock(std::vector<SlowStretch> stretches);

  [[nodiscard]] Instant operator()(Instant at) const;
  // Every moment of a history by this clock.
  void apply(History& history) const;

 private:
  std::vector<SlowStretch> stretches_;
  std::vector<Duration> lost_before_;  // by the clock, before each
};

}  // namespace chamber
