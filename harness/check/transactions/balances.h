// Whether the balances that were read follow from the transfers (payloads: bank.h). A read must show the opening
// balances, every transfer that was acknowledged or seen before it began, and any subset of the concurrent and unknown
// ones. This is `no_lost_acks` and `no_stale_reads` for accounts.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/check/limits.h"
#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

struct BalancesOptions {
  std::string workload = {};
  std::vector<std::int64_t> opening = {};
  bool every_read = false;  // false: only the last final read
  Limits limits = {};
};

// kBankBalance in each account, after `moved` went from the first to the second.
[[nodiscard]] std::vector<std::int64_t> opening_balances(std::size_t accounts, std::int64_t moved);

// fail: no such subset explains a read. inconclusive: no transfer was acknowledged, there is no read to judge, or the
// search reached its limit for half of the reads.
[[nodiscard]] CheckResult check_balances(const History& history, const BalancesOptions& options);

}  // namespace chamber
