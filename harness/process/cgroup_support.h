// Whether a cgroup hierarchy can enforce a memory limit by an OOM kill. The paths are parameters so that tests can
// describe other machines.
#pragma once

#include <filesystem>

#include "harness/base/result.h"

namespace chamber {

// `root` is the directory in which groups are created: a cgroup v1 memory hierarchy, or a cgroup v2 group. Creates
// nothing. The error names the cause and the fix.
Result<void> check_memory_controller(const std::filesystem::path& root, bool machine_has_swap);

// Keeps the group's pages out of swap. Otherwise the kernel swaps at the limit and kills nothing.
Result<void> forbid_swap(const std::filesystem::path& group, bool machine_has_swap);

}  // namespace chamber
