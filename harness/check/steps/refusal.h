// A scenario's command asked for something that a cell cannot emulate, such as `systemctl mask`. chamber ended the
// command, so what follows says nothing about the platform.
#pragma once

#include <string_view>

#include "harness/check/run_checks.h"

namespace chamber {

// The subject of the note on the first refusal of a run. Its detail is the reason.
inline constexpr std::string_view kRefusalNote = "chamber refused a command";

// After a refusal, a failure is inconclusive. It stays if it was over before the refusal, or if no unfinished command
// excuses it: wrong data, a broken safety guarantee or a crash.
[[nodiscard]] Check unless_refused(Check check);

}  // namespace chamber
