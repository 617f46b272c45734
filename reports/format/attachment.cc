#include "reports/format/attachment.h"

#include <fmt/format.h>

#include <cstdlib>

namespace chamber {

namespace fs = std::filesystem;

fs::path ci_workspace() {
  for (const char* name : {"CI_PROJECT_DIR", "WORKSPACE"}) {
    const char* const value = std::getenv(name);
    if (value != nullptr && *value == '/') return value;
  }
  std::error_code problem;
  return fs::current_path(problem);
}

fs::path seen_from(const fs::path& folder, const fs::path& file) {
  std::error_code problem;
  const fs::path whole = fs::absolute(file, problem).lexically_normal();
  fs::path relative = whole.lexically_relative(folder.lexically_normal());
  return relative.empty() || *relative.begin() == ".." ? whole : relative;
}

std::string attachment(const fs::path& file) {
  return file.empty() ? "" : fmt::format("[[ATTACHMENT|{}]]\n", file.string());
}

}  // namespace chamber
