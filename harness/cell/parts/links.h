// The part of a substrate that injects network faults.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/clock.h"
#include "harness/base/result.h"
#include "harness/net/wire/rule.h"

namespace chamber {

struct LinkCounters {
  std::uint64_t packets = 0;  // delivered
  std::uint64_t dropped = 0;  // by a fault
  std::uint64_t delayed = 0;  // by a fault
};

using LinkFaultId = std::uint64_t;

// On Kubernetes, one end of a fault may have this name beside its nodes. The fault then also affects the API server's
// links to the nodes at the other end that keep their state in it, as it would affect their links to etcd.
// kKubernetesApi (harness/cell/target_list.h) stands for its links to all nodes at the other end.
inline constexpr const char* kApiServerEnd = "the API server";

// The links between nodes. The harness is the node "harness"; its links are left alone unless they are named.
class Links {
 public:
  virtual ~Links() = default;
  // Both lists are node names. One direction: packets from any of `from` to any of `to`. Ends by itself after
  // `time_to_live`, whatever becomes of the caller.
  virtual Result<LinkFaultId> apply(const std::vector<std::string>& from, const std::vector<std::string>& to,
                                    const LinkRule& fault, Duration time_to_live) = 0;
  virtual Result<void> remove(LinkFaultId id) = 0;
  [[nodiscard]] virtual LinkCounters counters(std::string_view from, std::string_view to) const = 0;
  // What the faults with this LinkRule::port dropped and delayed, where the substrate counts that apart.
  [[nodiscard]] virtual LinkCounters port_counters(std::string_view from, std::string_view to,
                                                   std::uint16_t /*port*/) const {
    return counters(from, to);
  }
  // The time a TCP connection from one node to a port of another takes to be established; kUnavailable when refused,
  // kTimeout when nothing came back. Runs inside the node `from`: proof of a link fault from the outside of the wire.
  virtual Result<Duration> connect_time(std::string_view from, std::string_view to, std::uint16_t port,
                                        Deadline deadline) = 0;
  virtual Result<void> start_capture(const std::string& file) = 0;
  virtual Result<void> stop_capture() = 0;
};

}  // namespace chamber
