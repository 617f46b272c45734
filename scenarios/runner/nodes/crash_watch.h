// Records the panics and the unplanned exits of a cell's servers for `no server crashed`.
#pragma once

#include <memory>

#include "fixtures/platform/observer.h"
#include "harness/check/recovery/no_crash.h"

namespace chamber {

// It ignores what happened before the call.
[[nodiscard]] std::unique_ptr<Observer> watch_crashes(const ObserverRequest& request);

[[nodiscard]] PanicExcuses panic_excuses(const language::Plan& plan);

}  // namespace chamber
