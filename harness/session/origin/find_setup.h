#pragma once
// Fills in RunRecord::setup. The command line, the cell and a team's platform each know a part.

#include "fixtures/platform/platform.h"
#include "harness/check/verdict.h"
#include "harness/result/run_record.h"
#include "matrix/environments/choice.h"

namespace chamber {

// `overrides` are those of --set.
[[nodiscard]] RunSetup asked_setup(const matrix::ChosenEnvironment& environment,
                                   const std::vector<std::string>& overrides);

// The same for a replay of the run in this directory. Empty if that has no record.
[[nodiscard]] RunSetup setup_to_replay(const std::filesystem::path& folder);

// The data, and the changes that the cell made to the team's files.
[[nodiscard]] Result<RunSetup> setup_in_cell(Platform& platform, const Verdict& verdict);

// Of a record that has the setup of its cell, and its platform. `on` is the value of --on.
void complete_setup(RunRecord& record, RunSetup asked, const language::Plan& plan, const std::string& on);

// Begins a warning that is no warning, but a change to a team's platform. Stored runs have this text.
inline constexpr std::string_view kChangedForTest = "changed for the test: ";

}  // namespace chamber
