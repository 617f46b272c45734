#include "harness/process/memory_group.h"

#include <fcntl.h>
#include <sys/eventfd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <fstream>
#include <sstream>
#include <utility>

#include "harness/base/eventually.h"
#include "harness/base/log.h"
#include "harness/base/proc.h"
#include "harness/process/cgroup_support.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

// Where groups are made, and what the files are called there.
struct Hierarchy {
  fs::path root;
  const char* limit;
  const char* used;
  const char* events;
};

const Hierarchy& hierarchy() {
  static const Hierarchy first{"/sys/fs/cgroup/memory", "memory.limit_in_bytes", "memory.usage_in_bytes",
                               "memory.oom_control"};
  static const Hierarchy second{"/sys/fs/cgroup", "memory.max", "memory.current", "memory.events"};
  return fs::exists(first.root / first.limit) ? first : second;
}

Result<std::string> text_of(const fs::path& path) {
  std::ifstream file(path);
  std::ostringstream text;
  text << file.rdbuf();
  if (!file || text.str().empty()) return fail(ErrorKind::kHarness, "reading {}", path.string());
  return text.str();
}

Result<void> put(const fs::path& path, const std::string& text) {
  const Fd file(open(path.c_str(), O_WRONLY | O_CLOEXEC));
  if (file.valid() && write(file.get(), text.data(), text.size()) == static_cast<ssize_t>(text.size())) return {};
  return fail_errno(errno, "writing {} to {}", text, path.string());
}

bool has_swap() {
  return machine_memory_mib("SwapTotal") > 0;
}

// cgroup v1 with swap accounting limits memory and swap together. That limit may never be below the memory limit.
constexpr const char* kWithSwapLimit = "memory.memsw.limit_in_bytes";

Result<void> set_memory_limit(const fs::path& group, const std::string& bytes, const std::string& bytes_with_swap) {
  const bool with_swap = fs::exists(group / kWithSwapLimit);
  if (with_swap) CHAMBER_CHECK(put(group / kWithSwapLimit, "-1"));
  CHAMBER_CHECK(put(group / hierarchy().limit, bytes));
  return with_swap ? put(group / kWithSwapLimit, bytes_with_swap) : Result<void>();
}

}  // namespace

std::vector<std::string> command_that_takes(std::uint64_t bytes) {
  return {"/bin/sh", "-c", fmt::format("head -c {0} /dev/zero | tail -c {0} >/dev/null", bytes)};
}

Result<void> memory_groups_possible() {
  return check_memory_controller(hierarchy().root, has_swap());
}

Result<void> remove_memory_group(const std::string& name) {
  const fs::path folder = hierarchy().root / name;
  const Wait wait{.what = folder.string() + " to be empty", .deadline = Deadline::in(std::chrono::seconds(10))};
  return eventually(wait, [&]() -> Result<void> {
    if (rmdir(folder.c_str()) == 0 || errno == ENOENT) return {};
    if (errno == EBUSY) return fail(ErrorKind::kUnavailable, "it still has a process");
    return fail_errno(errno, "removing it");
  });
}

Result<std::unique_ptr<MemoryGroup>> MemoryGroup::create(const std::string& name) {
  CHAMBER_CHECK(memory_groups_possible());
  std::unique_ptr<MemoryGroup> made(new MemoryGroup(hierarchy().root / name));
  if (mkdir(made->folder_.c_str(), 0755) != 0) return fail_errno(errno, "making {}", made->folder_.string());
  if (const auto forbidden = forbid_swap(made->folder_, has_swap()); !forbidden) {
    rmdir(made->folder_.c_str());
    return std::unexpected(forbidden.error());
  }
  const fs::path door = made->folder_ / "cgroup.procs";
  made->door_ = Fd(open(door.c_str(), O_WRONLY | O_CLOEXEC));
  if (!made->door_.valid()) return fail_errno(errno, "opening {}", door.string());
  CHAMBER_CHECK(made->remember_limits());
  return made;
}

Result<std::unique_ptr<MemoryGroup>> MemoryGroup::adopt(const fs::path& folder) {
  std::unique_ptr<MemoryGroup> made(new MemoryGroup(folder));
  CHAMBER_CHECK(made->remember_limits());
  CHAMBER_CHECK(made->watch_oom_events());
  return made;
}

Result<void> MemoryGroup::remember_limits() {
  first_limit_ = CHAMBER_TRY(text_of(folder_ / hierarchy().limit));
  if (fs::exists(folder_ / kWithSwapLimit)) first_limit_with_swap_ = CHAMBER_TRY(text_of(folder_ / kWithSwapLimit));
  return {};
}

Result<void> MemoryGroup::restore_limits() const {
  return set_memory_limit(folder_, first_limit_, first_limit_with_swap_);
}

// cgroup v1 counts a kill only in the victim's own group, which may be a child that is removed at once.
Result<void> MemoryGroup::watch_oom_events() {
  const fs::path control = folder_ / "cgroup.event_control";
  if (!fs::exists(control)) return {};
  const Fd watched(open((folder_ / hierarchy().events).c_str(), O_RDONLY | O_CLOEXEC));
  oom_events_ = Fd(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK));
  if (!watched.valid() || !oom_events_.valid()) return fail_errno(errno, "watching {}", folder_.string());
  return put(control, fmt::format("{} {}", oom_events_.get(), watched.get()));
}

Result<std::uint64_t> MemoryGroup::ended() const {
  if (oom_events_.valid()) {
    if (eventfd_t more = 0; eventfd_read(oom_events_.get(), &more) == 0) oom_count_ += more;
    return oom_count_.load();
  }
  std::istringstream lines(CHAMBER_TRY(text_of(folder_ / hierarchy().events)));
  std::string name;
  for (std::uint64_t count = 0; lines >> name >> count;) {
    if (name == "oom_kill") return count;
  }
  return fail(ErrorKind::kHarness, "{} doesn't say how many were ended", (folder_ / hierarchy().events).string());
}

Result<void> MemoryGroup::limit(std::uint64_t more, Duration time_to_live) {
  timer_ = {};
  const fs::path with_swap = folder_ / "memory.memsw.usage_in_bytes";
  const std::uint64_t used =
      std::stoull(CHAMBER_TRY(text_of(fs::exists(with_swap) ? with_swap : folder_ / hierarchy().used)));
  const std::string bytes = std::to_string(used + more);
  CHAMBER_CHECK(set_memory_limit(folder_, bytes, bytes));
  timer_ = std::jthread([this, until = now() + time_to_live](const std::stop_token& stop) {
    if (!sleep_until(until, stop)) return;
    const auto freed = restore_limits();
    if (!freed) log::warn("{}", freed.error());
  });
  return {};
}

Result<void> MemoryGroup::free() {
  timer_ = {};  // asks it to stop, and waits for it
  return restore_limits();
}

}  // namespace chamber
