// The names of the node that runs a scenario's own commands: fixtures/platform/operator/operator.h.
#pragma once

namespace chamber {

// No service can have this name, or a client node of this name.
inline constexpr const char* kOperatorComponent = "platform-client";
inline constexpr const char* kOperatorNode = "platform-client-0";
// What a network fault's `to` and `chamber exec` call it.
inline constexpr const char* kOperator = "operator";

// Where nodes are pods: the entry of the image catalogue with its programs, and where it sees the project.
inline constexpr const char* kOperatorTools = "operator-tools";
inline constexpr const char* kProjectInPods = "/chamber/project";

}  // namespace chamber
