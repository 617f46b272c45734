// Chooses the next trial of a search. The choice depends only on the seed and the records, so a search can resume from
// them.
#pragma once

#include "harness/explore/plan/draw.h"

namespace chamber::explore {

// Trials with these faults and settings are not drawn any more.
struct Avoided {
  std::vector<std::string> combination;
  std::vector<std::string> settings = {};
};

struct Planning {
  std::uint64_t seed = 0;
  int shard = 1;
  int shards = 1;
};

// Where the next trial is to run.
struct Opening {
  const Record* first_in_cell = nullptr;  // null: in a new cell
  Duration longest = Duration::max();     // of its load
  std::vector<Avoided> avoided = {};
};

class Planner {
 public:
  virtual ~Planner() = default;
  // Without its number and cell. Nothing if no trial that is due fits, or if the running ones must end first.
  [[nodiscard]] virtual std::optional<Record> next(const Opening& opening, const Records& ended,
                                                   const Records& running) = 0;
};

// Tries each row of the table once before any twice. `space` must outlive it.
class TablePlanner final : public Planner {
 public:
  TablePlanner(const Space& space, const Planning& planning);

  [[nodiscard]] std::optional<Record> next(const Opening& opening, const Records& ended,
                                           const Records& running) override;
  // Those of this shard, in the order of the first pass. Some may turn out to have no trial.
  [[nodiscard]] const std::vector<Row>& rows() const { return rows_; }

 private:
  const Space& space_;
  const Random random_;
  std::vector<Row> rows_;
};

enum class Baseline : std::uint8_t { kOpen, kUsable, kDropped };
// A variant is dropped when it twice does not pass without a fault.
[[nodiscard]] Baseline baseline_of(const std::string& variant, const Records& ended);

// Whether a cell can take another trial. A load may fail to start a second time, for example because of a sign-up.
[[nodiscard]] bool shares_cells(const Space& space, const Records& ended);

// Each of the space's variants is in it with a chance of one half.
[[nodiscard]] Trial any_variant(const Space& space, Random& random);

}  // namespace chamber::explore
