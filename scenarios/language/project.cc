#include "scenarios/language/project.h"

#include "harness/base/home.h"
#include "harness/document/yaml_name.h"

namespace chamber::language {

namespace fs = std::filesystem;

Result<fs::path> own_project() {
  if (const fs::path foreign = foreign_project(); !foreign.empty()) {
    return fail(ErrorKind::kInput,
                "{0} belongs to another user and can name programs to run, so chamber ignores it; set "
                "CHAMBER_PROJECT={0} to use it",
                foreign.string());
  }
  fs::path project = project_folder();
  std::error_code error;
  if (project.empty() || fs::is_directory(project, error)) return project;
  return fail(ErrorKind::kInput, "CHAMBER_PROJECT names {}, which is not a directory; `chamber init` creates it",
              project.string());
}

Result<fs::path> own_or_ours(const fs::path& own, const fs::path& ours) {
  const fs::path project = CHAMBER_TRY(own_project());
  if (project.empty()) return home_folder() / ours;
  return document::find_yaml((project / own).replace_extension()).value_or(home_folder() / ours);
}

}  // namespace chamber::language
