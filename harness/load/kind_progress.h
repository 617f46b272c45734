// Whether each kind of operation, and each named operation, works. The load goes on after its schedule until they do,
// which gives `service restored` its evidence.
#pragma once

#include <array>
#include <atomic>
#include <map>
#include <mutex>
#include <string>

#include "harness/load/workload.h"

namespace chamber::load {

// Any thread.
class KindProgress {
 public:
  void note(Function function, Instant intended, const Reply& reply);
  // Each that was ever tried has succeeded since then, and has neither failed nor had a run of conflicts after that.
  [[nodiscard]] bool all_work_since(Instant since) const;

 private:
  struct Kind {
    void note(Instant intended, const Reply& reply);
    [[nodiscard]] bool works_since(Instant since) const;

    std::atomic<bool> is_tried = false;
    std::atomic<bool> has_failed = false;      // its latest operation
    std::atomic<std::uint32_t> conflicts = 0;  // since its latest success
    std::atomic<Instant> succeeded = Instant{};
  };

  std::array<Kind, kFunctions> functions_;
  mutable std::mutex mutex_;
  std::map<std::string, Kind> named_;
};

}  // namespace chamber::load
