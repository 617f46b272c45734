// For faults that can make a server exit, and that start it again at their end.
#pragma once

#include <string>
#include <vector>

#include "harness/cell/substrate.h"

namespace chamber {

// Those that run, and those that another fault has ended and will start again.
[[nodiscard]] inline std::vector<std::string> expected_processes(Substrate& substrate, const std::string& node) {
  const bool is_down = substrate.processes().is_down(node);
  std::vector<std::string> names;
  for (const NodeSpec& spec : substrate.nodes()) {
    if (spec.name != node) continue;
    for (const ProcessSpec& process : spec.processes) {
      const ProcessState state = substrate.processes().state(node, process.name);
      if (state.running || (is_down && state.started)) names.push_back(process.name);
    }
  }
  return names;
}

}  // namespace chamber
