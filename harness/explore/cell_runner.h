// Runs trials in real cells. Each cell belongs to a `chamber up --attached`, and each trial is a run in it, as with
// `chamber run --in`.
#pragma once

#include <deque>
#include <map>

#include "harness/explore/directory.h"
#include "harness/explore/search.h"
#include "harness/load/starvation_watch.h"
#include "harness/process/channel.h"
#include "harness/process/process.h"
#include "harness/process/run_folder.h"
#include "harness/session/options.h"
#include "scenarios/language/plan.h"

namespace chamber::explore {

// What comes before a scenario's path in the command that runs it.
[[nodiscard]] std::string run_command_of(const CommonOptions& common);

// One thread. The children and their cells end with it, also after SIGKILL.
class CellRunner final : public TrialRunner {
 public:
  CellRunner(const Space& space, const CommonOptions& common, const Directory& directory, Instant begin)
      : space_(space), common_(common), directory_(directory), begin_(begin) {}

  Result<void> start(const Record& record) override;
  Result<void> end_cell(int cell) override;
  Result<std::optional<Record>> wait(Duration until) override;
  [[nodiscard]] Duration elapsed() const override;
  [[nodiscard]] bool is_interrupted() const override;
  [[nodiscard]] bool has_spare_cpu() const override;

  // The numbers of the trials, and of the cells.
  [[nodiscard]] std::set<int> running() const;
  [[nodiscard]] std::set<int> cells() const;
  // Their runs have no verdict.
  Result<void> kill_all();

 private:
  struct Episode {
    Record record;
    language::Plan plan;
    Duration started;
    Duration limit;
    std::optional<RunFolder> folder = {};
    std::optional<Channel> channel = {};  // none: it waits for the bring-up
  };
  struct Cell {
    Process owner;
    std::optional<Episode> episode = {};
  };

  [[nodiscard]] Result<Process> spawn_cell(const Record& record) const;
  Result<void> begin_load(Episode& episode) const;
  // Nothing while the episode runs.
  Result<std::optional<TrialResult>> look_at(Cell& cell) const;
  [[nodiscard]] Result<TrialResult> judged(Episode& episode) const;
  [[nodiscard]] Result<TrialResult> without_verdict(const Record& record, const Error& why) const;
  void sample_cpu();

  const Space& space_;
  const CommonOptions& common_;
  const Directory& directory_;
  const Instant begin_;
  std::map<int, Cell> cells_;
  std::deque<std::pair<Duration, load::MachineTime>> cpu_;  // of the last seconds
  Duration last_cell_started_{};
};

}  // namespace chamber::explore
