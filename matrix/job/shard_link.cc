#include "matrix/job/shard_link.h"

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
    const kubernetes::FrameSink send = [&](const Frame& piece) { return link.send(piece); };
    for (const auto& [path, file] : input) CHAMBER_CHECK(kubernetes::send_file(file, path, send));
    if (begin.number("lines") > 0)
      CHAMBER_CHECK(kubernetes::send_file(collector.journal_of(pod.shard), "out/journal.jsonl", send));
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
  const kubernetes::PodRelay relay{name_space_, pod_.name, kShardContainer, kShardPodCommand,
                                   [&] { return stop.stop_requested(); }};
  return kubernetes::talk_to_pod(kubectl_, relay, [this](FrameLink& link) {
    return serve_shard(link, pod_, input_, collector_, [this] {
      connected_ = true;
      const std::lock_guard lock(mutex_);
      error_.reset();
    });
  });
}

}  // namespace chamber::matrix
