#include "matrix/job/shard_link.h"

#include <signal.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>

#include "harness/base/eventually.h"
#include "matrix/job/manifest.h"
#include "matrix/job/shard_pod.h"

namespace chamber::matrix {

Result<void> serve_shard(FrameLink& link, const ShardPod& pod, const ShardInput& input, Collector& collector,
                         const std::function<void()>& connected) {
  const Frame hello = CHAMBER_TRY(link.receive());
  if (!hello.is("hello")) return fail(ErrorKind::kSystem, "expected the message 'hello'");
  connected();
  const Frame begin = collector.begin(pod);
  if (!hello.flag("started")) {
    const FrameSink send = [&](const Frame& piece) { return link.send(piece); };
    for (const auto& [path, file] : input) CHAMBER_CHECK(send_file(file, path, send));
    if (begin.number("lines") > 0) CHAMBER_CHECK(send_file(collector.journal_of(pod.shard), "out/journal.jsonl", send));
  }
  CHAMBER_CHECK(link.send(begin));
  while (true) {
    const Frame frame = CHAMBER_TRY(link.receive());
    CHAMBER_CHECK(collector.take(pod, frame));
    if (frame.is("end")) return link.send({{{"is", "received"}}});
  }
}

ShardLink::ShardLink(kubernetes::Kubectl kubectl, std::string name_space, ShardPod pod, const ShardInput& input,
                     Collector& collector)
    : kubectl_(std::move(kubectl)),
      name_space_(std::move(name_space)),
      pod_(std::move(pod)),
      input_(input),
      collector_(collector),
      thread_([this](const std::stop_token& stop) { keep_connected(stop); }) {}

std::optional<Error> ShardLink::error() const {
  const std::lock_guard lock(mutex_);
  return error_;
}

// It also connects again after a complete conversation: the pod ends only if `received` has reached it.
void ShardLink::keep_connected(const std::stop_token& stop) {
  Duration pause{};
  do {
    const Result<void> served = connect_once(stop);
    connected_ = false;
    pause = std::chrono::seconds(served ? 10 : 2);
    if (served || served.error().kind() == ErrorKind::kInterrupted) continue;
    const std::lock_guard lock(mutex_);
    error_ = served.error();
    if (error_->kind() != ErrorKind::kUnavailable) return;
  } while (sleep_until(now() + pause, stop));
}

Result<void> ShardLink::connect_once(const std::stop_token& stop) {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) return fail_errno(errno, "socketpair");
  const Fd ours(ends[0]);
  Fd theirs(ends[1]);
  const Fd errors(memfd_create("chamber-kubectl-errors", MFD_CLOEXEC));
  if (!errors.valid()) return fail_errno(errno, "memfd_create");
  const Process process =
      CHAMBER_TRY(kubectl_.start({"exec", "--stdin", "--namespace", name_space_, "--container", kShardContainer,
                                  pod_.name, "--", "chamber", kShardPodCommand, "relay"},
                                 theirs.get(), theirs.get(), errors.get()));
  theirs.reset();
  FrameLink link(ours.get(), ours.get(), [&] { return stop.stop_requested(); });
  Result<void> served = serve_shard(link, pod_, input_, collector_, [this] {
    connected_ = true;
    const std::lock_guard lock(mutex_);
    error_.reset();
  });
  // kubectl still has to pass on the last message. It ends with the relay.
  const bool ended = served && process.wait(Deadline::in(std::chrono::seconds(5))).ok();
  if (!ended) CHAMBER_CHECK(process.signal(SIGKILL));
  if (served || served.error().kind() != ErrorKind::kUnavailable) return served;
  std::array<char, 4096> said{};
  const ssize_t length = pread(errors.get(), said.data(), said.size(), 0);
  if (length <= 0) return served;
  const Error error = kubernetes::kubectl_error({said.data(), static_cast<std::size_t>(length)});
  // The server answers BadRequest for a pod that has just ended.
  const bool refused = error.message().find("orbidden") != std::string::npos;
  return fail(refused ? ErrorKind::kInput : ErrorKind::kUnavailable, "{}", error.message());
}

}  // namespace chamber::matrix
