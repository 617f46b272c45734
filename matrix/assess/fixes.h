#pragma once
// The changes that `chamber assess --try-fixes` measures. Each component lists its own in fixes.yaml, and in
// rollouts.yaml the commands that apply a change to a running system.

#include <map>
#include <string>
#include <vector>

#include "harness/base/result.h"

namespace chamber::matrix {

struct FixChange {
  std::string key;  // in the team's file, with dots between its parts
  std::string value;
  std::string set;   // the same as for --set: "stack.postgres.ttl=20s"
  std::string from;  // the values of that setting which it improves: "off|local", or ">20s"

  [[nodiscard]] std::string setting() const { return set.substr(0, set.find('=')); }
};

// A `setup` command of the runs with a fix. It finds the changes in $CHANGES, as KEY=VALUE, the component's nodes in
// $NODES, and HAProxy's backend in $BACKEND.
struct FixStep {
  std::string on = {};                     // targets with commas between them; empty: the operator's node
  std::string text = {};                   // introduces the commands in the report
  std::vector<std::string> commands = {};  // the report prints them; {changes} stands for FixRollout::each
  std::string run = {};                    // follows them, and is not printed: it waits, or reads a value back
  std::string retry_for = {};
};

struct CandidateFix {
  std::vector<std::string> findings;             // "data", "stayed_down" or "outage"
  std::vector<std::string> failures;             // that it should help; the first with such a finding is its own
  std::vector<std::string> causes = {};          // if there are any, the finding's setting must be one of them
  std::map<std::string, std::string> when = {};  // settings that must have such values as in FixChange::from
  std::vector<FixChange> changes = {};           // those that improve on the settings are made; one must
  std::vector<FixChange> also = {};              // made with them, where they improve on the settings
  std::vector<std::string> may_cause = {};       // failures at which it may do harm in only some runs
  std::vector<FixStep> read_back = {};           // they fail unless the servers run with the change
  std::string file = {};                         // the kind of the team's file
  std::string server = {};                       // with which the names of the failures to try begin
  std::string component = {};                    // in whose directory it is
};

struct FixRollout {
  std::string name;
  std::string label;      // of the edit of the file
  std::string each = {};  // for {changes}: "-s {key}={value}"
  // The same edit in a node's file, which has chamber's layout. Only then do the steps need the edit.
  std::string edit = {};
  std::vector<FixStep> steps = {};
};

[[nodiscard]] Result<std::vector<CandidateFix>> candidate_fixes();
[[nodiscard]] Result<std::vector<FixRollout>> rollouts_of(const std::string& component);

// Those that improve on a plan's settings, which are by their paths. None if the candidate does not apply.
[[nodiscard]] std::vector<FixChange> changes_to_make(const CandidateFix& fix,
                                                     const std::map<std::string, std::string>& settings);

}  // namespace chamber::matrix
