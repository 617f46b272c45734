// The limits that cgroups (v1 or v2) put on this process. In a container /proc still describes the whole host.
#pragma once

#include <filesystem>
#include <string_view>

#include "matrix/run/machine_use.h"

namespace chamber::matrix {

// `machine`, reduced to the tightest limits of the process's groups and their parents. `membership` is the text of
// /proc/self/cgroup, and `root` is where the hierarchies are mounted. A file that cannot be read sets no limit.
[[nodiscard]] Machine within_cgroups(Machine machine, std::string_view membership, const std::filesystem::path& root);

}  // namespace chamber::matrix
