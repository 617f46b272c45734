#include "matrix/run/case_folders.h"

#include "harness/base/eventually.h"
#include "harness/process/run_folder.h"

namespace chamber::matrix {

Result<void> make_case_folder(const std::filesystem::path& folder) {
  std::error_code problem;
  std::filesystem::create_directories(folder, problem);
  if (problem) return fail(ErrorKind::kHarness, "creating {}: {}", folder.string(), problem.message());
  return {};
}

Result<void> clean_up_runs(const std::filesystem::path& folder) {
  constexpr Duration kLeftAlone = std::chrono::minutes(2);  // until cells whose runner was killed have gone
  if (!std::filesystem::exists(folder)) return {};
  const Wait wait{.what = "the cells below " + folder.string() + " to have ended",
                  .deadline = Deadline::in(kLeftAlone)};
  CHAMBER_CHECK(eventually(wait, [&]() -> Result<void> {
    for (const RunEntry& entry : CHAMBER_TRY(list_runs(folder))) {
      if (entry.state == RunState::kLive) return fail(ErrorKind::kUnavailable, "{} is in use", entry.path.string());
    }
    return {};
  }));
  CHAMBER_TRY(reap(folder));
  return {};
}

}  // namespace chamber::matrix
