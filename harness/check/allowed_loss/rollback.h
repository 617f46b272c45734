// A restore from a backup takes back acknowledged writes by design. Safety checks still hold before it and after it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "harness/check/allowed_loss/losses.h"
#include "harness/check/verdict.h"
#include "harness/check/windows.h"
#include "harness/history/history.h"

namespace chamber {

using CheckRun = std::function<CheckResult(const History&)>;

// After this period, the writes from `since` to its end may be gone.
struct Rollback : Window {
  Instant since;
};

// Runs the check on the history before, between and after the periods. The result is that of the first part that fails,
// with the violations of all; or else of a part on which the check gave up; or else of the last.
[[nodiscard]] CheckResult check_outside(const History& history, std::vector<Rollback> rollbacks, const CheckRun& check);

// check_outside() the faults of the kind `restore`. Each goes back to the start of the last fault of the kind `backup`,
// which may be itself. The remark counts the workload's writes that were taken back.
[[nodiscard]] CheckResult check_around_restores(const History& history, const std::string& restore,
                                                const std::string& backup, const std::string& workload,
                                                const CheckRun& check);

// The same for steps.
[[nodiscard]] CheckResult check_around_steps(const History& history, const std::vector<StepRollback>& rollbacks,
                                             const std::string& workload, const CheckRun& check);

}  // namespace chamber
