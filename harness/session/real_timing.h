// A server's version and timeouts decide a scenario's times, and the scenario need not name them: they may come from
// PATH, from --server, from a cell that is already up or from a team's platform.
#pragma once

#include <string>
#include <vector>

#include "harness/session/required_servers.h"
#include "scenarios/language/plan.h"

namespace chamber {

struct TeamPlatform;  // harness/session/platform/team_platform.h

// Stretched for those of the platform's components that it tests.
[[nodiscard]] language::Plan stretched_for(const TeamPlatform& platform, language::Plan plan);

// The same for a plan of random faults, whose duration stays. It has fewer faults instead.
[[nodiscard]] Result<language::Plan> stretched_within_duration(const TeamPlatform& platform, language::Plan plan);

// For each version setting that `stack` leaves open, and for which a local cell would not use the pinned version.
// `only_given` is for kind, whose node image may have the other servers.
[[nodiscard]] Result<std::vector<std::string>> installed_version_overrides(const Stack& stack,
                                                                           const GivenServers& given, bool only_given);

// For each failover timeout that `asked` leaves at its default, and that the cell has set.
[[nodiscard]] std::vector<std::string> cell_timing_overrides(const language::ResolvedStack& asked, const Stack& cell);

}  // namespace chamber
