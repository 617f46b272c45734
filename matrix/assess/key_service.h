// The standard failure that takes away the key service of Vault's seal is written for a transit Vault.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "matrix/plan/plan.h"
#include "matrix/plan/stack_overrides.h"

namespace chamber::matrix {

// Its entry under "Not tested", if this is that failure and the environment's Vault has no auto-unseal.
[[nodiscard]] std::optional<LeftOut> left_out_for_key_shares(const std::string& scenario, const StackSetup& setup);

// If the environment's seal is AWS KMS, that stays the stack's seal, and the `--set` arguments make it the target.
[[nodiscard]] std::vector<std::string> aim_at_key_service(const std::string& scenario, const StackSetup& setup,
                                                          language::StackEntry& stack);

}  // namespace chamber::matrix
