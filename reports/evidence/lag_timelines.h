// The data of the charts of replication lag.
#pragma once

#include "harness/check/verdict.h"
#include "reports/run/timeline.h"

namespace chamber {

// A long run keeps the greatest lag of each group of samples.
[[nodiscard]] std::vector<LagTimeline> lag_timelines(const History& history, const Verdict& verdict);

}  // namespace chamber
