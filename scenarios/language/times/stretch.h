// A plan for a system that is slower to notice and replace what is lost than the stack that the plan was written for.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/plan.h"

namespace chamber::language {

struct SlowerComponent {
  std::string name;
  double factor = 1;  // its failover takes this many times as long as the scenario assumes
  std::string why;
};

// Applies "Time scaling" of harness/docs/scenarios.md. With Plan::stretches, fault times and the duration
// follow the slowest component that a fault concerns. A built-in limit follows the failover or the fault that it
// contains, and a user's limit never changes. Factors count from the written times, so two calls do not multiply.
[[nodiscard]] Plan stretched(Plan plan, std::vector<SlowerComponent> slower, const Vocabulary& vocabulary);

// With Plan::stretches, lengthens the load so that it sees the end of an outage that starts with the last fault.
[[nodiscard]] Plan outlasting(Plan plan, Duration outage);

// Whether a fault depends on a component whose failover timeouts are longer than chamber's defaults.
[[nodiscard]] bool has_slower_stack(const Plan& plan, const Vocabulary& vocabulary);

// Stretches the plan by the failover timeouts that grew since `written`, the stack without any override. The times
// stay if the scenario states its own timeout, or an override states the time of a fault.
[[nodiscard]] Plan fitted_to_stack(Plan plan, const ResolvedStack& written, const Vocabulary& vocabulary);

// A sentence about Plan::stretch for the terminal and the reports. Empty without one.
[[nodiscard]] std::string stretch_note(const Plan& plan);
// A sentence that names the limits that grew. Empty if none did.
[[nodiscard]] std::string scaled_limits_note(const Plan& plan);

}  // namespace chamber::language
