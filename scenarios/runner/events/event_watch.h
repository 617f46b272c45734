// Notes the named events that nodes log in the history. The logs alone cannot say when they came: MinIO's lines have no
// timestamps, and a node's clock may be skewed.
#pragma once

#include <thread>

#include "harness/cell/substrate.h"
#include "harness/history/recorder.h"

namespace chamber {

// Until the thread is stopped. There is none where logs cannot be followed.
[[nodiscard]] std::jthread watch_named_events(const Substrate& substrate, Recorder& recorder);

}  // namespace chamber
