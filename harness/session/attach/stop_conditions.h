// Conditions that end a run. Each is polled on a thread of its own, so that a slow one does not delay the others.
#pragma once

#include <functional>
#include <list>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>

#include "harness/base/clock.h"
#include "harness/base/result.h"

namespace chamber {

// Any thread.
class StopConditions {
 public:
  // An error means that the condition is met, also when it could not be answered.
  using Condition = std::function<Result<void>()>;

  explicit StopConditions(std::stop_source run, Duration interval = std::chrono::seconds(2))
      : run_(std::move(run)), interval_(interval) {}

  // It asks once, and returns that answer. Then the run stops when the condition has been met for `failing_for`.
  Result<void> watch(Condition condition, Duration failing_for = {});
  // Only the first reason counts, and none after an interruption.
  void stop(const std::string& why);
  // Empty when no condition has stopped the run.
  [[nodiscard]] std::string why_stopped() const;
  // It waits for the threads. Call it before what the conditions use is destroyed.
  void end();

 private:
  std::stop_source run_;
  const Duration interval_;
  mutable std::mutex mutex_;
  std::string why_;
  std::list<std::jthread> threads_;
};

}  // namespace chamber
