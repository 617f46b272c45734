// The round-trip time that a `delay` fault added between a load and all of its servers. No faster machine would shorten
// it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "harness/history/history.h"

namespace chamber {

// The subject of the note, followed by the load's name. Its time is that of the fault's proof, and its detail is
// injected_delay_text().
inline constexpr std::string_view kInjectedDelayFor = "injected delay for ";

// "120 ms per round trip for 17000 ms"
[[nodiscard]] std::string injected_delay_text(Duration round_trip, Duration length);

// The history in which operations take only their injected delay, and all others no time. Nothing if none was delayed.
[[nodiscard]] std::optional<History> with_only_injected_delay(const History& history);

}  // namespace chamber
