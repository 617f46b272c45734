// The data loss of one disaster: from the oldest acknowledgement that it undid to its start, or to the newest.
#pragma once

#include "harness/check/allowed_loss/losses.h"

namespace chamber {

// `limit` is one of the rules'. fail also when a write is lost that began after the fault's end, unless the rules cover
// that loss. inconclusive: there is not exactly one such fault, nothing is older than the limit, or of no more than
// half of the keys it was seen what the fault left of them.
[[nodiscard]] CheckResult check_lost_since(const History& history, const LossRules& rules, const LossLimit& limit);

}  // namespace chamber
