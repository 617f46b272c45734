// The files in a node's volumes. `directories` are those of Files::data_directories(): they are mount points, so they
// and their parents stay. Symbolic links are never followed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/base/result.h"

namespace chamber {

// Returns the number of deleted files and directories. A later power loss does not bring them back.
Result<std::uint64_t> empty_volumes(const std::vector<std::string>& directories);
Result<void> require_empty_volumes(const std::vector<std::string>& directories);

}  // namespace chamber
