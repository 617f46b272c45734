#pragma once
// Decides which runs the trials of fixes need. Its caller makes them, in local cells or in a cluster.

#include <functional>
#include <optional>

#include "harness/base/result.h"
#include "reports/assess/fix_trial.h"

namespace chamber {

inline constexpr std::size_t kMostTrialRuns = 10;  // on each side

struct TrialRun {
  std::optional<std::size_t> fix;  // an index of the proposals; none: without a fix
  std::string failure;
  std::size_t number = 1;  // among the runs of this failure on this side

  // For the scenario's `shift`. The runs of a side cover the servers' detection cycle, however many there will be.
  [[nodiscard]] std::string shift() const;
};

// Makes one round of runs, which are sorted by their fix, and returns the outcome of each in that order. A run whose
// fix was not applied or not read back has `no_verdict`. After an interrupt it returns fewer.
using TrialRunner = std::function<Result<std::vector<FailureOutcome>>(const std::vector<TrialRun>& runs)>;

// `assessed` has the first run of each failure without a fix. All fixes share the further ones.
[[nodiscard]] Result<std::vector<FixTrial>> run_trials(const std::vector<FixProposal>& fixes,
                                                       const std::vector<FailureOutcome>& assessed,
                                                       const TrialRunner& runner);

}  // namespace chamber
