// The failed check that a report starts with, and the period of the run in which it failed.
#pragma once

#include <optional>

#include "harness/check/verdict.h"
#include "reports/run/timeline.h"

namespace chamber {

struct FailureTime {
  const CheckResult* check = nullptr;  // points into the verdict
  bool in_evidence = false;            // false: the check names no time, and the period is the whole run
  double from_s = 0;                   // on the run's clock, with a margin on both sides
  double until_s = 0;
};

// The gravest failed check whose violation has a time, otherwise the gravest one; nothing if no check failed.
[[nodiscard]] std::optional<FailureTime> failure_time(const Verdict& verdict, const Timeline& timeline);

}  // namespace chamber
