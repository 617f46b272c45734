// Time in which servers under test used up the CPUs themselves. The run records it (harness/load/starvation_watch.h).
// Threads that wait for a CPU because of these servers are no excuse for a slow or missing answer.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/history/history.h"

namespace chamber {

// The subject of the note. Its time is the start of the stretch, and its detail is busy_servers_text().
inline constexpr std::string_view kBusyServers = "busy servers";

struct BusyServers {
  Instant from;
  Instant to;
  double threads_per_cpu = 0;  // of these servers, running or ready to run, on average
};

// "1.5 threads per CPU for 1000 ms"
[[nodiscard]] std::string busy_servers_text(double threads_per_cpu, Duration length);

// In order.
[[nodiscard]] std::vector<BusyServers> busy_servers(const History& history);

}  // namespace chamber
