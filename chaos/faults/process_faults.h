// Faults on the processes of nodes: kill, crash, pause, lose_power, restart.
#pragma once

#include "chaos/faults/node_fault.h"

namespace chamber {

// Asks a process of a node to end; what doesn't in its time is killed, as every supervisor does.
Result<void> end_process(Substrate& substrate, const std::string& node, const std::string& process);

}  // namespace chamber
