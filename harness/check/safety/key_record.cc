#include "harness/check/safety/key_record.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "harness/check/windows.h"
#include "harness/history/transaction.h"

namespace chamber {
namespace {

void add_steps(const History& history, const Operation& transaction, History& steps) {
  std::set<std::uint64_t> written;
  TransactionReader reader(history.payload_of(transaction));
  for (auto step = reader.next(); step; step = reader.next()) {
    Operation operation = transaction;
    operation.key = step->key;
    operation.payload_size = 0;
    const bool reads = step->kind == MicroOp::Kind::kRead || step->kind == MicroOp::Kind::kReadList;
    // A read of the transaction's own write says nothing about other transactions.
    if (!step->known || (step->kind == MicroOp::Kind::kRead && written.contains(step->key))) continue;
    if (reads) {
      operation.function = Function::kRead;
    } else {
      operation.function = step->kind == MicroOp::Kind::kAppend ? Function::kAppend : Function::kWrite;
      written.insert(step->key);
    }
    if (step->kind == MicroOp::Kind::kReadList) {
      steps.set_payload(operation, step->values);
    } else if (!step->values.empty()) {
      operation.value = step->values.front();
    }
    steps.operations.push_back(operation);
  }
}

}  // namespace

bool KeyRecord::lacks_final_read() const {
  bool written = false;
  Instant acknowledged = Instant::min();
  for (const auto* changes : {&elements, &writes}) {
    for (const Operation* change : *changes) {
      written = written || change->outcome != Outcome::kFail;
      if (change->outcome == Outcome::kOk) acknowledged = std::max(acknowledged, change->end);
    }
  }
  return written &&
         std::ranges::none_of(reads, [&](const Operation* read) { return read->final && read->start >= acknowledged; });
}

std::optional<History> transaction_steps(const History& history, std::string_view workload) {
  History steps;
  for (const Operation* operation : operations_of(history, workload)) {
    if (operation->function == Function::kTxn) add_steps(history, *operation, steps);
  }
  if (steps.operations.empty()) return std::nullopt;
  steps.names = history.names;
  steps.texts = history.texts;
  steps.origin = history.origin;
  return steps;
}

std::vector<QuotedOperation> when_vanished(const History& history, const KeyRecord& record, const Operation& write,
                                           const Operation& missed_by) {
  const auto instead = missed_by.function == Function::kCas ? missed_by.expected : missed_by.value;
  const auto is_good = [&](const Operation& read) {
    return record.holds_list() ? std::ranges::contains(elements_of(history, read), write.value) : read.value != instead;
  };
  const Operation* good = nullptr;
  for (const Operation* read : record.reads) {
    if (read->start > write.end && read->start < missed_by.start && is_good(*read)) good = read;
  }
  const Operation* denial = &missed_by;
  for (const auto* reads : {&record.reads, &record.denials}) {
    const auto next =
        std::ranges::upper_bound(*reads, good == nullptr ? write.end : good->start, {}, &Operation::start);
    if (next != reads->end() && (*next)->start < denial->start) denial = *next;
  }
  std::vector<QuotedOperation> story = {{"lost: ", &write}};
  if (good != nullptr) story.push_back({"last good read: ", good});
  story.push_back({"first missed by: ", denial});
  return story;
}

std::map<std::uint64_t, KeyRecord> records_by_key(const History& history, std::string_view workload) {
  return records_by_key(history, operations_of(history, workload));
}

std::map<std::uint64_t, KeyRecord> records_by_key(const History& history,
                                                  std::span<const Operation* const> operations) {
  std::map<std::uint64_t, KeyRecord> records;
  for (const Operation* operation : operations) {
    switch (operation->function) {
      case Function::kAppend:
      case Function::kAdd:
      case Function::kEnqueue:
        (operation->value ? records[operation->key].elements : records[operation->key].nameless).push_back(operation);
        break;
      case Function::kWrite:
      case Function::kCas:
      case Function::kDelete:
        records[operation->key].writes.push_back(operation);
        break;
      case Function::kRemove:
      case Function::kDequeue:
        records[operation->key].removals.push_back(operation);
        break;
      case Function::kRead:
        if (operation->outcome == Outcome::kOk) records[operation->key].reads.push_back(operation);
        if (history.name(operation->error) == kDeniedObject) records[operation->key].denials.push_back(operation);
        break;
      default:
        break;
    }
  }
  return records;
}

std::optional<std::string> why_unjudged(const History& history, std::uint64_t key, const KeyRecord& record) {
  if (!record.removals.empty()) {
    return fmt::format("elements are removed from key {}, so a missing element is not necessarily lost",
                       history.key_text(key));
  }
  if (record.nameless.empty()) return std::nullopt;
  return fmt::format("an element without a value cannot be tracked: {}", history.describe(*record.nameless.front()));
}

std::vector<std::int64_t> elements_of(const History& history, const Operation& read) {
  const auto payload = history.payload_of(read);
  auto elements = std::ranges::to<std::vector<std::int64_t>>(payload);
  if (elements.empty() && read.value) elements.push_back(*read.value);
  return elements;
}

ValueTimes::ValueTimes(const KeyRecord& record) {
  times_[std::nullopt] = {Instant::min(), Instant::min(), true};
  for (const Operation* write : record.writes) {
    const bool deletes = write->function == Function::kDelete;
    Times& times = times_[deletes ? std::nullopt : write->value];
    if (write->outcome == Outcome::kFail) continue;
    times.possible = true;
    times.first_start = std::min(times.first_start, write->start);
    times.last_end = std::max(times.last_end, write->outcome == Outcome::kOk ? write->end : kNever);
  }
}

const ValueTimes::Times* ValueTimes::find(std::optional<std::int64_t> value) const {
  const auto found = times_.find(value);
  return found == times_.end() ? nullptr : &found->second;
}

}  // namespace chamber
