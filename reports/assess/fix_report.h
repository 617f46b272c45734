#pragma once
// The part of an assessment's report that is about the fixes.

#include <nlohmann/json_fwd.hpp>

#include "reports/assess/assess_report.h"
#include "reports/assess/trial_loop.h"

namespace chamber {

// Whether --try-fixes would try anything.
[[nodiscard]] inline bool has_fix_to_try(const Assessment& all) {
  return !all.fixes.empty();
}
void add_trials(Document& document, const Assessment& all);
[[nodiscard]] nlohmann::json trials_json(const std::vector<FixTrial>& trials);

// Writes `folder`/fixes/N.patch for each of `all.fixes` that has a patch, and runs the trials into `all.trials`.
Result<void> try_proposals(Assessment& all, const std::filesystem::path& folder, const TrialRunner& runner);

}  // namespace chamber
