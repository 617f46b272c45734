#include "harness/check/safety/rollback.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <vector>

#include "harness/check/steps/step_notes.h"
#include "harness/check/violations.h"
#include "harness/check/windows.h"

namespace chamber {
namespace {

// Drops the reads that match, and makes the outcome of such writes unknown.
void forget(History& history, const std::function<bool(const Operation&)>& matches) {
  std::erase_if(history.operations,
                [&](const Operation& operation) { return is(operation, Which::kReads) && matches(operation); });
  std::erase_if(history.probes, matches);  // some checks take them for reads
  for (Operation& operation : history.operations) {
    if (operation.outcome == Outcome::kOk && matches(operation)) operation.outcome = Outcome::kUnknown;
  }
}

bool is_in_any(std::span<const Window> windows, const Operation& operation) {
  return std::ranges::any_of(windows, [&](const Window& one) { return one.overlaps(operation.start, operation.end); });
}

// `undone`: the times whose writes the earlier periods may have taken back.
History part_between(History history, std::span<const Window> undone, const Window* later) {
  if (later != nullptr) {
    std::erase_if(history.operations, [&](const Operation& operation) { return operation.start >= later->from; });
    forget(history, [&](const Operation& operation) { return operation.end >= later->from; });
  }
  if (undone.empty()) return history;
  forget(history, [&](const Operation& operation) { return is_in_any(undone, operation); });
  // Vault compares versions, and after a rollback a version that a client knows can belong to another value.
  for (Operation& operation : history.operations) {
    if (operation.function != Function::kCas) continue;
    operation.function = Function::kWrite;
    operation.expected.reset();
  }
  return history;
}

// A write of unknown outcome may take effect at any later time, but one that a restore may have taken back cannot
// return after it. So if its value was read, it took effect by the end of that restore.
History with_surviving_writes(History part, std::span<const Window> undone) {
  std::set<std::tuple<std::uint16_t, std::uint64_t, std::int64_t>> read;
  for (const Operation& operation : part.operations) {
    if (operation.function == Function::kRead && operation.outcome == Outcome::kOk && operation.value)
      read.emplace(operation.workload, operation.key, *operation.value);
  }
  for (Operation& write : part.operations) {
    const bool was_acknowledged = write.outcome == Outcome::kUnknown && write.error == 0 && write.end != kNever;
    if (write.function != Function::kWrite || !was_acknowledged || !write.value || !is_in_any(undone, write)) continue;
    if (!read.contains({write.workload, write.key, *write.value})) continue;
    const Operation recorded = write;
    for (const Window& window : undone) {
      if (window.overlaps(recorded.start, recorded.end)) write.end = std::max(write.end, window.to);
    }
    write.outcome = Outcome::kOk;
  }
  return part;
}

// `undone` has an element for each period.
CheckResult check_parts(const History& history, const std::vector<Window>& periods, std::span<const Window> undone,
                        const std::function<CheckResult(const History&)>& check) {
  if (periods.empty()) return check(history);
  std::optional<CheckResult> failed;
  CheckResult part;
  for (std::size_t i = 0; i <= periods.size(); ++i) {
    const Window* const later = i < periods.size() ? &periods[i] : nullptr;
    part = check(part_between(history, undone.first(i), later));
    part.summary = fmt::format("{}: {}", later != nullptr ? "before " + later->what : "after " + periods.back().what,
                               part.summary);
    if (part.judgement != Judgement::kFail) continue;
    if (!failed) {
      failed = part;
      continue;
    }
    // A failure that the stack allows must not hide one that it does not.
    if (!failed->not_enforced.empty() && part.not_enforced.empty()) std::swap(*failed, part);
    merge_violations(*failed, part.violations);
  }
  return failed.value_or(part);
}

}  // namespace

CheckResult check_outside(const History& history, const std::vector<Window>& periods,
                          const std::function<CheckResult(const History&)>& check, Instant safe_before) {
  std::vector<Window> undone = periods;
  for (Window& window : undone) window.from = safe_before;
  return check_parts(history, periods, undone, check);
}

CheckResult check_around_steps(const History& history, const std::vector<StepRollback>& rollbacks,
                               const std::string& workload, const std::function<CheckResult(const History&)>& check) {
  const std::vector<FaultRecord> faults = fault_records(history);
  const std::vector<StepNote> ran = step_notes(history);
  std::vector<Window> periods;
  std::vector<Window> undone;
  for (const FaultRecord& fault : faults) {
    const auto rollback = std::ranges::find(rollbacks, fault.index, &StepRollback::by);
    // A step that never ran took nothing back.
    if (rollback == rollbacks.end() || std::ranges::count(ran, fault.index, &StepNote::fault) == 0) continue;
    const auto earlier = std::ranges::find(faults, rollback->to, &FaultRecord::index);
    if (earlier == faults.end()) continue;
    periods.push_back(fault);
    undone.push_back({std::min(earlier->from, fault.from), fault.to, earlier->what});
  }
  if (periods.empty()) return check(history);
  CheckResult result = check_parts(history, periods, undone,
                                   [&](const History& part) { return check(with_surviving_writes(part, undone)); });
  result.rolled_back_by = periods.front().what;
  const auto excused = std::ranges::count_if(operations_of(history, workload), [&](const Operation* operation) {
    return operation->outcome == Outcome::kOk && is(*operation, Which::kWrites) && is_in_any(undone, *operation);
  });
  result.summary += fmt::format("; {} acknowledged writes since {} may have been rolled back on purpose", excused,
                                undone.front().what);
  return result;
}

CheckResult check_around_rollback(const History& history, const std::string& fault_kind,
                                  const std::function<CheckResult(const History&)>& check) {
  const std::vector<Window> rollbacks = fault_windows(history, fault_kind);
  CheckResult result = check_outside(history, rollbacks, check);
  if (!rollbacks.empty()) result.rolled_back_by = fault_kind;
  return result;
}

}  // namespace chamber
