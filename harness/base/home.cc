#include "harness/base/home.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <system_error>

namespace chamber {
namespace {

namespace fs = std::filesystem;

fs::path chosen(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

struct Found {
  fs::path folder;
  bool ours = false;
};

Found nearest_project() {
  std::error_code error;
  fs::path folder = fs::current_path(error);
  while (!error && !folder.empty()) {
    struct stat facts {};
    if (::stat((folder / ".chamber").c_str(), &facts) == 0 && S_ISDIR(facts.st_mode)) {
      return {folder / ".chamber", facts.st_uid == ::geteuid()};
    }
    if (folder == folder.parent_path()) break;
    folder = folder.parent_path();
  }
  return {};
}

fs::path data_beside_program() {
  const fs::path folder = program_file().parent_path();
  std::error_code error;
  for (const fs::path& above : {folder.parent_path(), folder.parent_path().parent_path()}) {
    fs::path data = fs::canonical(above / "share/chamber", error);
    if (!error) return data;
  }
  return folder.parent_path() / "share/chamber";  // so that what is missing is named where it should be
}

}  // namespace

fs::path program_file() {
  std::error_code error;
  return fs::read_symlink("/proc/self/exe", error);
}

fs::path home_folder() {
  if (fs::path home = chosen("CHAMBER_HOME"); !home.empty()) return home;
  static const fs::path kBesideProgram = data_beside_program();
  return kBesideProgram;
}

fs::path project_folder() {
  if (const fs::path project = chosen("CHAMBER_PROJECT"); !project.empty())
    return project == "none" ? fs::path() : fs::absolute(project);
  const Found found = nearest_project();
  return found.ours ? found.folder : fs::path();
}

fs::path foreign_project() {
  if (!chosen("CHAMBER_PROJECT").empty()) return {};
  const Found found = nearest_project();
  return found.ours ? fs::path() : found.folder;
}

}  // namespace chamber
