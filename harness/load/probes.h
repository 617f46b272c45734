// Beside the load, a new client connects at short intervals, makes one harmless request and leaves. The load keeps its
// connections, so it does not notice a server that accepts no new ones. Probes are recorded as Function::kConnect.
#pragma once

#include <atomic>
#include <cstdint>
#include <optional>
#include <thread>

#include "harness/load/session.h"

namespace chamber::load {

struct ProbeOptions {
  Duration every = {};  // zero: no probes. After a refusal it is a quarter of this, and at most 250 ms
  Duration timeout = std::chrono::seconds(5);
  // Of each HTTP request, once connected. It must not exceed the load's timeout: a Vault standby takes over only when
  // its forwarded requests have ended, so a probe that waits longer would lengthen the outage.
  std::optional<Duration> request_timeout = {};
  std::size_t most_open = 12;  // connections, and so slots of the server, while probes hang
};

// One probe for ten requests of the load, but at most two a second and at least one in 10 s.
[[nodiscard]] Duration probe_interval(double requests_per_second);

class Probes {
 public:
  // The workload, the recorder (may be null) and the numbers must outlive it.
  Probes(Workload& workload, ProbeOptions options, Recorder* recorder, ProcessNumbers& numbers)
      : workload_(workload), options_(options), recorder_(recorder), numbers_(numbers) {}

  void start();
  // Waits for the probes that are under way.
  void stop() { thread_ = {}; }

  // The following are for any thread.

  // A probe that reads asks for a key that the load has just read, so that one locked key is not taken for a refusal.
  void note_readable(std::uint64_t key) { key_.store(key, std::memory_order_relaxed); }
  // The end of the latest probe that failed; the zero instant without one.
  [[nodiscard]] Instant last_failure() const { return last_failure_; }
  // Whether the latest probe failed, or several are waiting for an answer.
  [[nodiscard]] bool are_failing() const { return served_in_a_row_ == 0 || open_ > 1; }

 private:
  // So many probes come early, to find the next refusal of a partial outage at any rate of the load.
  static constexpr std::uint64_t kEarlyAfterRefusal = 16;

  void run(const std::stop_token& stop);
  void probe(std::unique_ptr<Client> client, const Invocation& request);

  Workload& workload_;
  const ProbeOptions options_;
  Recorder* const recorder_;
  ProcessNumbers& numbers_;
  std::atomic<std::uint64_t> key_ = 0;
  std::atomic<Instant> last_failure_ = Instant{};
  std::atomic<std::uint64_t> served_in_a_row_ = kEarlyAfterRefusal;
  std::atomic<std::size_t> open_ = 0;
  std::jthread thread_;
};

}  // namespace chamber::load
