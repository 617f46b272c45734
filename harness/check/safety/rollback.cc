#include "harness/check/safety/rollback.h"

#include <fmt/format.h>

#include <optional>
#include <vector>

#include "harness/check/violations.h"
#include "harness/check/windows.h"

namespace chamber {
namespace {

// Drops the reads that match, and makes the outcome of such writes unknown.
void forget(History& history, const std::function<bool(const Operation&)>& matches) {
  std::erase_if(history.operations,
                [&](const Operation& operation) { return is(operation, Which::kReads) && matches(operation); });
  for (Operation& operation : history.operations) {
    if (operation.outcome == Outcome::kOk && matches(operation)) operation.outcome = Outcome::kUnknown;
  }
}

History part_between(History history, const Window* earlier, const Window* later, Instant safe_before) {
  if (later != nullptr) {
    std::erase_if(history.operations, [&](const Operation& operation) { return operation.start >= later->from; });
    forget(history, [&](const Operation& operation) { return operation.end >= later->from; });
  }
  if (earlier == nullptr) return history;
  forget(history,
         [&](const Operation& operation) { return operation.start <= earlier->to && operation.end >= safe_before; });
  // Vault compares versions, and after a rollback a version that a client knows can belong to another value.
  for (Operation& operation : history.operations) {
    if (operation.function != Function::kCas) continue;
    operation.function = Function::kWrite;
    operation.expected.reset();
  }
  return history;
}

}  // namespace

CheckResult check_outside(const History& history, const std::vector<Window>& periods,
                          const std::function<CheckResult(const History&)>& check, Instant safe_before) {
  if (periods.empty()) return check(history);
  std::optional<CheckResult> failed;
  CheckResult part;
  for (std::size_t i = 0; i <= periods.size(); ++i) {
    const Window* const later = i < periods.size() ? &periods[i] : nullptr;
    part = check(part_between(history, i > 0 ? &periods[i - 1] : nullptr, later, safe_before));
    part.summary = fmt::format("{}: {}", later != nullptr ? "before " + later->what : "after " + periods.back().what,
                               part.summary);
    if (part.judgement != Judgement::kFail) continue;
    if (failed) {
      merge_violations(*failed, part.violations);
    } else {
      failed = part;
    }
  }
  return failed.value_or(part);
}

CheckResult check_around_rollback(const History& history, const std::string& fault_kind,
                                  const std::function<CheckResult(const History&)>& check) {
  const std::vector<Window> rollbacks = fault_windows(history, fault_kind);
  CheckResult result = check_outside(history, rollbacks, check);
  if (!rollbacks.empty()) result.rolled_back_by = fault_kind;
  return result;
}

}  // namespace chamber
