#include "harness/check/noise/free_clients.h"

#include <algorithm>
#include <map>
#include <vector>

#include "harness/check/windows.h"
#include "harness/history/begun.h"

namespace chamber {
namespace {

// Less than this late is how threads wake up.
constexpr Duration kLate = std::chrono::milliseconds(1);

}  // namespace

FreeClients with_free_clients(const History& history) {
  std::map<std::uint16_t, std::vector<Instant>> answers;
  for (const Operation& operation : history.operations) {
    if (served(history, operation)) answers[operation.workload].push_back(operation.end);
  }
  for (auto& [workload, ends] : answers) std::ranges::sort(ends);

  FreeClients free{.history = history};
  free.history.operations.clear();
  for (Operation operation : history.operations) {
    const std::vector<Instant>& ends = answers[operation.workload];
    const auto next = std::ranges::upper_bound(ends, operation.intended);
    const Instant waited_until = has_begun(history, operation) ? operation.start : operation.end;
    const bool answering = next != ends.end() && *next < waited_until;
    if (waited_until - operation.intended <= kLate || !answering) {
      free.history.operations.push_back(operation);
      continue;
    }
    ++free.waited;
    if (!has_begun(history, operation)) continue;
    if (operation.end != kNever) {
      const Duration own = operation.end - operation.start;
      const Instant asked = served(history, operation) ? *next : operation.intended;
      operation.end = std::min(operation.end, asked + own);
    }
    operation.start = operation.intended;
    free.history.operations.push_back(operation);
  }
  free.history.sort();
  return free;
}

}  // namespace chamber
