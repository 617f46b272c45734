#include "harness/process/cgroup_cleaner.h"

#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <string>
#include <vector>

#include "harness/process/ledger.h"
#include "harness/process/memory_group.h"
#include "harness/process/reaper.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

// The run's lock and the caller's output pipes must close when the caller ends.
void close_all_but(int kept) {
  std::vector<int> descriptors;
  for (const auto& entry : fs::directory_iterator("/proc/self/fd")) {
    descriptors.push_back(std::stoi(entry.path().filename().string()));
  }
  for (const int fd : descriptors) {
    if (fd != kept) close(fd);
  }
}

bool clean_up_after(int cell, const fs::path& run_folder) {
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) ::signal(number, SIG_IGN);
  if (setsid() < 0 || chdir("/") != 0) return false;
  prctl(PR_SET_NAME, "cgroup-cleaner");  // spared when a user kills every process named chamber
  close_all_but(cell);
  // Process 1 ends last of its namespace, so the groups are empty then.
  pollfd ended{cell, POLLIN, 0};
  while (poll(&ended, 1, -1) < 0) {
    if (errno != EINTR) return false;
  }
  bool removed = true;
  for (const OutsideThing& thing : read_ledger(run_folder).outside) {
    if (thing.what == kMemoryGroup) removed = remove_memory_group(thing.name).ok() && removed;
  }
  return removed;
}

}  // namespace

Result<Process> start_cgroup_cleaner(const Process& cell, const fs::path& run_folder) {
  const Fd cell_fd(static_cast<int>(syscall(SYS_pidfd_open, cell.pid(), 0)));
  if (!cell_fd.valid()) return fail_errno(errno, "watching process 1 of the cell");
  auto state = std::make_shared<Process::State>();
  // The child takes no lock but the allocator's, which fork(3) resets.
  const auto start = [&] {
    const pid_t pid = fork();
    if (pid != 0) return pid;
    try {
      _exit(clean_up_after(cell_fd.get(), run_folder) ? 0 : 1);
    } catch (const std::exception&) {
      _exit(1);
    }
  };
  CHAMBER_CHECK(reaper().start_child(state, start).context("starting the cgroup cleaner"));
  return Process(std::move(state));
}

}  // namespace chamber
