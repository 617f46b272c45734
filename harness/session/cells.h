// The folders of runs and cells, by name.
#pragma once

#include <filesystem>
#include <string>

#include "harness/base/result.h"

namespace chamber {

// <root>/<name>-<date>T<time>Z-<4 hex>: sorts by time within a name, unique.
[[nodiscard]] std::filesystem::path new_run_path(const std::filesystem::path& root, const std::string& name);

// The folder of a cell that lives, by its name or path; with an empty name the only one. kInput when there is none, or
// several.
[[nodiscard]] Result<std::filesystem::path> find_cell(const std::filesystem::path& root, const std::string& name);

}  // namespace chamber
