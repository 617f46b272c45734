// The faults and actions of a component, on each of its roles.
#pragma once

#include "harness/explore/plan/space.h"

namespace chamber::explore {

// Some may not fit the stack or the machine.
[[nodiscard]] Result<std::vector<Move>> moves_of(const Space& space, const std::string& component,
                                                 const std::vector<ListedFault>& listed);

}  // namespace chamber::explore
