// Finds where a run comes from, before it starts.
#pragma once

#include <filesystem>
#include <string>

#include "fixtures/servers/surroundings.h"
#include "harness/result/run_origin.h"
#include "harness/session/options.h"
#include "scenarios/language/plan.h"

namespace chamber {

// The release under test: --release, else the tag that GitLab or GitHub builds; empty when there is neither.
[[nodiscard]] std::string release_of(const CommonOptions& options);

// The URL of this job of GitHub Actions, GitLab CI or Jenkins. Empty elsewhere.
[[nodiscard]] std::string ci_job_url(const servers::Surroundings& surroundings);

struct OriginRequest {
  const language::Plan& plan;
  std::filesystem::path project;  // the directory that contains .chamber; may be empty
  bool is_replay = false;         // the scenario's file is not what runs
  std::string release = {};
  std::filesystem::path platform = {};  // the platform or attach file; may be empty
};

// What cannot be found out stays empty.
[[nodiscard]] RunOrigin find_origin(const OriginRequest& request, const servers::Surroundings& surroundings);

}  // namespace chamber
