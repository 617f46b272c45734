#include "harness/check/safety/rollback.h"

#include <fmt/format.h>

#include <vector>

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
  const Window* earlier = nullptr;
  for (const Window& later : periods) {
    CheckResult result = check(part_between(history, earlier, &later, safe_before));
    if (result.judgement == Judgement::kFail) {
      result.summary = fmt::format("before {}: {}", later.what, result.summary);
      return result;
    }
    earlier = &later;
  }
  CheckResult result = check(part_between(history, earlier, nullptr, safe_before));
  result.summary = fmt::format("after {}: {}", periods.back().what, result.summary);
  return result;
}

CheckResult check_around_rollback(const History& history, const std::string& fault_kind,
                                  const std::function<CheckResult(const History&)>& check) {
  std::vector<Window> rollbacks = fault_windows(history);
  std::erase_if(rollbacks, [&](const Window& fault) { return !is_of_kind(fault, fault_kind); });
  return check_outside(history, rollbacks, check);
}

}  // namespace chamber
