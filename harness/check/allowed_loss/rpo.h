// A loss of writes that the user has accepted, and the anomalies that follow from it.
#pragma once

#include <string>

#include "harness/check/allowed_loss/rollback.h"

namespace chamber {

struct RpoOptions {
  LossRules rules;
  std::string component;  // whose `rpo` a failure advises
  bool accepts = true;    // false: the check allows no loss, whatever the rules say
};

// Runs the check. If it fails, and each stretch of lost writes is within the RPO of a fault of its own, the check
// decides on the history around those stretches. If an RPO would accept the loss, `to_accept` has that line.
[[nodiscard]] CheckResult check_within_rpo(const History& history, const RpoOptions& options, const CheckRun& check);

// The smallest RPO in whole seconds that accepts such a loss: "4s".
[[nodiscard]] std::string rpo_for(Duration loss);

}  // namespace chamber
