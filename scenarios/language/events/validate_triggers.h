// Refuses events that cannot come, and targets that no event or fault can provide.
#pragma once

#include "scenarios/language/scenario.h"

namespace chamber::language {

// `fault` is an element of `faults`.
void validate_triggers(const FaultEntry& fault, const std::vector<FaultEntry>& faults, document::Mistakes& mistakes);

}  // namespace chamber::language
