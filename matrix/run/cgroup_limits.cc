#include "matrix/run/cgroup_limits.h"

#include <algorithm>
#include <fstream>
#include <sstream>

namespace chamber::matrix {
namespace {

constexpr double kBytesOfMib = 1024.0 * 1024.0;

// 0 for "max", and when there is no such file.
double number_in(const std::filesystem::path& file) {
  double number = 0;
  std::ifstream(file) >> number;
  return number;
}

void limit_cpus(Machine& machine, const std::filesystem::path& group) {
  double quota = number_in(group / "cpu.cfs_quota_us");
  double period = number_in(group / "cpu.cfs_period_us");
  std::ifstream(group / "cpu.max") >> quota >> period;
  if (quota <= 0 || period <= 0) return;
  machine.cpus = static_cast<int>(std::min<double>(machine.cpus, std::max(1.0, quota / period)));
}

void limit_memory(Machine& machine, const std::filesystem::path& group, bool is_v2) {
  const double limit = number_in(group / (is_v2 ? "memory.max" : "memory.limit_in_bytes"));
  if (limit <= 0) return;
  double used = number_in(group / (is_v2 ? "memory.current" : "memory.usage_in_bytes"));
  // The kernel drops the page cache before it kills anything.
  const std::string prefix = is_v2 ? "" : "total_";
  std::ifstream counters(group / "memory.stat");
  std::string key;
  for (double bytes = 0; counters >> key >> bytes;) {
    if (key == prefix + "active_file" || key == prefix + "inactive_file") used -= bytes;
  }
  machine.memory_mib = std::min(machine.memory_mib, limit / kBytesOfMib);
  machine.available_mib = std::min(machine.available_mib, std::clamp(limit - used, 0.0, limit) / kBytesOfMib);
}

}  // namespace

Machine within_cgroups(Machine machine, std::string_view membership, const std::filesystem::path& root) {
  std::istringstream lines{std::string(membership)};
  // "4:cpu,cpuacct:/docker/1f0c" for v1, and "0::/user.slice" for v2.
  for (std::string id, controllers, path;
       std::getline(lines, id, ':') && std::getline(lines, controllers, ':') && std::getline(lines, path);) {
    // A container may have its own group mounted as the root, so that only the last step finds files.
    for (std::filesystem::path group = std::filesystem::path(path).relative_path();; group = group.parent_path()) {
      limit_cpus(machine, root / controllers / group);
      limit_memory(machine, root / controllers / group, controllers.empty());
      if (group.empty()) break;
    }
  }
  return machine;
}

}  // namespace chamber::matrix
