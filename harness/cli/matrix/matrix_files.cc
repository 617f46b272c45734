#include "harness/cli/matrix/matrix_files.h"

#include "harness/base/home.h"
#include "harness/document/parse.h"
#include "harness/document/yaml_name.h"
#include "scenarios/language/project.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

Result<matrix::Environments> environments_in(const fs::path& file) {
  return matrix::read_environments(CHAMBER_TRY(document::read_text(file)), file.string());
}

}  // namespace

std::map<std::string, fs::path> matrix_files() {
  std::map<std::string, fs::path> files;
  for (const fs::path& root : {project_folder(), home_folder()}) {
    if (root.empty()) continue;
    std::error_code missing;
    for (const fs::path& file : fs::directory_iterator(root / "matrix", missing)) {
      if (document::is_yaml_name(file) && file.stem() != "environments") files.emplace(file.stem(), file);
    }
  }
  return files;
}

Result<matrix::Environments> all_environments() {
  matrix::Environments environments = CHAMBER_TRY(environments_in(home_folder() / "matrix/environments.yaml"));
  const fs::path project = CHAMBER_TRY(language::own_project());
  if (const auto own = project.empty() ? std::nullopt : document::find_yaml(project / "matrix/environments")) {
    put_over(environments, CHAMBER_TRY(environments_in(*own)));
  }
  return environments;
}

}  // namespace chamber
