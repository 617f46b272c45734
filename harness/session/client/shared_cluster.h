// One cluster for runs on a team's platform that follow each other. Each run gets a cell of its own stack in it, and a
// release is installed when the first run needs it. The cluster goes with this object, and with this process.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/session/change/value_change.h"
#include "harness/session/client/team_cluster.h"
#include "harness/session/platform/releases.h"
#include "harness/session/target.h"

namespace chamber {

// One thread at a time.
class SharedCluster {
 public:
  // What the last run has left.
  enum class Left : std::uint8_t {
    kUndoneFaults,
    kLostData,
    kUnknown,  // it has no verdict, so a fault may still be in effect
  };

  // `target` has a platform file, without chart values.
  SharedCluster(Target target, GivenServers servers) : target_(std::move(target)), servers_(std::move(servers)) {}

  [[nodiscard]] const Target& target() const { return target_; }
  // A cluster gets its images when it is created, so a plan that was not expected may need a new one.
  Result<void> expect(const language::Plan& plan);
  // Brings the cell for this plan up, with its chart values rolled out, and returns the directory for `run --in`. A new
  // cluster is created below `parent`.
  Result<std::filesystem::path> prepare(const language::Plan& plan, const std::filesystem::path& parent,
                                        const CellEvent& on_event);
  void note_end(Left left) { left_ = left; }
  // Empty when there is no cluster.
  [[nodiscard]] std::filesystem::path kubeconfig() const;
  Result<void> close();

 private:
  struct Request {
    const language::Plan& plan;
    Stack stack;
    std::set<std::string> components;  // the team's, of that stack
    const std::filesystem::path& parent;
    const CellEvent& on_event;
  };

  // It ends with the cluster.
  struct Installation {
    std::unique_ptr<TeamCluster> cluster;
    Releases releases;
    std::unique_ptr<Objects> api;
    Releases::Indices installed = {};
    std::set<std::string> with_disks = {};  // components
    std::optional<ValueChange> rolled_out = {};
    bool is_used = false;                // a cell was closed in it
    std::set<std::string> in_cell = {};  // the team's components in the open cell
    std::set<std::string> tested = {};   // those of them that its run loads or hits
  };

  Result<void> make_ready(const Request& request, bool installs_all);
  Result<void> create(const Request& request);
  Result<void> clear_for(const Request& request);
  Result<void> close_cell(const std::set<std::string>& removed);
  Result<void> install(const Request& request, const Releases::Indices& wanted);
  Result<void> open_cell(const Request& request);
  Result<void> roll_out(const Request& request);

  Target target_;
  GivenServers servers_;
  Stack expected_;  // the components of all plans
  std::unique_ptr<Installation> now_;
  Left left_ = Left::kUndoneFaults;
  bool installs_all_ = false;
  std::map<std::string, Error> failures_;  // that another attempt would meet again, by components or by values
};

}  // namespace chamber
