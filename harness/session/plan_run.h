// One plan in a cell of its own, from the first namespace to the reports: what `run`, `chaos` and `replay` share.
#pragma once

#include <filesystem>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "harness/base/fd.h"
#include "harness/check/verdict.h"
#include "harness/result/run_record.h"
#include "harness/session/options.h"
#include "harness/session/progress.h"
#include "scenarios/language/plan.h"

namespace chamber {

struct PlatformChange;  // harness/session/change/platform_change.h
struct TeamPlatform;    // harness/session/platform/team_platform.h

struct PlanRun {
  const CommonOptions& common;
  language::Plan plan;
  std::string command;        // repeats the run, as it would be typed
  std::filesystem::path out;  // the run's folder; empty: a new one below the runs
  bool capture = false;
  std::string until = {};    // only bring the stack up, to the gate of this phase, and judge that; empty: run it
  std::string on = "local";  // the substrate, or a platform file
  bool is_replay = false;    // the plan's times are as they were there already
  std::optional<RunRecord::Platform> platform = {};   // what was found there
  const PlatformChange* change = nullptr;             // the revisions of the platform file that the plan rolls out
  bool keeps_duration = false;                        // a slower platform gets fewer faults, not a longer load
  std::optional<std::chrono::seconds> keep_for = {};  // the cell stays up for that long unless the run passes
  std::optional<RunOrigin> origin = {};
  RunSetup setup = {};  // see asked_setup()
};

struct PlanRunEnd {
  int code = 0;  // the program's exit code
  Verdict verdict;
  std::filesystem::path folder;
};

// Prints the verdict and where the report is.
Result<PlanRunEnd> run_in_own_cell(const PlanRun& asked, Progress& progress);

// In the running cell with this directory, which it leaves up.
Result<PlanRunEnd> run_in_cell(const PlanRun& asked, const std::filesystem::path& cell, Progress& progress);

// The message of cell_host.h that runs it; it goes with plan_file() as its first descriptor.
[[nodiscard]] nlohmann::json run_message(const PlanRun& run, const std::filesystem::path& folder,
                                         const std::string& started);

// The plan as a file in memory: that of a long schedule is larger than a message may be.
[[nodiscard]] Result<Fd> plan_file(const language::Plan& plan);

// Makes of a run one for a cell with components that others made, and says what was found there. kHarness, "not run:
// …", when they can't carry it.
Result<void> adapt_to(const TeamPlatform& platform, PlanRun& run, Progress& progress);

// After the run, while the cell in this directory still exists: notes the platform's Jobs and hooks that did not
// succeed.
void note_failed_jobs(const std::filesystem::path& cell, PlanRun& run);

// Adds the clean-up to the record, writes the reports as they will stay, and says what came out.
Result<PlanRunEnd> conclude_run(const PlanRun& run, const std::filesystem::path& folder, const Result<void>& cleaned,
                                Progress& progress);

// Where the plan asks for it, breaks the clean-up on purpose: what is to be removed is not known any more, and that
// nothing is left can't be noted.
void break_clean_up(const std::filesystem::path& folder, const language::Plan& plan);

// A seed for a run for which nobody said one: small enough to be read aloud.
[[nodiscard]] std::uint64_t draw_seed();

}  // namespace chamber
