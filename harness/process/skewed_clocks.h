// Processes for which it is another time, static Go programs among them. All ask a few functions for it that the kernel
// puts into each process (vdso(7)); those are led to ours, which ask the kernel and add to its answer. Who asks the
// kernel itself is not deceived, and what the kernel writes (the times of files) is the machine's.
#pragma once

#include <sys/types.h>

#include <functional>
#include <memory>
#include <thread>
#include <vector>

#include "harness/base/clock.h"
#include "harness/base/result.h"

namespace chamber {

// kHarness with the reason where this machine, or this process, cannot skew clocks.
Result<void> clocks_can_be_skewed();

// One thread may use it.
class SkewedClocks {
 public:
  using Processes = std::function<std::vector<pid_t>()>;
  using Offset = std::function<Duration()>;

  // From now on `processes`, asked again and again, are `offset` from the right time; what starts meanwhile is within
  // 50 ms. kHarness on other machines than x86-64, and where the kernel lets nobody write into a process.
  static Result<std::unique_ptr<SkewedClocks>> start(Processes processes, Offset offset, Duration time_to_live);
  ~SkewedClocks();
  SkewedClocks(const SkewedClocks&) = delete;
  SkewedClocks& operator=(const SkewedClocks&) = delete;

  // No error when its time was over.
  Result<void> end();

 private:
  SkewedClocks(Processes processes, Offset offset) : processes_(std::move(processes)), offset_(std::move(offset)) {}
  void keep_up(Instant until, const std::stop_token& stop);
  Result<void> set_right();

  Processes processes_;
  Offset offset_;
  std::jthread keeper_;
};

}  // namespace chamber
