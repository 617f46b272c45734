#include "harness/check/safety/failed_but_seen.h"

#include <algorithm>
#include <unordered_map>
#include <utility>
#include <vector>

#include "harness/check/linearizability/text_origins.h"

namespace chamber {
namespace {

bool puts(const Operation& operation) {
  switch (operation.function) {
    case Function::kWrite:
    case Function::kCas:
    case Function::kAppend:
    case Function::kAdd:
    case Function::kEnqueue:
      return true;
    default:
      return false;
  }
}

// What an operation showed its client, as far as the client knows.
std::vector<std::int64_t> values_shown(const History& history, const Operation& operation) {
  std::vector<std::int64_t> shown;
  if (operation.outcome != Outcome::kOk) return shown;
  if (operation.function == Function::kRead || operation.function == Function::kDequeue) {
    const auto list = history.payload_of(operation);
    shown.assign(list.begin(), list.end());
    if (list.empty() && operation.value) shown.push_back(*operation.value);
  } else if (operation.function == Function::kCas && operation.expected) {
    shown.push_back(*operation.expected);
  }
  return shown;
}

// By end: who saw it first says most of when it was done.
OperationList looks_by_end(std::span<const Operation* const> operations) {
  OperationList looks;
  for (const Operation* operation : operations) {
    if (operation->outcome == Outcome::kOk && (!puts(*operation) || operation->function == Function::kCas)) {
      looks.push_back(operation);
    }
  }
  std::stable_sort(looks.begin(), looks.end(), [](const Operation* a, const Operation* b) { return a->end < b->end; });
  return looks;
}

std::optional<FailedButSeen> find_value(const History& history, std::span<const Operation* const> operations) {
  struct Writers {
    bool others = false;
    const Operation* failed = nullptr;  // the first
  };
  std::unordered_map<std::int64_t, Writers> writers;
  for (const Operation* operation : operations) {
    if (!puts(*operation) || !operation->value) continue;
    Writers& those = writers[*operation->value];
    if (operation->outcome != Outcome::kFail) those.others = true;
    if (operation->outcome == Outcome::kFail && those.failed == nullptr) those.failed = operation;
  }
  for (const Operation* look : looks_by_end(operations)) {
    for (const std::int64_t value : values_shown(history, *look)) {
      const auto found = writers.find(value);
      if (found == writers.end() || found->second.others || found->second.failed == nullptr) continue;
      if (found->second.failed->start <= look->end) return FailedButSeen{look, {found->second.failed}};
    }
  }
  return std::nullopt;
}

// A text of which a part was put there by operations that failed, and which can't be made without them.
std::optional<FailedButSeen> find_text(const History& history, std::span<const Operation* const> operations) {
  OperationTexts texts(history);
  const OperationList looks = looks_by_end(operations);
  std::vector<std::string_view> reads;
  for (const Operation* look : looks) reads.push_back(texts.of(*look));
  const auto origins = [&](bool with_failed) {
    std::vector<TextOrigins::Piece> pieces;
    for (std::uint32_t i = 0; i < operations.size(); ++i) {
      const Operation& operation = *operations[i];
      if (!puts(operation) || (operation.outcome == Outcome::kFail && !with_failed)) continue;
      pieces.push_back({texts.of(operation), i, operation.function == Function::kAppend});
    }
    return TextOrigins(pieces, reads);
  };
  const TextOrigins without = origins(false);
  const TextOrigins with = origins(true);
  if (!without.known() || !with.known()) return std::nullopt;
  for (std::size_t i = 0; i < looks.size(); ++i) {
    if (without.read_states()[i] != SeenState::kNone || with.read_states()[i] == SeenState::kNone) continue;
    FailedButSeen found{looks[i], {}};
    for (std::uint32_t state = with.read_states()[i]; state != SeenState::kNone;
         state = with.states()[state].previous) {
      const std::uint32_t entry = with.states()[state].entry;
      if (entry != SeenState::kNone && operations[entry]->outcome == Outcome::kFail) {
        found.failed.push_back(operations[entry]);
      }
    }
    std::reverse(found.failed.begin(), found.failed.end());
    const bool in_time = std::all_of(found.failed.begin(), found.failed.end(),
                                     [&](const Operation* failed) { return failed->start <= looks[i]->end; });
    if (in_time) return found;
  }
  return std::nullopt;
}

}  // namespace

std::optional<FailedButSeen> find_failed_but_seen(const History& history, Model model,
                                                  std::span<const Operation* const> operations) {
  const bool any = std::any_of(operations.begin(), operations.end(), [](const Operation* operation) {
    return operation->outcome == Outcome::kFail && puts(*operation);
  });
  if (!any) return std::nullopt;
  return model == Model::kKv ? find_text(history, operations) : find_value(history, operations);
}

}  // namespace chamber
