#include "harness/process/cgroup_support.h"

#include <unistd.h>

#include <cerrno>
#include <fstream>
#include <string>

#include "harness/process/start_diagnosis.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

constexpr const char* kSwapMax = "memory.swap.max";       // v2, with swap accounting
constexpr const char* kSwappiness = "memory.swappiness";  // v1: at 0, reclaim at the limit never swaps

bool lists_memory(const fs::path& controllers) {
  std::ifstream file(controllers);
  for (std::string name; file >> name;) {
    if (name == "memory") return true;
  }
  return false;
}

// The machine's root group has no memory.* files, so any other group with the controller has to tell.
bool lacks_swap_accounting(const fs::path& root) {
  std::error_code gone;  // groups come and go
  if (fs::exists(root / "memory.max", gone)) return !fs::exists(root / kSwapMax, gone);
  for (fs::directory_iterator group(root, gone), end; !gone && group != end; group.increment(gone)) {
    std::error_code unreadable;
    if (fs::exists(group->path() / kSwapMax, unreadable)) return false;
    if (fs::exists(group->path() / "memory.max", unreadable)) return true;
  }
  return false;
}

std::unexpected<Error> swap_cannot_be_forbidden() {
  return fail_with(
      {fmt::format("this machine has swap, and its kernel cannot switch it off for a cgroup (no {})", kSwapMax),
       "run `sudo swapoff -a`, or boot with swapaccount=1"});
}

}  // namespace

Result<void> check_memory_controller(const fs::path& root, bool machine_has_swap) {
  if (access(root.c_str(), W_OK) != 0) {
    const int why = errno;
    return fail_with(
        {fmt::format("a memory limit needs a cgroup, and {} is not writable ({})", root.string(), errno_text(why)),
         why == EACCES ? "run as root" : "run as root on the host, or in a container with --privileged"});
  }
  if (fs::exists(root / "memory.limit_in_bytes")) return {};
  if (!lists_memory(root / "cgroup.controllers")) {
    return fail_with({root.string() + " has no cgroup memory controller", "boot with cgroup_enable=memory"});
  }
  if (!lists_memory(root / "cgroup.subtree_control")) {
    return fail_with({"the cgroup memory controller is not delegated to the groups below " + root.string(),
                      "run on the host, or start the container with --privileged --cgroupns=host"});
  }
  if (machine_has_swap && lacks_swap_accounting(root)) return swap_cannot_be_forbidden();
  return {};
}

Result<void> forbid_swap(const fs::path& group, bool machine_has_swap) {
  for (const char* name : {kSwapMax, kSwappiness}) {
    if (!fs::exists(group / name)) continue;
    std::ofstream file(group / name);
    file << "0" << std::flush;
    if (!file) return fail_errno(errno, "writing 0 to {}", (group / name).string());
    return {};
  }
  if (machine_has_swap) return swap_cannot_be_forbidden();
  return {};
}

}  // namespace chamber
