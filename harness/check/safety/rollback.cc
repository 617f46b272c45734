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

}  // namespace

CheckResult check_around_rollback(const History& history, const std::string& fault_kind,
                                  const std::function<CheckResult(const History&)>& check) {
  std::vector<Window> rollbacks = fault_windows(history);
  std::erase_if(rollbacks, [&](const Window& fault) { return !is_of_kind(fault, fault_kind); });
  if (rollbacks.empty()) return check(history);
  const Instant from = rollbacks.front().from;
  const Instant to = rollbacks.back().to;

  History before = history;
  std::erase_if(before.operations, [&](const Operation& operation) { return operation.start >= from; });
  forget(before, [&](const Operation& operation) { return operation.end >= from; });
  if (CheckResult result = check(before); result.judgement == Judgement::kFail) {
    result.summary = fmt::format("before {}: {}", fault_kind, result.summary);
    return result;
  }

  History after = history;
  forget(after, [&](const Operation& operation) { return operation.start <= to; });
  // Vault compares versions, and after a rollback a version that a client knows can belong to another value.
  for (Operation& operation : after.operations) {
    if (operation.function != Function::kCas) continue;
    operation.function = Function::kWrite;
    operation.expected.reset();
  }
  CheckResult result = check(after);
  result.summary = fmt::format("after {}: {}", fault_kind, result.summary);
  return result;
}

}  // namespace chamber
