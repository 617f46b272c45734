#include "harness/session/host/run_logs.h"

#include <fstream>

#include "harness/base/secret_search.h"
#include "harness/base/secrets.h"

namespace chamber {

RunLogs::RunLogs(std::filesystem::path of_cell) : of_cell_(std::move(of_cell)), sizes_(sizes_of_logs(of_cell_)) {}

Result<void> RunLogs::copy_to(const std::filesystem::path& directory) const {
  std::error_code problem;
  std::filesystem::create_directory(directory, problem);
  if (!problem) std::filesystem::permissions(directory, std::filesystem::perms::owner_all, problem);
  if (problem) return fail_errno(problem.value(), "creating the run's logs");
  for (const auto& [name, size] : sizes_of_logs(of_cell_)) {
    const auto before = sizes_.find(name);
    const std::uintmax_t offset = before == sizes_.end() ? 0 : before->second;
    if (size <= offset) continue;
    std::ifstream whole(of_cell_ / name, std::ios::binary);
    std::ofstream part(directory / name, std::ios::binary);
    whole.seekg(static_cast<std::streamoff>(offset));
    if (!(part << whole.rdbuf() << std::flush))
      return fail(ErrorKind::kHarness, "{} could not be copied to the run's directory", name);
  }
  CHAMBER_CHECK(mask_secrets(directory, secrets().all()));
  return save_skipped_bytes(directory, sizes_);
}

}  // namespace chamber
