// An outage that was going on when the first fault started. The run then has no healthy time to compare with, and the
// fault cannot be its cause.
#pragma once

#include <vector>

#include "harness/check/verdict.h"
#include "harness/check/windows.h"

namespace chamber {

// The whole outage of each workload that had one then. `what` is the workload, and `to` is kNever if it did not end.
[[nodiscard]] std::vector<Window> early_outages(const History& history);

// Those that matter to a check: its workload's, or all if its subject is no workload.
[[nodiscard]] std::vector<Window> outages_of_subject(const History& history, std::vector<Window> outages,
                                                     const CheckResult& result);

// Makes a check of time that has passed inconclusive, if one of the `early` outages matters to it.
void doubt_if_failing_before(const History& history, const std::vector<Window>& early, CheckResult& result);

}  // namespace chamber
