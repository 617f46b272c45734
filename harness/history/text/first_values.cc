#include "harness/history/text/first_values.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "harness/history/transaction.h"

namespace chamber {
namespace {

// One operation's dealings with one register.
struct Touch {
  std::uint64_t key = 0;
  bool writes = false;
  std::optional<std::int64_t> value;  // none: nothing, where it looked; where it wrote, what was there is gone
};

bool looks_into(const Operation& operation) {
  return operation.outcome == Outcome::kOk;
}

void touches_of_transaction(const History& history, const Operation& operation, std::vector<Touch>& touches) {
  const auto wrote = [&](std::uint64_t key) {
    return std::any_of(touches.begin(), touches.end(),
                       [&](const Touch& touch) { return touch.writes && touch.key == key; });
  };
  TransactionReader reader(history.payload_of(operation));
  for (auto micro_op = reader.next(); micro_op; micro_op = reader.next()) {
    const bool writes = micro_op->kind == MicroOp::Kind::kWrite;
    if (!writes && (!micro_op->known || !looks_into(operation) || wrote(micro_op->key))) continue;
    const auto value = micro_op->values.empty() ? std::nullopt : std::optional(micro_op->values[0]);
    touches.push_back({micro_op->key, writes, value});
  }
}

void touches_of(const History& history, const Operation& operation, std::vector<Touch>& touches) {
  touches.clear();
  switch (operation.function) {
    case Function::kTxn:
      return touches_of_transaction(history, operation, touches);
    case Function::kCas:
      if (looks_into(operation)) touches.push_back({0, false, operation.expected});
      [[fallthrough]];
    case Function::kWrite:
    case Function::kDelete:
      touches.push_back({0, true, operation.value});
      return;
    default:
      if (looks_into(operation) && operation.payload_size == 0) touches.push_back({0, false, operation.value});
  }
}

// The key of the operation, and that within its transaction.
using Place = std::pair<std::uint64_t, std::uint64_t>;
struct PlaceHash {
  std::size_t operator()(const Place& place) const {
    constexpr std::uint64_t kSpread = 0x9E3779B97F4A7C15;
    return place.first * kSpread + place.second;
  }
};

struct Register {
  Instant written = kNever;                          // the first end of a write that was ok
  bool was_empty = false;                            // as somebody saw who began before that
  std::unordered_map<std::int64_t, Instant> sights;  // of each value that may have been the first: the earliest end
};

// Of those that held something at first, that.
std::vector<std::pair<Place, std::int64_t>> first_values(const History& history, bool transactions) {
  std::unordered_map<Place, Register, PlaceHash> registers;
  std::vector<Touch> touches;
  const auto each = [&](auto&& visit) {
    for (const Operation& operation : history.operations) {
      touches_of(history, operation, touches);
      for (const Touch& touch : touches) visit(operation, touch, registers[{operation.key, touch.key}]);
    }
  };
  each([](const Operation& operation, const Touch& touch, Register& its) {
    if (touch.writes && operation.outcome == Outcome::kOk) its.written = std::min(its.written, operation.end);
  });
  each([](const Operation& operation, const Touch& touch, Register& its) {
    if (touch.writes || operation.start >= its.written) return;
    its.was_empty = its.was_empty || !touch.value;
    if (!touch.value) return;
    const auto sight = its.sights.emplace(*touch.value, operation.end).first;
    sight->second = std::min(sight->second, operation.end);
  });
  each([](const Operation& operation, const Touch& touch, Register& its) {
    if (!touch.writes || !touch.value) return;
    const auto sight = its.sights.find(*touch.value);
    if (sight != its.sights.end() && operation.start < sight->second) its.sights.erase(sight);
  });
  std::vector<std::pair<Place, std::int64_t>> first;
  for (const auto& [place, its] : registers) {
    // A register's read that shows nothing knows nothing; a transaction's does.
    if (its.sights.empty() || (transactions && its.was_empty)) continue;
    const auto earliest = std::min_element(its.sights.begin(), its.sights.end(),
                                           [](const auto& a, const auto& b) { return a.second < b.second; });
    first.emplace_back(place, earliest->first);
  }
  std::sort(first.begin(), first.end());
  return first;
}

}  // namespace

std::vector<std::string> assume_first_values(History& history, Instant at) {
  constexpr std::size_t kMostLines = 3;
  std::uint32_t process = 0;
  for (const Operation& operation : history.operations) process = std::max(process, operation.process);
  const bool transactions = !history.operations.empty() && history.operations[0].function == Function::kTxn;
  std::vector<std::string> lines;
  const auto first = first_values(history, transactions);
  for (const auto& [place, value] : first) {
    Operation write;
    write.intended = write.start = at;
    write.end = at + Duration(1);
    write.process = ++process;
    write.key = place.first;
    write.function = transactions ? Function::kTxn : Function::kWrite;
    write.outcome = Outcome::kOk;
    if (transactions) {
      std::vector<std::int64_t> words;
      append_micro_op(words, MicroOp::Kind::kWrite, place.second, std::span(&value, 1));
      history.set_payload(write, words);
    } else {
      write.value = value;
    }
    history.operations.push_back(write);
    if (lines.size() == kMostLines) continue;
    lines.push_back(fmt::format("key {} is assumed to start with {}: that value was read but never written",
                                history.key_text(transactions ? place.second : place.first),
                                history.value_text(value)));
  }
  if (first.size() > kMostLines) lines.push_back(fmt::format("… {} such keys in all", first.size()));
  return lines;
}

}  // namespace chamber
