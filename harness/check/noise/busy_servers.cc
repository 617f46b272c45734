#include "harness/check/noise/busy_servers.h"

#include <fmt/format.h>

#include <cstdint>
#include <sstream>

namespace chamber {

std::string busy_servers_text(double threads_per_cpu, Duration length) {
  return fmt::format("{:.3g} threads per CPU for {} ms", threads_per_cpu,
                     std::chrono::duration_cast<std::chrono::milliseconds>(length).count());
}

std::vector<BusyServers> busy_servers(const History& history) {
  std::vector<BusyServers> stretches;
  for (const Event& event : history.events) {
    if (event.kind != EventKind::kNote || event.subject != kBusyServers) continue;
    std::istringstream text(event.detail);
    double threads = 0;
    std::uint32_t length_ms = 0;
    std::string word;
    if (text >> threads >> word >> word >> word >> word >> length_ms) {
      stretches.push_back({event.at, event.at + std::chrono::milliseconds(length_ms), threads});
    }
  }
  return stretches;
}

}  // namespace chamber
