// What a platform file will deploy, found without a cluster, so that problems are reported before one is created.
#pragma once

#include "fixtures/kubernetes/prepare/prepare.h"
#include "fixtures/servers/surroundings.h"
#include "harness/session/platform/team_platform.h"

namespace chamber {

// The sources, rendered and adapted to a test cluster. Its changes and problems include those of rendering. kInput,
// in the tool's own words, when a source does not render. `edit` gets the sources between the two steps.
using EditSources = std::function<void(std::vector<kubernetes::RenderedSource>&)>;
[[nodiscard]] Result<kubernetes::Preparation> prepared(const kubernetes::PlatformFile& platform,
                                                       const servers::Surroundings& surroundings,
                                                       const EditSources& edit = {});

// Its components, warnings and changes, each with its file and line. A `run:` source or an unknown operator makes it
// less than `whole`.
[[nodiscard]] Result<TeamPlatform> foresee(const kubernetes::PlatformFile& platform,
                                           const servers::Surroundings& surroundings);

// kInput when it is certain that the platform cannot start, or has no known component.
Result<void> require_component(const TeamPlatform& platform);

}  // namespace chamber
