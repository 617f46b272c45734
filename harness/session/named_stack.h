// The stack that a command line names.
#pragma once

#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/cell/stack.h"
#include "matrix/environments/choice.h"

namespace chamber {

[[nodiscard]] bool is_profile(const std::string& name);

// "production", "minimal", or a scenario whose stack it is; with `overrides` as a scenario takes them:
// "stack.vault.nodes=5".
[[nodiscard]] Result<Stack> stack_named(const std::string& name, const std::vector<std::string>& overrides = {},
                                        const matrix::ChosenEnvironment& environment = {});
// The same before it is made for a cell.
[[nodiscard]] Result<language::ResolvedStack> resolved_stack_named(const std::string& name,
                                                                   const std::vector<std::string>& overrides,
                                                                   const matrix::ChosenEnvironment& environment);

}  // namespace chamber
