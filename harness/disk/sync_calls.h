// sync(2) and syncfs(2) for the simulated disks. Linux does not pass them on to a FUSE file system, so a seccomp filter
// hands them to this process: seccomp_unotify(2). Private to harness/disk.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <utility>

#include "harness/base/result.h"

namespace chamber {

// While it lives, it answers those calls for one mount. It sees only the programs that this process starts afterwards.
class SyncCalls {
 public:
  // Makes everything durable, and returns 0 or an errno. Each call has a thread of its own, so it may block.
  using Sync = std::function<int()>;

  static Result<std::unique_ptr<SyncCalls>> answer(const std::filesystem::path& mount, Sync sync);
  SyncCalls(const SyncCalls&) = delete;
  SyncCalls& operator=(const SyncCalls&) = delete;
  // Waits for the calls that are under way.
  ~SyncCalls();

  struct Target;

 private:
  explicit SyncCalls(std::shared_ptr<Target> target) : target_(std::move(target)) {}

  std::shared_ptr<Target> target_;
};

}  // namespace chamber
