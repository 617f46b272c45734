// Cgroups outlive their processes, and nothing inside a cell outlives a SIGKILL. So a process outside the cell waits
// for the cell to end and then removes the memory cgroups that the run's ledger lists.
#pragma once

#include <filesystem>

#include "harness/base/result.h"
#include "harness/process/process.h"

namespace chamber {

// Call it before the cell creates a cgroup. The cleaner has a session and a process name of its own, and holds no
// descriptor of the caller. If it fails or is killed too, the ledger is still open for `chamber reap`.
Result<Process> start_cgroup_cleaner(const Process& cell, const std::filesystem::path& run_folder);

}  // namespace chamber
