// A restore from a backup takes back acknowledged writes by design. Safety checks still hold before it and after it.
#pragma once

#include <functional>
#include <string>

#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

// Runs the check on the history before the first fault of this kind, and on the history after the last one. In the
// second, each earlier write may or may not have survived. The result is the first where that fails, else the second.
[[nodiscard]] CheckResult check_around_rollback(const History& history, const std::string& fault_kind,
                                                const std::function<CheckResult(const History&)>& check);

}  // namespace chamber
