#include "harness/net/own_connections.h"

#include <atomic>

namespace chamber {
namespace {

OwnConnections*& connections_in_use() {
  thread_local OwnConnections* own = nullptr;
  return own;
}

}  // namespace

OwnConnections::Use::Use(OwnConnections& own) : before_(std::exchange(connections_in_use(), &own)) {}

OwnConnections::Use::~Use() {
  connections_in_use() = before_;
}

OwnConnections* OwnConnections::of_this_thread() {
  return connections_in_use();
}

std::uint64_t OwnConnections::new_pool_id() {
  static std::atomic<std::uint64_t> next = 0;
  return next++;
}

}  // namespace chamber
