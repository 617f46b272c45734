// The plans that an investigation derives from a candidate's.
#pragma once

#include "harness/explore/plan/space.h"

namespace chamber::explore {

// Its faults several times in one run, at uneven distances. Each `round` has other times. A plan that erases data or
// belongs to a runbook is only shifted.
[[nodiscard]] Trial repeated_with_jitter(const Space& space, const Trial& trial, int round);

// The record's trial, after the faults of those that ran before it in its cell.
[[nodiscard]] Trial after_predecessors(const Space& space, const Records& records, const Record& record);

// Without long pauses where other faults were. `kept` has ascending indexes, and is not empty.
[[nodiscard]] Trial with_only(const Space& space, const Trial& trial, const std::vector<std::size_t>& kept);

// Few faults that may be enough, as indexes, the likeliest first. The last `own` faults are the candidate's, and
// `violation` is on their clock.
[[nodiscard]] std::vector<std::vector<std::size_t>> likely_parts(const Trial& trial, std::size_t own,
                                                                 std::optional<Duration> violation);

}  // namespace chamber::explore
