// What the answer says about lost writes and missing objects. A `Symptom` here is one of losses_of().
#pragma once

#include <string>
#include <vector>

#include "harness/result/data_loss.h"
#include "reports/answer/symptoms.h"
#include "reports/run/report.h"

namespace chamber {

// The loss to each fault, and why the checks have another count, if they do. Empty if none was measured.
[[nodiscard]] std::string measured_loss_sentences(const DataLoss& loss);
// The reads that failed because an object was missing or damaged. The checks can excuse them during a fault.
[[nodiscard]] std::string wrong_object_sentences(const WorkloadTimeline& workload);

// How many of how many, when they were written, and how many of them are excused. `is_counted`: the headline has
// their number.
[[nodiscard]] std::string loss_details(const Symptom& loss, bool is_counted);
// On a running platform, the warning about other clients' data. Otherwise empty.
[[nodiscard]] std::string other_clients_warning(const Report& report, const Symptom& loss);

struct LossAdvice {
  std::string evidence = {};  // what happened to the servers before a read missed the writes
  std::string next = {};
  std::vector<std::string> overrides = {};  // "stack.postgres.fsync=true"
};
[[nodiscard]] LossAdvice loss_advice(const Report& report, const Symptom& loss);

}  // namespace chamber
