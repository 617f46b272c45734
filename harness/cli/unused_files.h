// Finds files in a team's .chamber directory that look like configuration and that chamber would not read.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/base/result.h"

namespace chamber {

// One warning for each. A file is used if chamber looks for it there, or if another file or one of the command's
// `arguments` names it. kInput when two files differ only in their ending, because one would hide the other.
[[nodiscard]] Result<std::vector<std::string>> unused_files(const std::filesystem::path& project,
                                                            const std::vector<std::string>& arguments);

}  // namespace chamber
