// The parts of a workload's service that can stop while the others go on.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/history/history.h"

namespace chamber {

struct OperationKind {
  std::string name;                          // "read", "checkout", "writing txn"
  std::vector<const Operation*> operations;  // never empty; in the order given
};

// Each function, each named operation, and the transactions that write if others only read. They overlap.
[[nodiscard]] std::vector<OperationKind> kinds_of(const History& history,
                                                  const std::vector<const Operation*>& operations);

// The probes of one workload ("": of all), in order.
[[nodiscard]] std::vector<const Operation*> probes_of(const History& history, std::string_view workload);

// The error class of conflicts that came while nothing of their kind succeeded.
inline constexpr std::string_view kOnlyConflicts = "only conflicts";
// The class of a `cas` that was refused although the history shows that its expected value was current. It takes two on
// a key without a successful `cas` between, because a lost write explains one.
inline constexpr std::string_view kFalseConflict = "false conflict";

// A copy in which such conflicts have their class, and so are not served; nothing if there are none. It takes 10
// conflicts over a second without a success, and more where the kind has so many elsewhere that the run could be
// chance. Refused credentials are left to credentials_live, which knows whether they were revoked.
[[nodiscard]] std::optional<History> with_stuck_conflicts_failed(const History& history);

}  // namespace chamber
