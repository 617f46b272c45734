// What a scenario can ask of Kubernetes where it is what nodes run on.
#include "scenarios/words/words.h"

namespace chamber::language {

std::vector<FaultSpec> pod_faults() {
  const ParameterSpec to = {.name = "to",
                            .type = ParameterType::kTarget,
                            .doc =
                                "Whose Kubernetes nodes are at the other end; every other one when left out, also "
                                "that of the API server."};
  return {
      {.name = "delete_pod",
       .doc = "The pod is deleted; another of its name comes in its place.",
       .lasting = Lasting::kNo,
       .requirements = {{Capability::kPods}, {Capability::kStablePodNames, kOfSubject}},
       .stops_service = true},
      {.name = "evict_pod",
       .doc = "The pods are asked to go by the Eviction API, which the PodDisruptionBudget may refuse; others come in "
              "their place.",
       .lasting = Lasting::kNo,
       .requirements = {{Capability::kPods}, {Capability::kStablePodNames, kOfSubject}},
       .stops_service = true},
      {.name = "cordon",
       .doc = "No pod is put on the target's Kubernetes node.",
       .requirements = {{Capability::kPods}}},
      {.name = "drain",
       .doc =
           "Cordons the target's Kubernetes node and evicts its pods, as far as their PodDisruptionBudgets let them.",
       .requirements = {{Capability::kPods}, {Capability::kStablePodNames}},
       .stops_service = true},
      {.name = "pause_node",
       .doc = "Every process of the target's Kubernetes node and of its pods stands still.",
       .takes_kubernetes_node = true,
       .requirements = {{Capability::kPods}},
       .stops_service = true},
      {.name = "stop_node",
       .doc = "Every process of the target's Kubernetes node dies at once, and is started at the fault's end.",
       .takes_kubernetes_node = true,
       .requirements = {{Capability::kPods}},
       .stops_service = true},
      {.name = "partition_node",
       .doc = "No packet passes between the target's Kubernetes node and the others; the load alone reaches its pods.",
       .parameters = {to, link_direction()},
       .takes_kubernetes_node = true,
       .requirements = {{Capability::kPods}},
       .stops_service = true},
      {.name = "loss_node",
       .doc = "A share of the packets between the target's Kubernetes node and the others vanishes, but those of the "
              "load.",
       .parameters = {lost_share(), to, link_direction()},
       .takes_kubernetes_node = true,
       .requirements = {{Capability::kPods}}}};
}

}  // namespace chamber::language
