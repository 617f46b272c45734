// The loop of a search: it shares the cells and the time between new trials and the investigation of candidates.
#pragma once

#include "harness/explore/findings/finding.h"
#include "harness/explore/plan/planner.h"

namespace chamber::explore {

// Runs each trial in a new cell.
class TrialRunner {
 public:
  virtual ~TrialRunner() = default;
  virtual Result<void> start(const Record& record) = 0;
  // The next trial that ends, with its result and `took`. Nothing once elapsed() reaches `until`, or on an interrupt.
  virtual Result<std::optional<Record>> wait(Duration until) = 0;
  [[nodiscard]] virtual Duration elapsed() const = 0;
};

struct SearchOptions {
  Planning planning = {};
  Duration length{};
  std::size_t cells = 2;
  // After each trial, which is then the last of the records.
  std::function<Result<void>(const std::vector<Finding>&)> on_trial = {};
};

// Adds to `records`, which may be those of an earlier search. Trials that still run at the end are not recorded.
Result<void> search(const Space& space, const SearchOptions& options, TrialRunner& runner, Records& records);

}  // namespace chamber::explore
