// What a run would have shown with a free client for every operation. Where all clients are busy with answers that
// come, an operation waits for the harness and not for the service: too few `clients` were written, or their threads
// had no processor. Where no answer comes at all it waits for the service, whoever asks.
#pragma once

#include "harness/history/history.h"

namespace chamber {

struct FreeClients {
  History history;
  std::uint64_t waited = 0;  // operations that began late, or never, while others were answered
};

// Of each operation that had to wait for a client: it begins when it was intended, and ends no later than the next
// answer after that plus the time that its own took. One that never began is left out if others were answered in its
// time: what had become of it nobody knows.
[[nodiscard]] FreeClients with_free_clients(const History& history);

}  // namespace chamber
