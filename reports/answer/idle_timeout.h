// HAProxy closes a silent session without telling either side why. Only the time shows that it did.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reports/run/report.h"

namespace chamber {

struct IdleTimeoutAdvice {
  std::string evidence;
  std::string next;
  std::vector<std::string> overrides;
};

// For the first failed step, or else the leading group of requests. None unless it lost a connection after just the
// time that HAProxy allows.
[[nodiscard]] std::optional<IdleTimeoutAdvice> idle_timeout_advice(const Report& report);

}  // namespace chamber
