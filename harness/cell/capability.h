// What a fault, workload or check can require of the place where it runs. Substrates, machines and a team's platform
// each say which of these they lack, and scenarios/language/where.h compares the two.
#pragma once

#include <functional>
#include <string>

namespace chamber {

enum class Capability {
  kPods,  // nodes are Kubernetes pods
  kDnsFaults,
  kMemoryLimits,
  kClockSkew,
  kUpgrades,  // a node can switch to another version of its server
  kPowerLoss,
  kDiskFaults,
  kDataVolumes,  // nodes have volumes that can be emptied
  kNodeReplacement,
  kPacketDelay,  // packets can be held back, not only dropped
  kClientLinks,  // faults can hit the links between the load and the nodes
  kLiveLogs,     // the nodes' logs can be followed as they are written
  kApiLinks,     // faults can hit the link between a pod and the Kubernetes API
  kBackups,
  kHostPrograms,  // nodes can run any program of this machine, such as a team's own
  kPlatformFile,  // a team's platform file can bring a program that chamber has no build of
  // These two are about one component:
  kProvisioned,     // chamber set it up, so it has chamber's files, accounts and settings
  kStablePodNames,  // a replaced pod keeps its name
};

// In Requirement::component: the components that the fault targets, or that the check judges.
inline constexpr const char* kOfSubject = "*";

struct Requirement {
  Capability capability;
  std::string component = {};  // empty: every component
};

// Returns why the requirement is not met, or an empty string.
using Capabilities = std::function<std::string(const Requirement&)>;

}  // namespace chamber
