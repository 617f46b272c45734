// The keys of a workload of transactions. A key is replaced after so many writes, which keeps its list short.
#pragma once

#include <cstdint>
#include <mutex>
#include <vector>

#include "harness/base/random.h"

namespace chamber::load {

// Any thread. The keys so far are 0 to made() - 1.
class RotatingKeys {
 public:
  RotatingKeys(std::uint64_t count, std::uint64_t most_writes) : slots_(count), most_writes_(most_writes) {
    for (Slot& slot : slots_) slot.key = made_++;
  }
  std::uint64_t any(Random& random, bool writes) {
    const std::scoped_lock lock(mutex_);
    Slot& slot = slots_[random.below(slots_.size())];
    if (writes && slot.writes++ == most_writes_) slot = {made_++, 1};
    return slot.key;
  }
  [[nodiscard]] std::uint64_t made() const {
    const std::scoped_lock lock(mutex_);
    return made_;
  }

 private:
  struct Slot {
    std::uint64_t key = 0;
    std::uint64_t writes = 0;
  };
  mutable std::mutex mutex_;
  std::vector<Slot> slots_;
  std::uint64_t most_writes_;
  std::uint64_t made_ = 0;
};

}  // namespace chamber::load
