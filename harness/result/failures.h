// The failures of a run.
#pragma once

#include <vector>

#include "harness/check/verdict.h"

namespace chamber {

struct CheckFailure {
  const CheckResult* check = nullptr;            // points into the verdict
  const Violation* violation = nullptr;          // likewise; null if the check names none
  ViolationClass type = ViolationClass::kOther;  // the violation's class, or else the default of the check's kind
};

// One for each violation of the check, without those that the faults excuse. A check that would fail if it were
// enforced keeps those too. A check without violations has one.
[[nodiscard]] std::vector<CheckFailure> failures(const CheckResult& check);
// Of the failed checks, in their order.
[[nodiscard]] std::vector<CheckFailure> failures(const Verdict& verdict);

}  // namespace chamber
