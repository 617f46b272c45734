#include "harness/load/probes.h"

#include <algorithm>
#include <future>
#include <list>
#include <system_error>

#include "harness/base/log.h"
#include "harness/history/probe_reads.h"
#include "harness/load/jitter.h"

namespace chamber::load {

Duration probe_interval(double requests_per_second) {
  return std::chrono::round<Duration>(
      std::chrono::duration<double>(1 / std::clamp(requests_per_second / 10, 0.1, 2.0)));
}

void Probes::start() {
  if (options_.every == Duration::zero() || recorder_ == nullptr) return;
  thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
}

void Probes::run(const std::stop_token& stop) {
  const auto ticks = std::max<std::int64_t>(4, options_.every / std::chrono::milliseconds(250));  // in one interval
  std::list<std::future<void>> under_way;
  std::uint32_t number = 0;
  Instant last_start;
  Jitter jitter(workload_.name());
  for (std::int64_t tick = 0; sleep_until(now() + jitter.around(options_.every / ticks), stop); ++tick) {
    under_way.remove_if([](const auto& one) { return one.wait_for(Duration::zero()) == std::future_status::ready; });
    // It takes several probes to show an outage, so the next one comes early after a refusal or during a long wait.
    const bool is_suspect =
        under_way.empty() ? served_in_a_row_ < kEarlyAfterRefusal : now() - last_start >= std::chrono::seconds(1);
    const bool is_due = tick % ticks == 0 || is_suspect;
    if (!is_due || under_way.size() >= options_.most_open) continue;
    // Probes that hang are spread over their timeout, so that the limit leaves no long time without one.
    if (!under_way.empty() && now() - last_start < options_.timeout / static_cast<int>(options_.most_open)) continue;
    last_start = now();
    Result<std::unique_ptr<Client>> client = workload_.probe_client(number++);
    if (!client) {
      log::warn("load {}: no client for a probe: {}", workload_.name(), client.error());
      continue;
    }
    std::optional<Invocation> request = *client ? (*client)->warm_up() : std::nullopt;
    if (!request) return;
    if (request->function == Function::kRead) request->key = key_;
    try {
      under_way.push_back(std::async(std::launch::async, &Probes::probe, this, std::move(*client), *request));
    } catch (const std::system_error& error) {
      log::warn("load {}: no thread for a probe: {}", workload_.name(), error.what());
    }
  }
}

void Probes::probe(std::unique_ptr<Client> client, const Invocation& request) {
  OwnConnections connections(OwnConnections::Of::kProbe, options_.request_timeout);
  const OwnConnections::Use use(connections);
  ++open_;
  const Recorder::Ticket ticket = recorder_->begin({.workload = recorder_->name(workload_.name()),
                                                    .function = Function::kConnect,
                                                    .process = numbers_.next(),
                                                    .key = request.key});
  const Reply reply = client->run(request, Deadline::in(options_.timeout));
  const bool was_served = is_served(reply.outcome, reply.error);
  Completion completion{.outcome = was_served ? Outcome::kOk : Outcome::kFail,
                        .error = recorder_->name(was_served ? "" : reply.error),
                        .node = recorder_->name(reply.node)};
  if (reply.outcome == Outcome::kOk && reply.label == kProbeRead) {
    completion.value = reply.value;
    completion.payload = reply.payload;
    completion.key = reply.key;
    completion.label = recorder_->name(kProbeRead);
  }
  const Instant end = recorder_->end(ticket, completion);
  if (!was_served) last_failure_ = end;
  served_in_a_row_ = was_served ? served_in_a_row_ + 1 : 0;
  --open_;
}

}  // namespace chamber::load
