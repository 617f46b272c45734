// Finds the servers' configuration files among those that a user names, and makes an environment of them.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "matrix/environment.h"

namespace chamber::matrix {

struct FilesOfKind {
  std::string component;
  std::string kind;                          // its key under `files`, or the component's setting
  std::string title;                         // "HAProxy"
  std::vector<std::filesystem::path> paths;  // they begin as the user wrote them
  bool is_setting = false;
};

struct RecognisedFiles {
  std::vector<FilesOfKind> kinds;
  std::vector<std::string> skipped;  // the other files of the directories; first those that cannot be read, with why

  // Its paths are relative to the current directory.
  [[nodiscard]] Environment environment() const;
  // The keys of the same environment, as lines of `project`/matrix/environments.yaml without indentation.
  [[nodiscard]] std::vector<std::string> lines_for(const std::filesystem::path& project) const;
};

// `named` has files and directories. kInput for a named file that is not recognised, for a directory without any, and
// for files of one kind that are not one for each node.
[[nodiscard]] Result<RecognisedFiles> recognise_files(const std::vector<std::filesystem::path>& named);

// Whether the directory has charts, values or Kubernetes objects other than alert rules.
[[nodiscard]] Result<bool> holds_manifests(const std::filesystem::path& directory);

}  // namespace chamber::matrix
