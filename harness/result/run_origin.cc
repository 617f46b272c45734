#include "harness/result/run_origin.h"

#include "harness/document/json_value.h"

namespace chamber {

std::string RunOrigin::commit_text() const {
  if (git_commit.empty() || !git_clean) return git_commit;
  return git_commit + (*git_clean ? ", clean" : ", with uncommitted changes");
}

document::Shape<RunOrigin> run_origin_shape() {
  using document::any_text;
  using O = RunOrigin;
  const document::Shape<FileDigest> file = document::Object<FileDigest>("a file")
                                               .required("path", &FileDigest::path, any_text(), "")
                                               .required("sha256", &FileDigest::sha256, any_text(), "");
  return document::Object<O>("the origin of a run")
      .optional("git_commit", &O::git_commit, any_text(), "Of the project, or else of the scenario's directory.")
      .optional("git_clean", &O::git_clean, document::flag(),
                "No tracked file is changed, and git tracks those of `files` that are in the repository.")
      .optional("files", &O::files, document::many(file),
                "The scenario, and each file of the project that it or its platform uses.")
      .optional("release", &O::release, any_text(), "")
      .optional("ci_job", &O::ci_job, any_text(), "The URL of the CI job that started it.")
      .optional("user", &O::user, any_text(), "Who started it outside CI.");
}

}  // namespace chamber
