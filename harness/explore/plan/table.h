// The classes of faults that a search walks through. Moves that hit the same node in the same way share a row.
#pragma once

#include "harness/explore/plan/space.h"

namespace chamber::explore {

// A trial has one of them.
using Alternatives = std::vector<const Move*>;

// Of the second fault of a pair.
enum class Overlap : std::uint8_t { kNone, kEndsLast, kEndsFirst, kAny };

struct Row {
  std::string name;  // "stop vault.leader, then cut vault.leader"
  Stage stage = Stage::kSingle;
  int tier = 0;  // a lower one is tried earlier
  std::vector<Alternatives> faults = {};
  Overlap overlap = Overlap::kNone;
  bool is_long = false;                   // the fault outlasts most timeouts
  std::string event = {};                 // that starts the last fault
  const RunbookMoment* moment = nullptr;  // likewise
};

// It points into `space`. The order is the same for every seed.
[[nodiscard]] std::vector<Row> table_of(const Space& space);

}  // namespace chamber::explore
