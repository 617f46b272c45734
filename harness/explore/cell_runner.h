// Runs each trial's scenario with a `chamber run` of its own, as a user would run the finding.
#pragma once

#include <list>

#include "harness/explore/directory.h"
#include "harness/explore/search.h"
#include "harness/process/process.h"
#include "harness/session/options.h"

namespace chamber::explore {

// One thread. The children and their cells end with it, also after SIGKILL.
class CellRunner final : public TrialRunner {
 public:
  CellRunner(const Space& space, const CommonOptions& common, const Directory& directory, Instant begin)
      : space_(space), common_(common), directory_(directory), begin_(begin) {}

  Result<void> start(const Record& record) override;
  Result<std::optional<Record>> wait(Duration until) override;
  [[nodiscard]] Duration elapsed() const override;

  [[nodiscard]] std::set<int> running() const;
  // Their runs have no verdict.
  Result<void> kill_all();

 private:
  struct Child {
    Record record;
    Process process;
    Duration started;
    Duration limit;
  };

  [[nodiscard]] Result<TrialResult> result_of(const Record& record, const ExitStatus& status) const;

  const Space& space_;
  const CommonOptions& common_;
  const Directory& directory_;
  const Instant begin_;
  std::list<Child> children_;
};

}  // namespace chamber::explore
