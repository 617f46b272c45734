#include "matrix/pages.h"

namespace chamber::matrix {
namespace {

namespace fs = std::filesystem;

// One that can't be looked at is not there for whoever reads the report.
bool is_there(const fs::path& path) {
  std::error_code problem;
  return fs::exists(path, problem);
}

}  // namespace

void look_for_pages(MatrixResult& result, const fs::path& folder) {
  for (CaseResult& test : result.cases) {
    for (Attempt& attempt : test.attempts) {
      if (attempt.folder.empty()) continue;
      attempt.page = "";
      for (const char* page : {"/report.html", ".log"}) {
        if (attempt.page.empty() && is_there(folder / (attempt.folder + page))) attempt.page = page;
      }
      // A run that failed before it had a result may never have made its folder.
      const bool had_result = !attempt.facts.command.empty();
      if (!had_result || is_there(folder / attempt.folder)) continue;
      result.notes.push_back(
          fmt::format("The run of {} (attempt {}) no longer exists: {}", test.id, attempt.number, attempt.folder));
      attempt.folder.clear();
    }
  }
}

}  // namespace chamber::matrix
