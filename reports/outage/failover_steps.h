// How a component's failover shows in its logs: the contents of a file such as fixtures/components/vault/failover.yaml.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/base/result.h"

namespace chamber {

// A line with one of these texts marks a step.
using LogTexts = std::vector<std::string>;

enum class SettingChange : std::uint8_t { kLower, kRaise, kEnable };

// A step that a setting governs.
struct GovernedStep {
  LogTexts logs;
  std::string setting;    // as --set names it
  std::string own_key;    // in the server's own configuration, if it has another name there
  std::string elsewhere;  // its name on a platform that chamber did not configure
  std::string budget;     // times `per_budget`, it is the setting's live value
  double per_budget = 1;

  // The timer of a setting with the value V runs from `least` × V − spread to `most` × V + spread + `late_s`.
  double least = 0;
  double most = 1;
  std::string spread;  // another setting of the component
  double late_s = 0.5;

  SettingChange change = SettingChange::kLower;
  double minimum = 0;                     // the least value to recommend
  std::vector<std::string> lowered_with;  // settings that may have to shrink too; the last gives way first
  std::string note;                       // a sentence after the advice
};

struct FailoverSteps {
  std::string role;                        // empty: the component only follows the failover of another
  std::string made_by;                     // for servers from this source, in place of the entries without one
  bool logged_by_holder = true;            // false: another node logs all steps
  bool has_operator = false;               // it logs `detected` and `campaigning`
  bool needs_majority = false;             // false: one node can serve
  std::vector<std::string> not_needed_by;  // components that need this one, but not for a request

  // The old holder logs these.
  LogTexts stopping;
  LogTexts stopped;
  LogTexts released;  // it gave the role up, so no timer has to run out
  GovernedStep crash_noticed;
  GovernedStep demoted;  // for lack of the dependency

  // A successor logs these.
  LogTexts starting;
  LogTexts started;
  GovernedStep detected;    // the role is vacant
  GovernedStep ineligible;  // it may not take the role
  LogTexts campaigning;
  LogTexts defeated;
  LogTexts elected;
  LogTexts ready;

  // A component whose loss counts only if the log shows it.
  std::string dependency;
  std::string dependency_name;
  LogTexts dependency_lost;
  LogTexts dependency_back;

  GovernedStep routed;                      // a load balancer finds NEW (the first text), or drops OLD
  std::vector<std::string> routing_errors;  // error classes of requests that did not find the new holder
  GovernedStep backing_off;                 // this component waits before it connects to a server again
  LogTexts echoes;                          // warnings that come with almost any outage

  [[nodiscard]] std::vector<const GovernedStep*> governed_steps() const;
  // Of all steps.
  [[nodiscard]] LogTexts texts() const;
};

// The most important role comes first. Empty for a component without that file. `source` is its engine's.
[[nodiscard]] Result<std::vector<FailoverSteps>> failover_steps_of(const std::string& component,
                                                                   const std::string& source);

}  // namespace chamber
