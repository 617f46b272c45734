// The check `nodes recovered`: every node that a fault stopped came back, and every node was healthy at the end.
#pragma once

#include <string_view>

#include "harness/check/verdict.h"
#include "harness/history/history.h"
#include "harness/history/notes.h"

namespace chamber {

// The examination after the load leaves a note for each node. Its subject is kHealthyNode or one of these, and the
// node's name.
inline constexpr std::string_view kUnhealthyNode = "unhealthy node ";
inline constexpr std::string_view kUnexaminedNode = "could not examine ";
// The same for each time that a node's server exited by itself and was restarted.
inline constexpr std::string_view kRestartedNode = "restart ";

// False for a run that was stopped, and for a history of version 0.5.0 or earlier.
[[nodiscard]] bool has_node_examination(const History& history);

[[nodiscard]] CheckResult check_nodes_recovered(const History& history);

}  // namespace chamber
