// The stack and the load that `--like` names, reduced to one component and what it needs.
#pragma once

#include "harness/explore/plan/space.h"

namespace chamber::explore {

struct Base {
  std::string focus;
  document::Node keys;  // a scenario without name, faults and duration
  language::ResolvedStack stack;
  std::vector<Load> loads;
  std::set<std::string> fault_kinds;  // that the scenario had
  std::vector<std::string> settings;  // the paths of the server settings that it states
  bool is_users = false;              // the user wrote the scenario, or one of those settings
  std::vector<std::string> left_out;
  // The faults of a scenario with steps. `keys` then has them too, and its whole stack and load.
  std::vector<language::FaultEntry> runbook;
  Duration duration{};  // of that scenario
};

[[nodiscard]] Result<Base> read_base(const SpaceRequest& request, const language::Reader& reader);

// The component, and those of the stack that it needs directly or indirectly.
[[nodiscard]] std::set<std::string> with_needs(const std::string& component, const language::ResolvedStack& stack);

}  // namespace chamber::explore
