// A limit that a team writes as a duration is its objective, and a slower built-in stack must not loosen it.
#pragma once

#include <string>

#include "scenarios/language/plan.h"

namespace chamber::language {

// As stretched(), but limits from --set or from a file outside the built-in catalogue stay. Unless the plan expects a
// role to move, such a limit may include the length of a fault, and then all times stay.
[[nodiscard]] Plan stretched_keeping_own_limits(Plan plan, double times, const std::string& why);

}  // namespace chamber::language
