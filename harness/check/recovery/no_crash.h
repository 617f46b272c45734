// The check `no server crashed`: no panic, and no exit that a fault does not explain.
// scenarios/runner/nodes/crash_watch.h records what it reads.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "harness/check/run_checks.h"
#include "harness/check/windows.h"
#include "harness/history/notes.h"

namespace chamber {

// Also the subject of a note that says what was watched. The check applies only to a history with that note.
inline constexpr std::string_view kNoServerCrashed = kCrashWatchNote;

struct ServerCrash {
  std::string node;
  std::string what;        // "vault ended with exit code 1"
  bool is_exit = false;    // nothing shows a defect, and many servers exit by design when they lose a dependency
  Duration uncertainty{};  // it happened up to this long before the time of its note
};

[[nodiscard]] std::string crash_note(const ServerCrash& crash);

// Whether a fault may make its own targets panic.
enum class PanicExcuse : std::uint8_t { kNone, kWhileItLasts, kFromThenOn };
using PanicExcuses = std::function<PanicExcuse(const FaultRecord&)>;

[[nodiscard]] Check no_crash_check(PanicExcuses excuses);

}  // namespace chamber
