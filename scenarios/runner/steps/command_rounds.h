// Runs the command of a `command` check in rounds, and records what each showed.
#pragma once

#include <memory>

#include "harness/check/service/passes.h"
#include "scenarios/runner/steps/steps.h"

namespace chamber {

// `keys` are the check's. The caller sets the round's stage and length.
[[nodiscard]] TestRound judge_command(const CommandRun& run, const document::Parameters& keys);

// `check` is one of the plan's. `steps` must outlive the observer.
[[nodiscard]] Result<std::unique_ptr<Observer>> start_command_rounds(const ObserverRequest& request,
                                                                     const language::CheckEntry& check, Steps& steps);

}  // namespace chamber
