// What files that are begun for somebody have in common.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/base/result.h"

namespace chamber {

// How a file of ours names the schema by which an editor completes it and marks mistakes.
inline constexpr const char* kSchemaComment = "# yaml-language-server: $schema=";

// That line for `file`. A file in `project` is committed and opened on other machines, so its line names a copy of the
// schema in the project, which this writes if it is missing. A file in our own data names harness/schemas/<schema> by a
// relative path, and any other file by the absolute one.
[[nodiscard]] Result<std::string> schema_line(const std::filesystem::path& file, const std::string& schema,
                                              const std::filesystem::path& project);

// Replaces the project's copies that differ from this version's schemas, and returns them.
Result<std::vector<std::filesystem::path>> update_schema_copies(const std::filesystem::path& project);

}  // namespace chamber
