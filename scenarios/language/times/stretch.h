// A plan for a system that is slower to notice and replace what is lost than the stack that the plan was written for.
#pragma once

#include <string>

#include "scenarios/language/plan.h"

namespace chamber::language {

// Makes these `times` as long as written: the start and length of each fault, the duration, and each limit on downtime
// or data age that is written as a duration. Named budgets already come from the slower system; rates, timeouts and
// latency limits stay. Each changed value has `why` as its source. A plan that is already stretched as much is
// returned unchanged. Pure.
[[nodiscard]] Plan stretched(Plan plan, double times, const std::string& why);

// Lengthens the load, if necessary, so that it sees the end of an outage that starts with the last fault.
[[nodiscard]] Plan outlasting(Plan plan, Duration outage);

// Whether a fault depends on a component whose failover timeouts are longer than chamber's defaults.
[[nodiscard]] bool has_slower_stack(const Plan& plan, const Vocabulary& vocabulary);

// Stretches the plan by the failover timeout that grew most since `written`, the stack without any override. The times
// stay if the scenario states its own timeout, or an override states the time of a fault.
[[nodiscard]] Plan fitted_to_stack(Plan plan, const ResolvedStack& written, const Vocabulary& vocabulary);

// A sentence about Plan::stretch for the terminal and the reports. Empty without one.
[[nodiscard]] std::string stretch_note(const Plan& plan);

}  // namespace chamber::language
