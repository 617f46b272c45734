// Finds a team's components in the cell's cluster after its sources were installed.
#pragma once

#include <filesystem>
#include <functional>

#include "harness/base/clock.h"
#include "harness/session/platform/team_platform.h"

namespace chamber {

// Waits until all that is recognised runs. kSystem with what is lacking, and why, when it doesn't by the deadline.
// `meanwhile` is done between two looks.
[[nodiscard]] Result<TeamPlatform> find_platform(const kubernetes::PlatformFile& platform,
                                                 const std::filesystem::path& kubeconfig, Deadline deadline,
                                                 const std::function<Result<void>()>& meanwhile);

}  // namespace chamber
