// For how long reads showed each acknowledged write, and when one first missed it.
#pragma once

#include <string>
#include <vector>

#include "harness/history/history.h"

namespace chamber {

struct WriteLife {
  Operation write;          // or one step of a transaction, with the times of that
  Instant alive;            // it still existed then; kNever if a final read showed it
  Instant missed = kNever;  // it was gone by then

  [[nodiscard]] bool is_lost() const { return missed != kNever; }
};

// By acknowledgement. An element is lost when the last read of its key lacks it, and a write when a read shows what it
// had certainly replaced. Empty for a workload whose writes cannot be told apart by a read, such as transfers.
[[nodiscard]] std::vector<WriteLife> write_lives(const History& history, const std::string& workload);

}  // namespace chamber
