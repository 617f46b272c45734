// The scenarios that are most worth a first run on a team's platform.
#pragma once

#include <string>
#include <vector>

#include "harness/session/platform/team_platform.h"
#include "scenarios/language/plan.h"

namespace chamber {

struct Recommendation {
  std::string scenario;
  std::string question;
  Duration load{};  // how long its load runs on this platform
};

// At most five of `runnable`. The components take turns, so that each gets its most useful one. Within a turn,
// faults in a component with several nodes come first, because the manifests do not show their result.
[[nodiscard]] std::vector<Recommendation> recommend_scenarios(const TeamPlatform& platform,
                                                              const std::vector<language::Plan>& runnable);

}  // namespace chamber
