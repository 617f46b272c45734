// Finds a team's components in the cell's cluster after its sources were installed.
#pragma once

#include <filesystem>
#include <functional>
#include <set>

#include "fixtures/kubernetes/prepare/prepare.h"
#include "harness/session/platform/team_platform.h"
#include "harness/session/platform/team_services.h"

namespace chamber {

// Loads the images that pods name by now, and returns those that cannot be pulled.
using BringImages = std::function<Result<std::vector<std::string>>()>;

// Waits up to five minutes until every recognised component and each of the services runs; kSystem says what is
// missing, and why. It gives up earlier when waiting cannot help. `awaited` are components that must be among them.
[[nodiscard]] Result<TeamPlatform> find_platform(const kubernetes::PlatformFile& platform,
                                                 const kubernetes::Preparation& preparation, const Stack& stack,
                                                 const std::set<std::string>& awaited,
                                                 const std::filesystem::path& kubeconfig,
                                                 const BringImages& bring_images);

}  // namespace chamber
