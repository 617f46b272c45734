// What a run leaves in its folder, written inside the cell, where the secrets are known.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "fixtures/platform/platform.h"
#include "harness/result/run_record.h"
#include "scenarios/language/plan.h"
#include "scenarios/runner/runner.h"

namespace chamber {

struct ArtifactRequest {
  std::filesystem::path folder;       // of the run
  std::string run;                    // its name
  std::filesystem::path cell_folder;  // of the cell it ran in; the same unless it was run --in a cell
  std::string started;                // RFC 3339
  std::string command;                // repeats the run
  const language::Plan& plan;
  const RunOutcome& outcome;
  Platform& platform;
  std::vector<RunRecord::Place> placement = {};
};

// Where the pods are now. Empty with fewer than two Kubernetes nodes.
[[nodiscard]] Result<std::vector<RunRecord::Place>> placement_of(Platform& platform);

// The check that is made of the artifacts and the live cell, and so can't be made again from a history.
inline constexpr const char* kNoSecretLeaked = "no_secret_leaked";

// The harness among the engines of a run: every report then tells its version, and readers of any age know the form.
// `broken`: what is broken in it on purpose, or kNotBroken.
[[nodiscard]] RunRecord::Engine harness_engine(const std::string& broken);

// The plan's known defects, each with the version of its server that ran.
[[nodiscard]] Result<std::vector<RunRecord::KnownDefect>> known_defects_of(
    const language::Plan& plan, const std::vector<RunRecord::Engine>& engines);

// run.json (without the clean-up, which is not done yet), plan.json, verdict.json, and the reports as they would be
// now; then searches all of it, and the cell's logs, for every secret.
Result<void> write_artifacts(const ArtifactRequest& request);

}  // namespace chamber
