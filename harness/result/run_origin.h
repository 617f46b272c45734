// Where a run came from: what an auditor needs to find the files that it tested, and who started it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/document/shape.h"

namespace chamber {

struct FileDigest {
  std::string path;
  std::string sha256;  // lower-case hex
};

// As it was when the run started. A text is empty when it is not known.
struct RunOrigin {
  std::string git_commit = {};
  std::optional<bool> git_clean = {};  // no tracked file is changed, and the project's `files` are tracked
  std::vector<FileDigest> files = {};  // the scenario, and the files of the project that it uses
  std::string release = {};
  std::string ci_job = {};  // its URL
  std::string user = {};    // only outside CI

  // "3f2a…, with uncommitted changes"; empty without a commit.
  [[nodiscard]] std::string commit_text() const;
};

[[nodiscard]] document::Shape<RunOrigin> run_origin_shape();

}  // namespace chamber
