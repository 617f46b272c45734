// Time in which a workload got errors at once, after an injected fault. A machine that is short of CPU makes answers
// late, so it is not blamed for that time. There are two exceptions, which the machine can have caused:
//   - no connection was possible while a node was starting;
//   - the errors began away from every fault, with a change of leader, or after most requests had timed out, which
//     makes a load balancer drop its servers.
#pragma once

#include <string_view>
#include <vector>

#include "harness/check/windows.h"

namespace chamber {

// They can overlap.
[[nodiscard]] std::vector<Window> prompt_error_periods(const History& history, std::string_view workload);

}  // namespace chamber
