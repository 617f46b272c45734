// What a history says about the events that nodes logged and that faults waited for.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

// Subjects of notes.
inline constexpr std::string_view kLoggedEventNote = "logged ";   // followed by the event's name; detail: the node
inline constexpr std::string_view kEventSeenNote = "event seen";  // detail: event_seen_text()
inline constexpr std::string_view kEventMissedNote = "event missed";

inline constexpr const char* kEventsSeenCheck = "events seen";

// "7.5 ms from vault.elected on vault-1 until kill vault-1 was applied"
[[nodiscard]] std::string event_seen_text(Duration delay, const std::string& event, const std::string& effect);
// The delays of those notes, in their order.
[[nodiscard]] std::vector<Duration> event_delays(const History& history);

// Inconclusive if an event that a fault waited for did not come, or if the fault could not follow it in time.
[[nodiscard]] CheckResult check_events_seen(const History& history);

}  // namespace chamber
