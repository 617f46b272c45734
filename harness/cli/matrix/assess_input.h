#pragma once
// The subject of `chamber assess`: the files or the repository that it was given, or else an environment or a platform
// file of the project.

#include <filesystem>
#include <string>

#include "harness/cli/matrix/matrix_commands.h"
#include "matrix/assess/assessment.h"
#include "reports/assess/next_commands.h"

namespace chamber {

class AssessInput {
 public:
  AssessInput() = default;
  // Removes the platform file that it wrote, unless an assessment has begun with it.
  ~AssessInput();
  AssessInput(const AssessInput&) = delete;
  AssessInput& operator=(const AssessInput&) = delete;

  // Prints what it recognised. For a repository it chooses `options.out`, and writes the platform file there.
  [[nodiscard]] Result<matrix::AssessRequest> read(MatrixOptions& options);

  // Without `resume`, which needs the directory: see resume_command().
  [[nodiscard]] Result<NextCommands> commands(const matrix::AssessRequest& request, const matrix::Plan& plan,
                                              const language::Catalogue& catalogue, const MatrixOptions& options) const;

 private:
  Result<matrix::AssessRequest> of_project(const MatrixOptions& options);
  Result<matrix::AssessRequest> of_files(const std::vector<std::filesystem::path>& named, const MatrixOptions& options);
  Result<matrix::AssessRequest> of_repository(const std::filesystem::path& repository, MatrixOptions& options);

  std::string save_;
  std::string saved_as_;  // the options with which other commands take it, once it is saved
  std::filesystem::path platform_;
  bool has_made_directory_ = false;
};

// It goes on with the same assessment in `folder`. It has neither --try-fixes nor --json.
[[nodiscard]] std::string resume_command(const MatrixOptions& options, const std::filesystem::path& folder);

}  // namespace chamber
