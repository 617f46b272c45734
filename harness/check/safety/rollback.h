// A restore from a backup takes back acknowledged writes by design. Safety checks still hold before it and after it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "harness/check/verdict.h"
#include "harness/check/windows.h"
#include "harness/history/history.h"

namespace chamber {

// The only reason for not enforcing an invariant that excuses the loss of data of any age.
inline constexpr const char* kWithoutFsync = "without fsync a power loss can lose acknowledged commits";

// Runs the check on the history before, between and after the periods, which are sorted. In each part, a write from
// before it may or may not have survived, unless it ended before `safe_before`. The result is that of the first part
// that fails, with the violations of all, or else of the last.
[[nodiscard]] CheckResult check_outside(const History& history, const std::vector<Window>& periods,
                                        const std::function<CheckResult(const History&)>& check,
                                        Instant safe_before = Instant::min());

// check_outside() the faults of this kind.
[[nodiscard]] CheckResult check_around_rollback(const History& history, const std::string& fault_kind,
                                                const std::function<CheckResult(const History&)>& check);

// A step that restores the state at an earlier one. Both are indexes into the plan's faults.
struct StepRollback {
  std::size_t to;
  std::size_t by;
};

// check_outside() the steps that restore. After one, only the writes from the start of its `to` to its own end may be
// gone. The summary counts those of the workload.
[[nodiscard]] CheckResult check_around_steps(const History& history, const std::vector<StepRollback>& rollbacks,
                                             const std::string& workload,
                                             const std::function<CheckResult(const History&)>& check);

}  // namespace chamber
