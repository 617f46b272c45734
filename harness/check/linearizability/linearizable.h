// Whether each key's operations took effect at one moment each, between their start and their end.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "harness/check/limits.h"
#include "harness/check/linearizability/model_steps.h"
#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

// What a key's operations are operations on.
enum class Model : std::uint8_t {
  kRegister,  // read, write, cas, delete; at first nothing is there
  kKv,        // read, write, append of texts; at first "", which is nothing (Porcupine's own test model)
  kSet,       // add, remove, read of all elements; at first none
  kQueue,     // enqueue, dequeue; first in, first out; at first empty
  // Transactions that write and read values, each at one moment: all registers of a history that bear one
  // Operation::key are looked at together. At first nothing is there.
  kMultiRegister,
};

[[nodiscard]] std::string_view to_string(Model model);
[[nodiscard]] std::optional<Model> model_from(std::string_view text);

struct LinearizableOptions {
  std::string workload = {};  // "": all operations
  Model model = Model::kRegister;
  Limits limits = {};
  std::uint64_t least_operations = 1;  // fewer that are ok: inconclusive
  RealTime time = RealTime::kCounts;  // kIsFree, for kMultiRegister alone: any order will do, as serializability has it
  // The most that a fail takes beyond the verdict, to find the fewest operations that show it; it gives up far earlier
  // where that is hard. Whatever it finds, and whatever limits it reaches, the verdict stands.
  Duration explanation = std::chrono::seconds(5);
  // For registers with final reads. A written key without one makes a pass inconclusive, and the evidence of a lost
  // write says when it vanished.
  bool accounts_for_writes = false;
};

// pass: every key has an order. fail: a key has none; the shortest prefix of its history that has none and the
// operations that conflict are in evidence and drawing, or the failed operation whose effect was seen. inconclusive: a
// limit was reached, nothing was read, too few operations, or a function or a value that the model doesn't have. Keys
// are judged in parallel and in turns; the answer, and which of several wrong keys is shown, doesn't depend on how many
// threads there are.
[[nodiscard]] CheckResult check_linearizable(const History& history, const LinearizableOptions& options);

}  // namespace chamber
