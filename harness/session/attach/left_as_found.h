// Compares the health of an attached platform after a run with its health before.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "fixtures/platform/examination.h"
#include "fixtures/platform/platform.h"
#include "harness/check/verdict.h"
#include "harness/session/attach/attached_platform.h"

namespace chamber {

// Everything that it is given must outlive it.
class LeftAsFound {
 public:
  LeftAsFound(const AttachedPlatform& attached, Platform& platform) : attached_(attached), platform_(platform) {}

  // An error when a node of one of the components that faults will hit is not healthy.
  Result<void> examine_before(const std::set<std::string>& hit, const ExaminationOptions& options);

  // The check `left as found`. A failure blocks later runs. After a stop request it takes one last look.
  [[nodiscard]] CheckResult examine_after(const std::string& run, ExaminationOptions options);

 private:
  // A sentence for each that needs a person.
  std::vector<std::string> damaged_nodes(ExaminationOptions options);
  // Also those that chamber does not log in to, such as the team's services.
  Result<void> check_pods() const;
  Result<void> block_runs(const std::string& why) const;

  const AttachedPlatform& attached_;
  Platform& platform_;
  bool has_faults_ = false;
  std::set<std::string> unhealthy_before_;
};

}  // namespace chamber
