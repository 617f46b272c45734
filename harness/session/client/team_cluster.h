// A cluster for a team's platform that its owner fills step by step, and in which one cell follows another.
#pragma once

#include <functional>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "fixtures/kubernetes/change/deployer.h"
#include "fixtures/substrates/kind/cluster/install_plan.h"
#include "harness/session/client/cell_client.h"

namespace chamber {

// The token is stopped when the user interrupts.
Result<void> until_interrupted(const std::function<Result<void>(const std::stop_token&)>& work);

// Target::start_cell() returns one for StartCell::stays_empty.
class TeamCluster : public OwnedCell {
 public:
  // All sources, as they were rendered for this cluster.
  [[nodiscard]] virtual const kubernetes::Preparation& preparation() const = 0;
  // New claims get fault-injecting disks if `with_disks`.
  virtual Result<void> install(std::vector<kind::InstallStep> steps, bool with_disks, const CellEvent& on_event) = 0;
  // Waits until what is installed runs, with these components among it. platform() then has it, with these values.
  virtual Result<void> find(const Stack& stack, const std::set<std::string>& components,
                            const std::vector<std::string>& values, const CellEvent& on_event) = 0;
  // For the next open() only.
  virtual Result<void> take_revisions(const kubernetes::RevisionSteps& steps) = 0;
};

}  // namespace chamber
