// What people call their YAML files.
#pragma once

#include <filesystem>
#include <optional>

namespace chamber::document {

// Whether a file's name says that it is YAML: .yaml, .yml, .YAML …
[[nodiscard]] bool is_yaml_name(const std::filesystem::path& file);
// `name` where it says so itself, else with any such ending; none when there is no such file.
[[nodiscard]] std::optional<std::filesystem::path> find_yaml(const std::filesystem::path& name);

// `file` if it exists, otherwise the one with another such ending, otherwise `file` again.
[[nodiscard]] std::filesystem::path with_any_yaml_ending(const std::filesystem::path& file);

}  // namespace chamber::document
