// Time in which a workload's open sessions were answered at once. Its servers had the CPU that they needed then, so the
// machine is not blamed for what else failed, such as new connections that wait for a full pool.
#pragma once

#include <string_view>
#include <vector>

#include "harness/check/windows.h"

namespace chamber {

// In order. A request is on an open session if its client's previous request was served.
[[nodiscard]] std::vector<Window> prompt_answer_periods(const History& history, std::string_view workload);

}  // namespace chamber
