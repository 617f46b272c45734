#include "harness/session/platform/upstream_renderer.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <csignal>
#include <thread>

#include "fixtures/kubernetes/sources/render/files.h"
#include "fixtures/servers/get/obtain.h"
#include "harness/base/eventually.h"
#include "harness/base/log.h"
#include "harness/session/client/cell_client.h"

namespace chamber {
namespace {

constexpr Duration kRendererAnswers = std::chrono::minutes(2);
constexpr Duration kRendererWatchedEvery = std::chrono::milliseconds(100);
constexpr std::size_t kLongestRendererReply = std::size_t{64} << 20U;
constexpr std::size_t kRendererLogShown = 1000;

Result<std::filesystem::path> renderer_program(const servers::Surroundings& surroundings) {
  const servers::Catalogue catalogue = CHAMBER_TRY(servers::Catalogue::open());
  std::stop_source stop;
  const std::jthread watch([&stop](const std::stop_token& done) {
    while (sleep_until(now() + kRendererWatchedEvery, done)) {
      if (interrupted()) stop.request_stop();
    }
  });
  bool is_announced = false;
  const auto announce = [&](const servers::Progress&) {
    if (!std::exchange(is_announced, true))
      log::warn("compiling the libraries of Flux and Argo CD, once; this takes a few minutes");
  };
  const auto server = servers::obtain(catalogue, "renderer", surroundings, {announce, stop.get_token()});
  if (!server)
    return fail(server.error().kind(), "{}\nTo try again, run `chamber servers get renderer`", server.error());
  return server->programs.at("chamber-render");
}

}  // namespace

Result<nlohmann::json> UpstreamRenderer::call(const std::string& operation, const nlohmann::json& input) {
  if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted");
  if (!process_) CHAMBER_CHECK(start());
  const nlohmann::json request{{"operation", operation}, {"input", input}};
  const Result<std::string> line =
      exchange(request.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
  if (!line) {
    stop();
    return std::unexpected(line.error());
  }
  nlohmann::json reply = nlohmann::json::parse(*line, nullptr, false);
  if (!reply.is_object()) return fail(ErrorKind::kHarness, "the reply of chamber-render is not JSON");
  if (reply.contains("error")) return fail(ErrorKind::kInput, "{}", reply.value("error", ""));
  return std::move(reply["output"]);
}

Result<void> UpstreamRenderer::start() {
  if (!program_) program_.emplace(renderer_program(surroundings_));
  if (!*program_) return std::unexpected(program_->error());
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) return fail_errno(errno, "socketpair");
  socket_.reset(ends[0]);
  const Fd theirs(ends[1]);
  const Fd errors(::open(log_file().c_str(), O_CREAT | O_TRUNC | O_WRONLY | O_CLOEXEC, 0600));
  if (!errors.valid()) return fail_errno(errno, "creating {}", log_file().string());
  SpawnOptions options = options_;
  options.arguments = {program_->value().string()};
  options.standard_input = options.standard_output = theirs.get();
  options.standard_error = errors.get();
  process_ = CHAMBER_TRY(Process::spawn(options));
  return {};
}

void UpstreamRenderer::stop() {
  if (!process_) return;
  if (!process_->exit_status()) kill(-process_->pid(), SIGKILL);  // with git, which kustomize may have started
  if (const auto ended = process_->wait(Deadline::in(kRendererAnswers)); !ended) log::warn("{}", ended.error());
  process_.reset();
}

Result<std::string> UpstreamRenderer::exchange(std::string_view request) const {
  const Deadline deadline = Deadline::in(kRendererAnswers);
  std::string reply;
  std::array<char, 16384> buffer{};
  while (!reply.ends_with('\n')) {
    if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted while rendering");
    if (deadline.expired()) return fail(ErrorKind::kInput, "rendering did not end within {}", human(kRendererAnswers));
    if (reply.size() > kLongestRendererReply)
      return fail(ErrorKind::kInput, "it renders to more than {} bytes", kLongestRendererReply);
    const bool is_sent = request.empty();
    pollfd ready{socket_.get(), static_cast<short>(is_sent ? POLLIN : POLLOUT), 0};
    if (poll(&ready, 1, Deadline::in(kRendererWatchedEvery).remaining_ms()) <= 0) continue;
    const ssize_t count = is_sent ? ::recv(socket_.get(), buffer.data(), buffer.size(), MSG_DONTWAIT)
                                  : ::send(socket_.get(), request.data(), request.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (count < 0 && errno == EAGAIN) continue;
    if (count <= 0) {
      const std::string said = kubernetes::rendering::text_for_search(log_file());
      return fail(ErrorKind::kInput, "chamber-render ended: {}",
                  said.substr(said.size() - std::min(said.size(), kRendererLogShown)));
    }
    if (is_sent)
      reply.append(buffer.data(), static_cast<std::size_t>(count));
    else
      request.remove_prefix(static_cast<std::size_t>(count));
  }
  return reply;
}

}  // namespace chamber
