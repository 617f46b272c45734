#include "harness/session/client/cell_client.h"

#include <signal.h>
#include <sys/socket.h>

#include <atomic>
#include <utility>

#include "harness/base/log.h"
#include "harness/process/error_json.h"
#include "harness/session/host/cell_host.h"
#include "harness/session/wire_format.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

// How often a wait for the cell looks whether the user interrupted.
constexpr Duration kHostEvery = std::chrono::milliseconds(100);

// `timeout` and a matrix signal both the process and its group.
constexpr Duration kSameInterrupt = std::chrono::milliseconds(500);

std::atomic<int>& interrupt_count() {
  static std::atomic<int> count = 0;
  return count;
}

}  // namespace

void install_interrupt_handlers() {
  static_cast<void>(interrupt_count());
  struct sigaction action {};
  action.sa_handler = [](int) { ++interrupt_count(); };
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) sigaction(number, &action, nullptr);
  signal(SIGPIPE, SIG_IGN);
}

bool interrupted() {
  return interrupt_count() > 0;
}

json detach_message(std::optional<std::chrono::seconds> length) {
  json message{{"do", "detach"}};
  if (length) message["for_s"] = length->count();
  return message;
}

Result<CellConnection> CellConnection::to(const fs::path& cell_folder) {
  auto channel = Channel::connect(cell_folder / kControlSocket);
  if (!channel) return std::unexpected(channel.error().context("the cell " + cell_folder.filename().string()));
  return CellConnection(std::move(*channel));
}

Result<json> CellConnection::command(const json& request, const CellEvent& on_event,
                                     const std::vector<int>& descriptors, std::optional<Deadline> deadline) {
  CHAMBER_CHECK(channel_.send(request, descriptors));
  const bool is_run = request.value("do", "") == "run";
  std::optional<Instant> cancelled;
  int heard = 0;
  while (true) {
    if (const int before = std::exchange(heard, interrupt_count()); heard > before && !cancelled) {
      cancelled = now();
      CHAMBER_CHECK(channel_.send({{"do", "cancel"}}));
      if (is_run && on_event) {
        on_event({{"event", "progress"},
                  {"what", "stop"},
                  {"text", "undoing the faults; a second signal kills the scenario's commands"}});
      }
    } else if (heard > before && is_run && now() > *cancelled + kSameInterrupt) {
      CHAMBER_CHECK(channel_.send({{"do", "abort"}}));
    }
    if (deadline && deadline->expired()) return fail(ErrorKind::kTimeout, "the cell does not answer");
    auto message = channel_.receive(Deadline::in(kHostEvery));
    if (!message) {
      if (message.error().kind() == ErrorKind::kTimeout) continue;
      return fail(ErrorKind::kHarness, "the cell ended before it answered: {}", message.error());
    }
    const json& body = message->body;
    if (body.contains("error")) {
      const Error error = error_from_json(body["error"]);
      if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted: {}", error.message());
      return std::unexpected(error);
    }
    if (body.contains("done")) return body;
    if (on_event) on_event(body);
  }
}

bool CellConnection::mask_logs() {
  const auto masked = command({{"do", "mask_logs"}}, {}, {}, Deadline::in(std::chrono::seconds(15)));
  if (!masked)
    log::warn("the servers' logs are removed, because their secrets could not be masked: {}", masked.error());
  return masked.ok();
}

Result<void> remove_logs(const fs::path& cell) {
  std::error_code problem;
  fs::remove_all(cell / "logs", problem);
  if (problem) return fail_errno(problem.value(), "removing the unmasked logs in {}", cell.string());
  return {};
}

Result<void> CellConnection::hold() {
  while (!interrupted()) {
    const auto message = channel_.receive(Deadline::in(kHostEvery));
    if (!message && message.error().kind() != ErrorKind::kTimeout) {
      return fail(ErrorKind::kHarness, "the cell exited unexpectedly: {}", message.error());
    }
  }
  return {};
}

}  // namespace chamber
