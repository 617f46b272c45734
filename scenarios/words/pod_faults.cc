// What a scenario can ask of Kubernetes where it is what nodes run on.
#include "scenarios/words/words.h"

namespace chamber::language {

std::vector<FaultSpec> pod_faults() {
  const ParameterSpec to = {.name = "to",
                            .type = ParameterType::kTarget,
                            .doc =
                                "The target whose Kubernetes nodes are at the other end. The default is all other "
                                "nodes, including the control plane."};
  return {
      {.name = "delete_pod",
       .doc = "Deletes the pod. Kubernetes creates a new one with the same name.",
       .lasting = Lasting::kNo,
       .requirements = {{Capability::kPods}, {Capability::kStablePodNames, kOfSubject}},
       .stops_service = true},
      {.name = "evict_pod",
       .doc = "Evicts the pods through the Eviction API, which their PodDisruptionBudget may refuse. Kubernetes "
              "replaces them.",
       .lasting = Lasting::kNo,
       .requirements = {{Capability::kPods}, {Capability::kStablePodNames, kOfSubject}},
       .stops_service = true},
      {.name = "cordon",
       .doc = "Cordons the target's Kubernetes node, so that no pod is scheduled on it.",
       .requirements = {{Capability::kPods}}},
      {.name = "drain",
       .doc = "Cordons the target's Kubernetes node and evicts its pods. An eviction that a PodDisruptionBudget "
              "refuses is repeated until the fault ends.",
       .requirements = {{Capability::kPods}, {Capability::kStablePodNames}},
       .stops_service = true},
      {.name = "pause_node",
       .doc = "Freezes every process of the target's Kubernetes node and of its pods.",
       .takes_kubernetes_node = true,
       .requirements = {{Capability::kPods}},
       .stops_service = true},
      {.name = "stop_node",
       .doc = "Kills every process of the target's Kubernetes node at once. The node is started again when the fault "
              "ends.",
       .takes_kubernetes_node = true,
       .requirements = {{Capability::kPods}},
       .stops_service = true},
      {.name = "partition_node",
       .doc = "Partitions the target's Kubernetes node from the others. Only the load still reaches its pods.",
       .parameters = {to, link_direction()},
       .takes_kubernetes_node = true,
       .requirements = {{Capability::kPods}},
       .stops_service = true},
      {.name = "loss_node",
       .doc = "Drops a share of the packets between the target's Kubernetes node and the others, except those of the "
              "load.",
       .parameters = {lost_share(), to, link_direction()},
       .takes_kubernetes_node = true,
       .requirements = {{Capability::kPods}}}};
}

}  // namespace chamber::language
