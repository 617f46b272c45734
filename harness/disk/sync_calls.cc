#include "harness/disk/sync_calls.h"

#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <set>
#include <shared_mutex>
#include <string>
#include <thread>
#include <vector>

#include "harness/base/fd.h"
#include "harness/base/log.h"
#include "harness/base/proc.h"
#include "harness/base/text.h"

namespace chamber {

struct SyncCalls::Target {
  std::string device;  // "0:52"
  std::shared_mutex in_use;
  Sync sync;  // null when the disk has gone
};

namespace {

#ifdef __aarch64__
constexpr std::uint32_t kOwnArchitecture = AUDIT_ARCH_AARCH64;
#else
constexpr std::uint32_t kOwnArchitecture = AUDIT_ARCH_X86_64;
#endif
// SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV of Linux 5.19: no signal handler interrupts the call, as on a real disk.
constexpr unsigned long kUninterrupted = 1UL << 5U;

// It does not ask the file system, which may be served by this process.
Result<std::string> device_of(const std::filesystem::path& path) {
  struct statx facts {};
  if (statx(AT_FDCWD, path.c_str(), AT_STATX_DONT_SYNC, 0, &facts) != 0)
    return fail_errno(errno, "finding the device of {}", path.string());
  return fmt::format("{}:{}", facts.stx_dev_major, facts.stx_dev_minor);
}

// sync(2) is for the file systems that its caller can write to. Those of other nodes stand for other machines.
std::set<std::string> devices_of(const seccomp_notif& call) {
  if (call.data.nr == SYS_syncfs) {
    // The kernel answers for a descriptor that is not open.
    const auto device = device_of(fmt::format("/proc/{}/fd/{}", call.pid, static_cast<int>(call.data.args[0])));
    return device ? std::set{*device} : std::set<std::string>();
  }
  std::set<std::string> devices;
  for (const std::string& mount : text::lines(process_text(static_cast<pid_t>(call.pid), "mountinfo"))) {
    // "329 328 0:48 / /node/data rw,nosuid …"
    const std::vector<std::string> fields = text::words(mount);
    if (fields.size() > 5 && fields[5].starts_with("rw")) devices.insert(fields[2]);
  }
  return devices;
}

// For every thread of this process, and for all that they start.
Result<Fd> install_sync_filter() {
  std::array<sock_filter, 7> code{{{BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, arch)},
                                   {BPF_JMP | BPF_JEQ | BPF_K, 0, 3, kOwnArchitecture},
                                   {BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)},
                                   {BPF_JMP | BPF_JEQ | BPF_K, 2, 0, SYS_sync},
                                   {BPF_JMP | BPF_JEQ | BPF_K, 1, 0, SYS_syncfs},
                                   {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW},
                                   {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_USER_NOTIF}}};
  const sock_fprog program{code.size(), code.data()};
  // Without SPEC_ALLOW, kernels before 5.16 would slow the servers down.
  constexpr unsigned long kFlags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_TSYNC |
                                   SECCOMP_FILTER_FLAG_TSYNC_ESRCH | SECCOMP_FILTER_FLAG_SPEC_ALLOW;
  long listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, kFlags | kUninterrupted, &program);
  if (listener < 0 && errno == EINVAL) listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, kFlags, &program);
  if (listener < 0) return fail_errno(errno, "installing a seccomp filter");
  return Fd(static_cast<int>(listener));
}

class SyncListener {
 public:
  // Never destroyed, because a filter cannot be removed.
  static SyncListener& instance() {
    static auto* const only = new SyncListener;
    return *only;
  }

  void add(const std::shared_ptr<SyncCalls::Target>& target) {
    const std::lock_guard lock(mutex_);
    targets_[target->device] = target;
  }

 private:
  SyncListener() {
    Result<Fd> installed = install_sync_filter();
    // A process can have one listener, and some container runtimes take it. All other disk faults still work.
    if (!installed) {
      log::warn("sync and syncfs make nothing durable on the simulated disks: {}", installed.error());
      return;
    }
    listener_ = *std::move(installed);
    std::thread([this] { receive_all(); }).detach();
  }

  void receive_all() {
    while (true) {
      seccomp_notif call{};
      if (ioctl(listener_.get(), SECCOMP_IOCTL_NOTIF_RECV, &call) == 0) {
        std::thread([this, call] { answer(call); }).detach();
      } else if (errno != EINTR && errno != ENOENT) {  // ENOENT: the caller was killed
        log::error("receiving a call of sync or syncfs: {}", errno_text(errno));
        return;
      }
    }
  }

  std::shared_ptr<SyncCalls::Target> target_of(const std::string& device) {
    const std::lock_guard lock(mutex_);
    const auto found = targets_.find(device);
    return found == targets_.end() ? nullptr : found->second.lock();
  }

  void answer(const seccomp_notif& call) {
    seccomp_notif_resp reply{.id = call.id, .val = 0, .error = 0, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
    for (const std::string& device : devices_of(call)) {
      const auto target = target_of(device);
      if (!target) continue;
      const std::shared_lock lock(target->in_use);
      if (!target->sync) continue;
      const int error = target->sync();
      reply.flags = 0;
      if (call.data.nr == SYS_syncfs) reply.error = -error;  // sync(2) reports none
    }
    if (ioctl(listener_.get(), SECCOMP_IOCTL_NOTIF_SEND, &reply) != 0 && errno != ENOENT)
      log::error("answering a call of sync or syncfs: {}", errno_text(errno));
  }

  Fd listener_;
  std::mutex mutex_;
  std::map<std::string, std::weak_ptr<SyncCalls::Target>> targets_;  // by device
};

}  // namespace

Result<std::unique_ptr<SyncCalls>> SyncCalls::answer(const std::filesystem::path& mount, Sync sync) {
  auto target = std::make_shared<Target>();
  target->device = CHAMBER_TRY(device_of(mount));
  target->sync = std::move(sync);
  SyncListener::instance().add(target);
  return std::unique_ptr<SyncCalls>(new SyncCalls(std::move(target)));
}

SyncCalls::~SyncCalls() {
  const std::lock_guard lock(target_->in_use);
  target_->sync = nullptr;
}

}  // namespace chamber
