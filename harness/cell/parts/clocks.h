// The part of a substrate that injects clock skew.
#pragma once

#include <string_view>

#include "harness/base/clock.h"
#include "harness/base/result.h"

namespace chamber {

// The time that a node's processes are told.
struct ClockSkew {
  Duration by{};    // later than it is; negative: earlier
  Duration over{};  // so long it takes until it is; zero: at once
  // How far off it is, so long after it began.
  [[nodiscard]] Duration after(Duration passed) const {
    if (passed >= over) return by;
    return std::chrono::duration_cast<Duration>(by * (seconds(passed) / seconds(over)));
  }
};

class Clocks {
 public:
  virtual ~Clocks() = default;
  // Ends by itself after `time_to_live`. A process that starts meanwhile soon gets the same skew.
  virtual Result<void> skew_clock(std::string_view node, const ClockSkew& skew, Duration time_to_live) = 0;
  // No error when it has ended.
  virtual Result<void> restore_clock(std::string_view node) = 0;
};

}  // namespace chamber
