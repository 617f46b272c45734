#include "harness/session/host/run_logs.h"

#include <fstream>

#include "harness/base/secret_search.h"
#include "harness/base/secrets.h"

namespace chamber {
namespace {

std::map<std::filesystem::path, std::uintmax_t> sizes_of_logs(const std::filesystem::path& directory) {
  std::map<std::filesystem::path, std::uintmax_t> sizes;
  std::error_code no_logs;
  for (const auto& entry : std::filesystem::directory_iterator(directory, no_logs)) {
    if (std::filesystem::is_regular_file(entry.symlink_status(no_logs))) sizes[entry.path()] = entry.file_size(no_logs);
  }
  return sizes;
}

}  // namespace

RunLogs::RunLogs(std::filesystem::path of_cell) : of_cell_(std::move(of_cell)), sizes_(sizes_of_logs(of_cell_)) {}

Result<void> RunLogs::copy_to(const std::filesystem::path& directory) const {
  std::error_code problem;
  std::filesystem::create_directory(directory, problem);
  if (!problem) std::filesystem::permissions(directory, std::filesystem::perms::owner_all, problem);
  if (problem) return fail_errno(problem.value(), "creating the run's logs");
  for (const auto& [path, size] : sizes_of_logs(of_cell_)) {
    const auto before = sizes_.find(path);
    const std::uintmax_t offset = before == sizes_.end() ? 0 : before->second;
    if (size <= offset) continue;
    std::ifstream whole(path, std::ios::binary);
    std::ofstream part(directory / path.filename(), std::ios::binary);
    whole.seekg(static_cast<std::streamoff>(offset));
    if (!(part << whole.rdbuf() << std::flush))
      return fail(ErrorKind::kHarness, "{} could not be copied to the run's directory", path.filename().string());
  }
  CHAMBER_TRY(mask_secrets(directory, secrets().all()));
  return {};
}

}  // namespace chamber
