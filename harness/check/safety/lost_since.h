// How far back a disaster reached: from the oldest acknowledgement that it undid to its beginning (the recovery point).
#pragma once

#include <string>

#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

struct LostSinceOptions {
  std::string workload;
  std::string fault;  // its kind: "platform.rebuild"
  Duration at_most{};
};

// An element is lost when the final read of its key lacks it; a write when a later read shows what it had replaced for
// certain. fail also when one is lost that was acknowledged after the fault's end. inconclusive: there is not exactly
// one such fault, nothing is older than the limit, or of no more than half of the keys it was seen what the fault left
// of them.
[[nodiscard]] CheckResult check_lost_since(const History& history, const LostSinceOptions& options);

}  // namespace chamber
