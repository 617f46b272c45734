// What the answer says about a scenario's own commands.
#pragma once

#include <string>

#include "harness/result/timeline.h"
#include "reports/evidence/command_timelines.h"

namespace chamber {

// The step that the longest outage began with, or that was in effect then. Empty when there is none.
[[nodiscard]] std::string step_sentences(const Timeline& timeline, const std::vector<StepSpan>& steps);

}  // namespace chamber
