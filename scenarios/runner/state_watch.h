#pragma once
// Records the state of every server while requests fail or wait, as notes that only reports read.

#include <functional>
#include <thread>

#include "fixtures/platform/platform.h"
#include "harness/history/recorder.h"
#include "harness/load/open_loop.h"

namespace chamber {

// Decides when the next snapshot is due: 2, 6, 18, … seconds after the trouble began.
class SnapshotTimes {
 public:
  [[nodiscard]] bool is_due(const std::vector<load::LoadProgress>& loads, Instant at);

 private:
  std::optional<Instant> since_;
  Duration next_{};
};

[[nodiscard]] std::jthread watch_states(Platform& platform, Recorder& recorder,
                                        std::function<std::vector<load::LoadProgress>()> loads);

}  // namespace chamber
