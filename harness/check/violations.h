// How a check fills in CheckResult::violations. Each call counts one more of its class, and widens its period.
#pragma once

#include <string>
#include <vector>

#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

struct QuotedOperation {
  std::string words;  // before it: "lost: "
  const Operation* operation = nullptr;
};

// The reference is valid until the next call.
Violation& add_violation(CheckResult& result, ViolationClass type);
Violation& add_violation(CheckResult& result, ViolationClass type, const History& history, Instant from, Instant until);
// The first operation is the wrong one, and gives the period and the node. The others show why it is wrong.
Violation& add_violation(CheckResult& result, ViolationClass type, const History& history,
                         const std::vector<QuotedOperation>& operations);
// The same, and a finding in the evidence with a line for each operation.
Violation& report_violation(CheckResult& result, ViolationClass type, const History& history,
                            const std::vector<QuotedOperation>& operations);

// Whether the gravest failure of `first` is in `again` too: in the same check, and of the same class.
[[nodiscard]] bool has_same_failure(const Verdict& first, const Verdict& again);

// Adds what a check found in another part of the history.
void merge_violations(CheckResult& result, const std::vector<Violation>& more);

}  // namespace chamber
