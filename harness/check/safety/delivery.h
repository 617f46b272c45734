// The check `staleness` in a run with faults: new values must reach the readers until the end of the load.
#pragma once

#include <optional>

#include "harness/check/exemptions.h"
#include "harness/check/safety/staleness.h"

namespace chamber {

// check_staleness(), and in addition:
// fail: a read is older than the usual limit of `grace`, counted from the end of the periods that delayed its value.
// inconclusive: the load ended while such a period still excused a reader, or before a reader showed any value that was
// written after the last fault.
[[nodiscard]] CheckResult check_delivery(const History& history, const StalenessOptions& options,
                                         const std::optional<FaultGrace>& grace);

}  // namespace chamber
