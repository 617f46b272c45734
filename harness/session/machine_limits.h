// Faults that this machine cannot inject, whatever the substrate supports (harness/cell/substrates.h). Asked before
// anything starts, by `chamber run`, `chamber chaos`, matrices and `chamber doctor`.
#pragma once

#include <map>
#include <string>

#include "harness/base/result.h"
#include "harness/cell/capability.h"
#include "scenarios/language/plan.h"
#include "scenarios/runner/chaos_plan.h"

namespace chamber {

// Why the plan cannot run: for one of its faults, or for a stack setting that prepares for one. Empty: it can.
[[nodiscard]] Result<std::string> why_machine_cannot_run(const language::Plan& plan, const Capabilities& limits);

// Removes the faults that the machine cannot inject, and turns off the stack settings that prepare for them. The other
// faults keep their times and targets, so a seed means the same schedule on every machine. Returns the reason for each
// kind that was removed. An error when no fault remains.
Result<std::map<std::string, std::string>> omit_impossible_faults(ChaosPlan& chaos, const Capabilities& limits);

}  // namespace chamber
