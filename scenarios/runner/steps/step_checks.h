// What a plan's steps change in the checks of a run.
#pragma once

#include <vector>

#include "harness/check/run_checks.h"
#include "scenarios/language/plan.h"

namespace chamber {

// Adds `steps succeeded`, excuses the writes that `rolls_back_to` takes back, and considers a lost login.
void account_for_steps(const language::Plan& plan, std::vector<Check>& checks);

}  // namespace chamber
