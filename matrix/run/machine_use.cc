#include "matrix/run/machine_use.h"

#include <fmt/format.h>
#include <sched.h>
#include <sys/statfs.h>
#include <unistd.h>

#include <algorithm>
#include <map>
#include <vector>

#include "harness/base/proc.h"
#include "matrix/run/cgroup_limits.h"

namespace chamber::matrix {
namespace {

constexpr long kTmpfs = 0x01021994;  // TMPFS_MAGIC, statfs(2)
constexpr double kMib = 1024.0 * 1024.0;

double private_mib(pid_t process) {
  const ProcessMemory memory = process_memory(process);
  return static_cast<double>(memory.resident_bytes - memory.shared_bytes) / kMib;
}

// The root of a cell is a file system in memory; that of the machine is not.
double memory_files_mib(pid_t process) {
  struct statfs facts {};
  if (statfs(fmt::format("/proc/{}/root", process).c_str(), &facts) != 0 || facts.f_type != kTmpfs) return 0;
  return static_cast<double>(facts.f_blocks - facts.f_bfree) * static_cast<double>(facts.f_bsize) / kMib;
}

}  // namespace

ProcessForest::ProcessForest() {
  for (const pid_t pid : seen_processes()) {
    const ProcessStat stat = process_stat(pid);
    if (stat.state == '\0') continue;
    all_[pid] = stat;
    children_.emplace(stat.parent, pid);
  }
}

MachineUse ProcessForest::use_of(pid_t root) const {
  MachineUse use;
  double files = 0;
  std::vector<pid_t> open;
  if (all_.contains(root)) open.push_back(root);
  while (!open.empty()) {
    const pid_t pid = open.back();
    open.pop_back();
    use.cpu_s += static_cast<double>(all_.at(pid).cpu_ticks) / static_cast<double>(sysconf(_SC_CLK_TCK));
    use.memory_mib += private_mib(pid);
    files = std::max(files, memory_files_mib(pid));  // one root, seen by all of a cell
    const auto [first, last] = children_.equal_range(pid);
    for (auto child = first; child != last; ++child) open.push_back(child->second);
  }
  use.memory_mib += files;
  return use;
}

Machine this_machine() {
  Machine machine{static_cast<int>(sysconf(_SC_NPROCESSORS_ONLN)), machine_memory_mib("MemTotal"),
                  machine_memory_mib("MemAvailable")};
  cpu_set_t allowed;
  if (sched_getaffinity(0, sizeof allowed, &allowed) == 0) machine.cpus = CPU_COUNT(&allowed);
  return within_cgroups(machine, process_text(getpid(), "cgroup"), "/sys/fs/cgroup");
}

}  // namespace chamber::matrix
