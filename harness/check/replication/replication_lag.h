// The check `replication_lag`: during the load no replica is further behind its leader than a limit.
#pragma once

#include <set>
#include <string>

#include "harness/check/verdict.h"
#include "harness/history/history.h"

namespace chamber {

inline constexpr const char* kReplicationLag = "replication_lag";

struct ReplicationLagOptions {
  std::string component;
  Duration at_most{};
  std::string source = "scenario";
  // The kinds of fault that stop a server. Their nodes need not answer, and their lag counts from their return.
  std::set<std::string> stopping_faults = {};
};

// Inconclusive if nothing was written, or if a node gave no sample for longer than the limit without such a fault.
[[nodiscard]] CheckResult check_replication_lag(const History& history, const ReplicationLagOptions& options);

}  // namespace chamber
