#include "harness/session/host/cell_host.h"

#include <fcntl.h>
#include <malloc.h>
#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <charconv>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>

#include "fixtures/substrates/kind/cluster/cluster.h"
#include "fixtures/substrates/kind/cluster/files_owner.h"
#include "harness/base/eventually.h"
#include "harness/base/log.h"
#include "harness/cell/substrates.h"
#include "harness/process/error_json.h"
#include "harness/process/session_share.h"
#include "harness/session/host/hosted_cell.h"
#include "harness/session/wire_format.h"

namespace chamber {
namespace {

using nlohmann::json;

constexpr int kEndedByOwner = 130;

// The load has hundreds of threads, of which few allocate at once. With glibc's eight arenas for each CPU each of them
// keeps what a burst once took: after ten minutes of chaos 283 MB beside the disks, stacks and all, where heap profiles
// of a shorter run found some 50 in use.
constexpr int kArenas = 2;

json error_json(const Error& error) {
  return {{"error", error_to_json(error)}};
}

HostResources resources_of(const CellHostOptions& options) {
  HostResources resources{RunFolder::adopt(options.folder, Fd(options.lock_fd)), {}};
  for (const int fd : options.listener_fds) resources.listeners.emplace_back(fd);
  return resources;
}

// Serves the connections to a cell.
class CellHost {
 public:
  explicit CellHost(const CellHostOptions& options)
      : on_kind_(options.control_fd < 0),
        cell_(driver_of(on_kind_ ? kKind : kLocal), resources_of(options)),
        owner_(Fd(options.control_fd)) {}

  int run() {
    // First of all: threads that are started before would not know.
    const auto theirs = on_kind_ ? kind::make_files_for_owner_of(cell_.path()) : Result<void>();
    const Result<void> logging = !theirs ? theirs : log::to_file(cell_.path() / "harness.log", log::Level::kInfo);
    auto listener = ChannelListener::bind(cell_.path() / kControlSocket);
    Result<void> ready = !logging ? logging : listener ? Result<void>() : std::unexpected(listener.error());
    if (ready && on_kind_) ready = await_owner(*listener);
    if (!ready) {
      static_cast<void>(owner_.send(error_json(ready.error())).ok());  // the exit code says it too
      return exit_code_of(ready.error().kind());
    }
    if (!on_kind_) run_before_servers();
    std::jthread acceptor([&] { accept_all(*listener); });
    const std::jthread expiry([this](const std::stop_token& stop) {
      while (runs_ > 0 || now() < kept_until_.load()) {
        if (!sleep_until(now() + std::chrono::seconds(1), stop)) return;
      }
      cell_.expire();
      end();
    });
    serve(owner_, true);
    // The owner has gone. Without "detach" the cell goes with it, at once: the kernel cleans up behind process 1.
    if (!detached_.load() && !ending_.load()) _exit(kEndedByOwner);
    std::unique_lock lock(mutex_);
    ended_.wait(lock, [this] { return ending_.load(); });
    lock.unlock();
    listener->shut_down();
    acceptor.join();
    log::flush();
    _exit(0);  // whatever still serves a connection has been told that the cell ends
  }

 private:
  // Every packet of the cell passes through this program, and the load's clocks are in it: what it waits for a
  // processor looks like the servers' latency.
  static void run_before_servers() {
    if (const auto shared = share_processors(getpid(), kHarnessCpuShares); !shared) {
      log::debug("the harness keeps the default CPU share: {}", shared.error());
    }
  }

  Result<void> await_owner(ChannelListener& listener) {
    owner_ = CHAMBER_TRY(listener.accept());
    return {};
  }

  void accept_all(ChannelListener& listener) {
    while (true) {
      auto accepted = listener.accept();
      if (!accepted) return;
      const auto channel = std::make_shared<Channel>(std::move(*accepted));
      std::thread([this, channel] { serve(*channel, false); }).detach();
    }
  }

  // Commands run on a thread of their own, so that "cancel" and a closed connection are noticed meanwhile.
  void serve(Channel& channel, bool is_owner) {
    std::atomic<bool> busy = false;
    std::jthread worker;  // after what it uses, so that it is joined first
    while (true) {
      auto message = channel.receive(Deadline::in(std::chrono::hours(24 * 365)));
      if (!message) break;
      const std::string what = message->body.value("do", "");
      if (what == "cancel") {
        worker.request_stop();
        continue;
      }
      if (what == "abort") {
        cell_.abort_commands();
        continue;
      }
      if (what == "detach" && is_owner) {
        if (message->body.contains("for_s"))
          kept_until_ = now() + std::chrono::seconds(message->body["for_s"].get<int>());
        const auto detached = detach();
        reply(channel, detached ? *detached : error_json(detached.error()));
        continue;
      }
      if (busy.exchange(true)) {
        reply(channel, error_json(Error(ErrorKind::kHarness, "the last command has not ended yet")));
        continue;
      }
      if (worker.joinable()) worker.join();
      worker = std::jthread([this, &channel, &busy, request = std::move(*message)](const std::stop_token& stop) {
        const int is_run = request.body.value("do", "") == "run" ? 1 : 0;
        runs_ += is_run;
        const auto answer = obey(channel, request, stop);
        busy.store(false);
        reply(channel, answer ? *answer : error_json(answer.error()));
        runs_ -= is_run;
        if (request.body.value("do", "") == "down" && answer) end();
      });
    }
    worker.request_stop();
    if (is_owner && !detached_.load() && !ending_.load()) _exit(kEndedByOwner);
  }

  void reply(Channel& channel, const json& answer) {
    // A peer that has gone can't be told anything; the reader of its connection notices.
    if (const auto sent = channel.send(answer); !sent) log::warn("answering: {}", sent.error());
  }

  void end() {
    const std::lock_guard lock(mutex_);
    ending_.store(true);
    ended_.notify_all();
    owner_.shut_down();
  }

  // On the main thread: the signal at the parent's death is a matter of each thread, and that one has it.
  Result<json> detach() {
    if (prctl(PR_SET_PDEATHSIG, 0) != 0) return fail_errno(errno, "PR_SET_PDEATHSIG");
    // Whoever reads what `chamber up` says would otherwise wait for its end until the cell ends.
    const Fd log(::open((cell_.path() / "harness.log").c_str(), O_WRONLY | O_APPEND | O_CLOEXEC));
    if (!log.valid() || dup2(log.get(), STDOUT_FILENO) < 0 || dup2(log.get(), STDERR_FILENO) < 0) {
      return fail_errno(errno, "letting the standard output go");
    }
    detached_.store(true);
    return json{{"done", true}};
  }

  // What a message lacks shows as an exception of the JSON library: it ends here.
  Result<json> obey(Channel& channel, const Message& message, const std::stop_token& stop) {
    try {
      return cell_.carry_out([&](const json& event) { reply(channel, event); }, message, stop);
    } catch (const json::exception& problem) {
      return fail(ErrorKind::kHarness, "a message to the cell that it can't read: {}", problem.what());
    }
  }

  bool on_kind_;
  HostedCell cell_;
  Channel owner_;
  std::mutex mutex_;
  std::condition_variable ended_;
  std::atomic<bool> detached_ = false;
  std::atomic<bool> ending_ = false;
  std::atomic<int> runs_ = 0;  // a kept cell waits for them
  std::atomic<Instant> kept_until_ = Instant::max();
};

}  // namespace

std::vector<std::string> to_arguments(const CellHostOptions& options) {
  std::vector<std::string> arguments{kCellHostCommand, options.folder, std::to_string(options.lock_fd),
                                     std::to_string(options.control_fd)};
  for (const int fd : options.listener_fds) arguments.push_back(std::to_string(fd));
  return arguments;
}

Result<CellHostOptions> cell_host_options(const std::vector<std::string>& arguments) {
  if (arguments.size() == 2 && arguments[0] == kind::kHostCommand) return CellHostOptions{arguments[1], -1, -1, {}};
  if (arguments.size() < 4) return fail(ErrorKind::kInput, "{} is an internal command", kCellHostCommand);
  std::vector<int> numbers;
  for (std::size_t i = 2; i < arguments.size(); ++i) {
    int number = -1;
    const auto [end, problem] = std::from_chars(arguments[i].data(), arguments[i].data() + arguments[i].size(), number);
    if (problem != std::errc() || end != arguments[i].data() + arguments[i].size() || number < 3) {
      return fail(ErrorKind::kInput, "{} is an internal command", kCellHostCommand);
    }
    numbers.push_back(number);
  }
  return CellHostOptions{arguments[1], numbers[0], numbers[1], {numbers.begin() + 2, numbers.end()}};
}

int run_cell_host(const CellHostOptions& options) {
  mallopt(M_ARENA_MAX, kArenas);
  return CellHost(options).run();
}

}  // namespace chamber
