// The one answer to "was data lost?". A check counts with its own judgement, whether it is enforced or not.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/check/verdict.h"

namespace chamber {

// The gravest last.
enum class LossState : std::uint8_t {
  kNotChecked,  // no check looked for a loss
  kNone,        // a check verified the acknowledged writes
  kUnknown,     // the checks could neither find a loss nor rule it out
  kRolledBack,  // a restore was allowed to take writes back, and no check limits them
  kLost,        // also if an RPO accepts it
};

struct DataLoss {
  std::string subject;  // a workload, or a component that was filled with data
  LossState state = LossState::kNotChecked;
  std::optional<std::uint64_t> writes = {};  // 0 with kNone; with kLost, unless the verdict is from before 0.7.0
  // The checks that the state follows from. They point into the verdict. With kLost, the highest count is first.
  std::vector<const CheckResult*> checks = {};
  std::vector<Loss> losses = {};  // as far as they were measured
};

[[nodiscard]] DataLoss data_loss(const Verdict& verdict, const std::string& subject);
// Of each subject that was checked, in the verdict's order.
[[nodiscard]] std::vector<DataLoss> data_loss(const Verdict& verdict);

[[nodiscard]] document::Shape<LossState> loss_state_shape();

}  // namespace chamber
