// One plan on a platform that already runs, from the refusals to the reports.
#pragma once

#include <string>

#include "harness/session/attach/attached_platform.h"
#include "harness/session/plan_run.h"

namespace chamber {

// In a Job that it starts, or in this process if that is a pod of the cluster. It prints the verdict.
Result<PlanRunEnd> run_attached(const PlanRun& asked, const AttachedPlatform& platform, Progress& progress);

// For --plan-only: the pods, the load, and what each fault does to whom. It changes nothing.
[[nodiscard]] Result<std::string> describe_attached_run(const PlanRun& asked, const AttachedPlatform& platform,
                                                        Progress& progress);

}  // namespace chamber
