// The loop of a search: it shares the cells and the time between new trials and the investigation of candidates.
#pragma once

#include "harness/explore/findings/finding.h"
#include "harness/explore/plan/planner.h"

namespace chamber::explore {

// The most trials in one cell. After more, a failure would have too many possible causes.
inline constexpr int kTrialsOfCell = 6;

// Runs trials in cells, one at a time in each.
class TrialRunner {
 public:
  virtual ~TrialRunner() = default;
  // It starts the record's cell if that is new.
  virtual Result<void> start(const Record& record) = 0;
  // It runs no trial.
  virtual Result<void> end_cell(int cell) = 0;
  // The next trial that ends, with its result and `took`. Nothing once elapsed() reaches `until`.
  virtual Result<std::optional<Record>> wait(Duration until) = 0;
  [[nodiscard]] virtual Duration elapsed() const = 0;
  [[nodiscard]] virtual bool is_interrupted() const = 0;
  // Whether the machine could carry one more cell now.
  [[nodiscard]] virtual bool has_spare_cpu() const = 0;
};

struct SearchOptions {
  Duration length{};
  std::size_t cells = 2;
  bool adds_cells = false;  // while the runner has spare CPU
  // After each trial, which is then the last of the records.
  std::function<Result<void>(const std::vector<Finding>&)> on_trial = {};
};

// Adds to `records`, which may be those of an earlier search. Trials that still run at the end are not recorded, and
// their cells are not ended.
Result<void> search(const Space& space, const SearchOptions& options, Planner& planner, TrialRunner& runner,
                    Records& records);

}  // namespace chamber::explore
