// What the answer says about lost writes. Each function takes a symptom of losses_of().
#pragma once

#include <string>
#include <vector>

#include "reports/answer/symptoms.h"
#include "reports/run/report.h"

namespace chamber {

// The component of the check's workload if it is a team's service, and otherwise empty. This takes any check.
[[nodiscard]] std::string teams_service_of(const CheckResult& check);

// How many of how many, when they were written, and how many of them are excused.
[[nodiscard]] std::string loss_details(const Symptom& loss);
// On a running platform, the warning about other clients' data. Otherwise empty.
[[nodiscard]] std::string other_clients_warning(const Report& report, const Symptom& loss);

struct LossAdvice {
  std::string cause = {};  // empty if nothing in the run points to one
  std::string next = {};
  std::vector<std::string> overrides = {};  // "stack.postgres.fsync=true"
};
[[nodiscard]] LossAdvice loss_advice(const Report& report, const Symptom& loss);

}  // namespace chamber
