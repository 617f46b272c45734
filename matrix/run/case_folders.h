// The directories in which cases run. Internal to this folder.
#pragma once

#include <filesystem>

#include "harness/base/result.h"

namespace chamber::matrix {

Result<void> make_case_folder(const std::filesystem::path& folder);

// Below a folder of runs. Their processes died with the runner, by the kernel; what is left are files that the ledgers
// name.
Result<void> clean_up_runs(const std::filesystem::path& folder);

}  // namespace chamber::matrix
