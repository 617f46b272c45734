// A cell on the substrate `local`, from outside.
#include <signal.h>

#include "fixtures/substrates/kind/cluster/cluster.h"
#include "harness/base/log.h"
#include "harness/history/memory_limit.h"
#include "harness/net/listener.h"
#include "harness/process/cgroup_cleaner.h"
#include "harness/process/isolation.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/host/cell_host.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

// More than the largest stack publishes; what is not used is closed when the cell opens.
constexpr int kListeners = 48;

class LocalCell final : public OwnedCell {
 public:
  LocalCell(RunFolder folder, Process process, CellConnection connection, Duration stop_timeout)
      : folder_(std::move(folder)),
        process_(std::move(process)),
        connection_(std::move(connection)),
        stop_timeout_(stop_timeout) {}
  ~LocalCell() override {
    if (!open_) return;
    if (const auto closed = end(); !closed) log::error("{}", closed.error());
  }
  LocalCell(const LocalCell&) = delete;
  LocalCell& operator=(const LocalCell&) = delete;

  Result<json> open(const Stack& stack, const std::map<std::string, fs::path>& servers) override {
    if (!stack.limits_memory.empty()) CHAMBER_TRY(start_cgroup_cleaner(process_, folder_.path()));
    json given = json::object();
    for (const auto& [name, path] : servers) given[name] = path.string();
    return connection_.command({{"do", "open"}, {"cell", folder_.id()}, {"stack", to_json(stack)}, {"servers", given}});
  }
  CellConnection& connection() override { return connection_; }
  RunFolder& folder() override { return folder_; }

  Result<void> detach(std::optional<std::chrono::seconds> length) override {
    CHAMBER_TRY(connection_.command(detach_message(length)));
    open_ = false;
    return {};
  }
  Result<void> close() override { return end(); }

 private:
  Result<void> end() {
    open_ = false;
    const bool is_masked = connection_.mask_logs();
    // Process 1 takes everything with it; there is nothing that a gentler way would save.
    CHAMBER_CHECK(process_.signal(SIGKILL));
    const auto ended = process_.wait(Deadline::in(stop_timeout_));
    if (!ended)
      return std::unexpected(
          ended.error().context(fmt::format("ending the cell within {} (timeouts.stop)", human(stop_timeout_))));
    Result<void> removed = is_masked ? Result<void>() : remove_logs(folder_.path());
    CHAMBER_CHECK(folder_.close(kind::remove_outside()));
    return removed;
  }

  RunFolder folder_;
  Process process_;
  CellConnection connection_;
  Duration stop_timeout_;
  bool open_ = true;
};

}  // namespace

Result<std::unique_ptr<OwnedCell>> start_local_cell(const StartCell& request) {
  std::error_code unreadable;  // reported by RunFolder::create
  const bool existed = fs::exists(request.folder, unreadable);
  RunFolder folder = CHAMBER_TRY(RunFolder::create(request.folder));
  CHAMBER_CHECK(folder.will_make(kControlSocket));
  auto [ours, theirs] = CHAMBER_TRY(Channel::pair());
  CellHostOptions host{
      .folder = folder.path(), .lock_fd = folder.lock_fd(), .control_fd = theirs.fd(), .listener_fds = {}};
  std::vector<HeldListener> listeners;
  for (int i = 0; i < kListeners; ++i) {
    listeners.push_back(CHAMBER_TRY(HeldListener::open()));
    host.listener_fds.push_back(listeners.back().fd());
  }
  IsolationOptions isolation;
  isolation.arguments = to_arguments(host);
  isolation.inherited = host.listener_fds;
  isolation.inherited.push_back(host.lock_fd);
  isolation.inherited.push_back(host.control_fd);
  isolation.most_file_bytes = usable_memory() / 2;
  isolation.keep_visible = request.keep_visible;
  // By itself, too: the cell has a /tmp of its own, and the machine's is never shown in its place.
  isolation.keep_visible.push_back(folder.path().parent_path());
  isolation.keep_visible.push_back(folder.path());
  auto process = start_isolated(isolation);
  if (!process) {
    // Nothing ran: leave no folder that looks like a killed run, and let the same --out be used again.
    std::error_code problem;
    for (const char* name : {kLedger, "lock"}) fs::remove(folder.path() / name, problem);
    if (!existed) fs::remove(folder.path(), problem);
    if (problem) log::warn("removing {}: {}", folder.path().string(), problem.message());
    return std::unexpected(process.error());
  }
  return std::unique_ptr<OwnedCell>(
      new LocalCell(std::move(folder), std::move(*process), CellConnection(std::move(ours)), request.stop_timeout));
}

}  // namespace chamber
