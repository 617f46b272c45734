// The faults that put a failover to the test: they killed, paused or wholly cut off the node that had a role, while its
// peers and the servers that they need kept running for most of that time. If the outage then lasts until chamber
// undoes the fault, its length is chamber's choice, and it meets no limit.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/check/service/outage.h"
#include "scenarios/words/check_word.h"

namespace chamber::language {

// The facts of a plan that this needs.
struct FailoverRules {
  std::map<std::string, Duration> budgets = {};        // by role; without single nodes and the roles of `roles_kept`
  std::set<std::size_t> removing_faults = {};          // by index in the plan
  std::map<std::string, std::int64_t> tolerated = {};  // by component: the nodes that it can do without
  std::map<std::string, std::set<std::string>> needs = {};  // by role or load: components
};
[[nodiscard]] FailoverRules failover_rules(const Plan& plan, const NamedBudgets& budgets);

struct LostLeader {
  std::string role;
  std::string node;
  Instant from;
  Instant undo;
  Duration budget;
  std::string successor = {};            // the first, if it came before the undo
  Duration blocked = {};                 // in which other faults took the peers or a server that they need
  std::set<std::string> also_down = {};  // the components that other faults kept down at the undo

  [[nodiscard]] bool outlasted_budget() const { return undo - from - blocked >= budget; }
};
[[nodiscard]] std::vector<LostLeader> lost_leaders(const History& history, const FailoverRules& rules);

// Completes "The downtime is a lower bound, because …". It is empty unless the outage lasted until such an undo.
[[nodiscard]] std::string ended_by_undo(const std::vector<LostLeader>& lost, const FailoverRules& rules,
                                        const std::string& workload, const Outage& outage);

// Makes a check of downtime inconclusive where it would pass with such an outage.
[[nodiscard]] Check unless_ended_by_undo(Check check, const CheckRequest& request, const OutageOptions& options);

// Fails a check that would pass, if there is such an outage and no other node took over.
[[nodiscard]] Check failing_without_failover(Check check, const CheckRequest& request);

}  // namespace chamber::language
