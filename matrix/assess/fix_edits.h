#pragma once
// The place of each change of a fix in the team's files, and the patch that makes it there.

#include <filesystem>

#include "harness/cell/team_hosts.h"
#include "matrix/assess/fixes.h"

namespace chamber::matrix {

struct FixEdits {
  std::string title;                                       // "ttl: 20, loop_wait: 5"
  std::map<std::string, std::vector<FixChange>> rollouts;  // by FixRollout::name
  std::string backend;                                     // of HAProxy
  std::string patch;
  std::filesystem::path directory;     // from which the patch applies; empty: the current one
  std::vector<std::string> patched;    // "patroni.yml:47"
  std::vector<std::string> described;  // a sentence for each edit that the patch lacks
};

// `team` has the files' contents, and its paths are relative to `project`. No rollout applies if the fix needs a file
// that the team has not given.
[[nodiscard]] Result<FixEdits> edits_for(const CandidateFix& fix, const std::vector<FixChange>& changes,
                                         const TeamHosts& team, const std::filesystem::path& project);

}  // namespace chamber::matrix
