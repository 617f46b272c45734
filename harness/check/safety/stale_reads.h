// Whether every read shows each write that was acknowledged before the read began. A primary guarantees this at every
// isolation level, so it finds a lost commit, or reads from a former primary, that `isolation` must allow.
#pragma once

#include <string>

#include "harness/check/safety/key_record.h"
#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

// check_staleness() with a limit of zero. It also fails on an element that an earlier read showed and a later one
// lacks, and on a denied object, unless a fault was on in the 20 s before. Transactions are judged by their steps.
[[nodiscard]] CheckResult check_no_stale_reads(const History& history, const std::string& workload);

}  // namespace chamber
