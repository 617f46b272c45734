// Tells whoever holds sessions for the load that it is over. A server in a graceful shutdown waits for its sessions, so
// they must be closed before the faults are undone and the nodes are examined. A process runs one load at a time.
#pragma once

#include <stop_token>

namespace chamber::load {

// It is stopped by the next announce_load_end(). Any thread.
[[nodiscard]] std::stop_token next_load_end();
void announce_load_end();

}  // namespace chamber::load
