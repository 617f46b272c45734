// The outside of a cell: starting its process 1, talking to it, and what is left to do when it has ended.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "fixtures/kubernetes/platform_file.h"
#include "harness/cell/stack.h"
#include "harness/process/channel.h"
#include "harness/process/process.h"
#include "harness/process/run_folder.h"

namespace chamber {

using CellEvent = std::function<void(const nlohmann::json&)>;

// True while the user asked to stop (SIGINT, SIGTERM). Installed once by main().
void install_interrupt_handlers();
[[nodiscard]] bool interrupted();

// One connection to a cell. One thread.
class CellConnection {
 public:
  explicit CellConnection(Channel channel) : channel_(std::move(channel)) {}
  static Result<CellConnection> to(const std::filesystem::path& cell_folder);

  // Sends a command and waits for its end; events go to `on_event`. When the user interrupts, the command is cancelled
  // and its end still waited for; a second interrupt kills the scenario's own commands. kTimeout when it has not ended
  // by the deadline.
  Result<nlohmann::json> command(const nlohmann::json& request, const CellEvent& on_event = {},
                                 const std::vector<int>& descriptors = {}, std::optional<Deadline> deadline = {});

  // Until the user interrupts, which is no error. kHarness when the cell ends before.
  Result<void> hold();

  // Has the cell remove its secrets from its logs, which outlive it. Warns if it does not.
  // If it fails, call remove_logs() when the cell has ended.
  [[nodiscard]] bool mask_logs();

 private:
  Channel channel_;
};

struct PlatformChange;  // harness/session/change/platform_change.h

struct StartCell {
  std::filesystem::path folder;  // made
  std::vector<std::filesystem::path> keep_visible;
  Duration stop_timeout = std::chrono::minutes(1);  // how long close() waits for the cell to be gone
  const PlatformChange* change = nullptr;           // its old revision is installed; it must outlive the cell
  std::map<std::string, std::filesystem::path> given_servers = {};  // set by Target::start_cell()
  std::map<std::string, Clue> advice = {};                          // likewise: TeamPlatform::advice
  bool stays_empty = false;  // with a platform file: the cell is a TeamCluster, and nothing is installed yet
};

struct TeamPlatform;  // harness/session/platform/team_platform.h

// A cell that this process started. When one is destroyed without detach(), it is ended.
class OwnedCell {
 public:
  virtual ~OwnedCell() = default;
  OwnedCell(const OwnedCell&) = delete;
  OwnedCell& operator=(const OwnedCell&) = delete;

  // Makes its nodes; they don't run yet.
  virtual Result<nlohmann::json> open(const Stack& stack,
                                      const std::map<std::string, std::filesystem::path>& servers) = 0;
  [[nodiscard]] virtual CellConnection& connection() = 0;
  [[nodiscard]] virtual RunFolder& folder() = 0;
  // What others made in it, when it was started with a platform file; else null.
  [[nodiscard]] virtual const TeamPlatform* platform() const { return nullptr; }
  // It lives on without us; with a `length`, only for that long.
  virtual Result<void> detach(std::optional<std::chrono::seconds> length) = 0;
  // Ends it, sees that it has gone, and removes what it noted in its ledger. An error names what is left.
  virtual Result<void> close() = 0;

 protected:
  OwnedCell() = default;
};

// The message for OwnedCell::detach().
[[nodiscard]] nlohmann::json detach_message(std::optional<std::chrono::seconds> length);

// On the substrate `local`: this program again as process 1 of namespaces.
Result<std::unique_ptr<OwnedCell>> start_local_cell(const StartCell& request);
// On the substrate `kind`: a cluster, and this program beside its nodes. `on_event` hears how far it is. With a
// platform it is put into the cluster, and found there.
Result<std::unique_ptr<OwnedCell>> start_kind_cell(const StartCell& request, const Stack& stack,
                                                   const std::optional<kubernetes::PlatformFile>& platform,
                                                   const CellEvent& on_event);

Result<void> remove_logs(const std::filesystem::path& cell);

}  // namespace chamber
