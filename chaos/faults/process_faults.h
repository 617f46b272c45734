// Faults on the processes of nodes: kill, crash, pause, lose_power, restart.
#pragma once

#include <memory>

#include "chaos/fault.h"

namespace chamber {

Result<std::unique_ptr<Fault>> make_process_fault(const FaultRequest& request, Substrate& substrate);

// Asks a process of a node to end; what doesn't in its time is killed, as every supervisor does.
Result<void> end_process(Substrate& substrate, const std::string& node, const std::string& process);

}  // namespace chamber
