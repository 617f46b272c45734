// The one place that waits for children. Private to harness/process.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <latch>
#include <map>
#include <memory>
#include <mutex>
#include <thread>

#include "harness/process/process.h"

namespace chamber {

struct Process::State {
  pid_t pid = -1;
  Fd pidfd;
  std::mutex mutex;
  std::condition_variable ended;
  std::optional<ExitStatus> exit;
};

class Reaper {
 public:
  Reaper();
  // `start` makes a child and returns its process id, or -1 with errno. It may do little: no other child is made or
  // reaped meanwhile.
  Result<void> start_child(const std::shared_ptr<Process::State>& state, const std::function<pid_t()>& start);

 private:
  [[noreturn]] void loop();

  std::latch started_{1};
  std::mutex mutex_;
  std::condition_variable child_exists_;
  std::uint64_t forks_ = 0;
  std::map<pid_t, std::shared_ptr<Process::State>> children_;
};

// Lives until the program ends: its thread sits in waitid(2), which only a child's end can wake.
[[nodiscard]] Reaper& reaper();

}  // namespace chamber
