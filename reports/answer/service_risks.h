// Whether a run put a team's own service into the states in which clients make mistakes.
#pragma once

#include <string>

#include "reports/run/report.h"

namespace chamber {

// Both need the report's timeline and plan, and are empty when there is nothing to say.
[[nodiscard]] std::string risk_sentences(const History& history, const Report& report);
[[nodiscard]] std::string overload_sentences(const History& history, const Report& report);

}  // namespace chamber
