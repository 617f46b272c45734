// Finds the moments at which nodes took over a role, and the log lines around them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reports/outage/run_evidence.h"

namespace chamber {

// A log line can follow the first request that it made possible, and an outage can begin with a request that was
// under way before the fault.
inline constexpr double kOrderSlackS = 0.25;
// Roles are polled, and a poll waits for each node that does not answer.
inline constexpr double kRoleLagS = 3;

struct Milestone {
  double at_s = 0;
  std::string node;
  std::string evidence;  // a clause: 'vault-1 logged "election won"'
  bool is_logged = false;
  std::string marker = {};  // the text by which its log line was found
};

[[nodiscard]] Milestone fault_began(const RunEvidence::Fault& fault);
[[nodiscard]] Milestone fault_undone(const RunEvidence::Fault& fault);

// The lines of the period that contain one of the texts, by time. An empty `node` means any.
[[nodiscard]] std::vector<Milestone> logged_milestones(const RunEvidence& run, const LogTexts& texts,
                                                       const std::string& node, double from_s, double until_s);

// The nodes that were last seen with the role by then.
[[nodiscard]] std::vector<std::string> role_holders_at(const RunEvidence& run, const std::string& role, double at_s);

// The time from one takeover of a role to the next.
struct RoleTerm {
  std::string holder;  // empty unless the holder logs the steps
  double from_s = 0;
  std::optional<Milestone> takeover = {};  // the next holder, which may be the same node, is ready
};

// By time. The takeovers are from the logs, or else from the recorded role changes. The last term has none.
[[nodiscard]] std::vector<RoleTerm> terms_of_role(const RunEvidence& run, const FailoverSteps& steps);

}  // namespace chamber
