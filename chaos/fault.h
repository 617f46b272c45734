// The faults that can be done to any node. Each is defined beside its class in faults/. What only one component can do
// is an action in that component's Definition.
#pragma once

#include <string_view>
#include <vector>

#include "fixtures/platform/definition.h"

namespace chamber {

// The order is part of what a seed of `chamber chaos` means.
[[nodiscard]] const std::vector<ActionDefinition>& fault_definitions();
// Null for an action or an unknown name.
[[nodiscard]] const ActionDefinition* find_fault(std::string_view name);
// None for an action or an unknown name.
[[nodiscard]] language::FaultEffects effects_of(std::string_view name);

}  // namespace chamber
