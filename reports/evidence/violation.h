// The few operations that show a violation.
#pragma once

#include <vector>

#include "harness/check/verdict.h"

namespace chamber {

// The check's own drawing, or else the operations that its first findings quote. They are read from the text of the
// evidence, so this also works on the verdicts of earlier releases. Empty unless the check failed.
[[nodiscard]] std::vector<Bar> violation_bars(const CheckResult& check);

}  // namespace chamber
