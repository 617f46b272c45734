// What a trial covers. Coarse features weigh more than fine ones, so that a search is broad before it is deep.
#pragma once

#include "harness/explore/plan/space.h"

namespace chamber::explore {

// With their weights.
using Features = std::map<std::string, double>;

[[nodiscard]] Features features_of(const Space& space, const Trial& trial);

}  // namespace chamber::explore
