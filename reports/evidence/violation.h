// The few operations that show a violation.
#pragma once

#include <vector>

#include "harness/check/verdict.h"

namespace chamber {

// The check's own drawing, or else the operations of its gravest violation. Empty unless the check failed.
[[nodiscard]] std::vector<Bar> violation_bars(const CheckResult& check);

}  // namespace chamber
