#include "harness/history/text/suspicions.h"

#include <fmt/format.h>

#include <optional>
#include <unordered_map>

#include "harness/history/transaction.h"

namespace chamber {
namespace {

// One value under one key.
struct KeyValue {
  std::uint64_t key = 0;
  std::int64_t value = 0;
  bool operator==(const KeyValue&) const = default;
};

struct KeyValueHash {
  std::size_t operator()(const KeyValue& place) const {
    constexpr std::uint64_t kOdd = 0x9E3779B97F4A7C15;
    return std::hash<std::uint64_t>()((place.key * kOdd) ^ static_cast<std::uint64_t>(place.value));
  }
};

template <typename Visit>
void each_written(const History& history, const Operation& operation, const Visit& visit) {
  switch (operation.function) {
    case Function::kTxn: {
      TransactionReader reader(history.payload_of(operation));
      for (auto micro_op = reader.next(); micro_op; micro_op = reader.next()) {
        const bool writes = micro_op->kind == MicroOp::Kind::kWrite || micro_op->kind == MicroOp::Kind::kAppend;
        if (writes) visit(KeyValue{micro_op->key, micro_op->values[0]});
      }
      return;
    }
    case Function::kWrite:
    case Function::kCas:
    case Function::kAppend:
    case Function::kAdd:
    case Function::kEnqueue:
      if (operation.value) visit(KeyValue{operation.key, *operation.value});
      return;
    default:
      return;
  }
}

template <typename Visit>
void each_seen(const History& history, const Operation& operation, const Visit& visit) {
  if (operation.outcome != Outcome::kOk) return;
  if (operation.function == Function::kTxn) {
    TransactionReader reader(history.payload_of(operation));
    for (auto micro_op = reader.next(); micro_op; micro_op = reader.next()) {
      const bool reads = micro_op->kind == MicroOp::Kind::kRead || micro_op->kind == MicroOp::Kind::kReadList;
      for (const std::int64_t value : micro_op->values) {
        if (reads) visit(KeyValue{micro_op->key, value});
      }
    }
    return;
  }
  if (operation.function == Function::kCas && operation.expected) visit(KeyValue{operation.key, *operation.expected});
  if (operation.function != Function::kRead && operation.function != Function::kDequeue) return;
  if (operation.value) visit(KeyValue{operation.key, *operation.value});
  for (const std::int64_t value : history.payload_of(operation)) visit(KeyValue{operation.key, value});
}

struct Failed {
  std::size_t operation = 0;
  bool is_only = true;  // nobody else may have written that value
  std::optional<std::size_t> seen_by;
};

}  // namespace

std::vector<std::string> suspicions_of(const History& history,
                                       const std::function<std::string(std::size_t)>& place_of) {
  constexpr std::size_t kMostLines = 3;
  const std::vector<Operation>& operations = history.operations;
  std::unordered_map<KeyValue, Failed, KeyValueHash> failed;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (operations[i].outcome != Outcome::kFail) continue;
    each_written(history, operations[i], [&](const KeyValue& place) { failed.emplace(place, Failed{i, true, {}}); });
  }
  if (failed.empty()) return {};
  for (const Operation& operation : operations) {
    if (operation.outcome == Outcome::kFail) continue;
    each_written(history, operation, [&](const KeyValue& place) {
      if (const auto found = failed.find(place); found != failed.end()) found->second.is_only = false;
    });
  }
  std::vector<std::string> lines;
  std::size_t count = 0;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    each_seen(history, operations[i], [&](const KeyValue& place) {
      const auto found = failed.find(place);
      if (found == failed.end() || !found->second.is_only || found->second.seen_by) return;
      found->second.seen_by = i;
      if (++count > kMostLines) return;
      const Operation& write = operations[found->second.operation];
      const std::string error = write.error == 0 ? "" : fmt::format(" ({})", history.name(write.error));
      lines.push_back(fmt::format("{}: {} is recorded as failed{}, but its value was seen at {}",
                                  place_of(found->second.operation), history.call(write), error, place_of(i)));
    });
  }
  if (count > kMostLines) lines.push_back(fmt::format("… {} such values in all", count));
  if (count > 0) {
    lines.emplace_back(
        "record an operation as failed only if it was certainly not applied; after a timeout or a lost connection its "
        "outcome is unknown (in EDN :info)");
  }
  return lines;
}

}  // namespace chamber
