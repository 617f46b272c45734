// How a component's failover shows in its logs: the contents of a file such as fixtures/components/vault/failover.yaml.
#pragma once

#include <string>
#include <vector>

#include "harness/base/result.h"

namespace chamber {

struct FailoverStep {
  std::vector<std::string> logs;  // a line with one of these texts marks the step
  std::string setting;            // governs the time until then, as --set names it
  std::string budget;             // has the setting's live value, where the plan's may differ
  std::string elsewhere;          // describes the setting on a platform that chamber did not configure
  bool on_any_node = false;       // of `detected`: an operator logs it, not the new holder
};

struct FailoverSteps {
  std::string role;
  std::string made_by;                      // for servers from this source, in place of the entries without one
  bool logged_by_holder = true;             // false: another node logs the steps
  FailoverStep handed_over;                 // the old holder gave the role up, so there is nothing to detect
  FailoverStep started;                     // the new holder had to start first
  FailoverStep detected;                    // it noticed that the role is vacant
  FailoverStep ready;                       // it serves
  FailoverStep routed;                      // a load balancer finds NEW (the first text), or drops OLD
  std::vector<std::string> routing_errors;  // error classes of requests that did not find the new holder
};

// The most important role comes first. Empty for a component without that file. `source` is its engine's.
[[nodiscard]] Result<std::vector<FailoverSteps>> failover_steps_of(const std::string& component,
                                                                   const std::string& source);

}  // namespace chamber
