// A plan for a system that is slower to notice and replace what is lost than the stack that the plan was written for.
#pragma once

#include <string>

#include "scenarios/language/plan.h"

namespace chamber {

// Multiplies the start and length of each fault, the duration, and each limit on downtime or data age that is written
// as a duration. Named budgets already come from the slower system; rates, timeouts and latency limits stay. Each
// changed value has `why` as its source. Pure.
[[nodiscard]] language::Plan stretched(language::Plan plan, double times, const std::string& why);

}  // namespace chamber
