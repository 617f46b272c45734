// A fault is admitted only with evidence that the servers survive all that it can lead to. `doctor`, the command and
// the harness pod all ask here. Pure. Each reason is empty when there is none.
#pragma once

#include <string>
#include <vector>

#include "fixtures/substrates/attach/survey.h"
#include "fixtures/substrates/fault_agent/client.h"

namespace chamber {

// Whether this fault is ever done to an attached node. Each component lists its own actions.
[[nodiscard]] bool is_attachable_fault(const std::string& kind);

// The containers that the fault needs in its target. None for an action, or for a fault that is never done.
[[nodiscard]] std::vector<fault_agent::Kind> fault_containers(const std::string& kind);

// Whether the fault ends the pod, and a successor takes its place.
[[nodiscard]] bool replaces_pod(const std::string& kind);

// Without a liveness probe. A fault that chamber does not know is assumed to do the worst.
[[nodiscard]] Consequence direct_consequence(const std::string& kind);

// Whether the fault can run into the hazard, and the owner has not accepted that.
[[nodiscard]] bool is_barred_by(const Hazard& hazard, const std::string& kind, const FoundComponent& found,
                                const attach::AcceptedRisks& accepted);

// The facts, their risks and both ways out.
[[nodiscard]] std::string explain_hazards(const std::vector<Hazard>& hazards, const FoundComponent& found);

// The protections that are missing, of `hit` and of the servers that may store their data in it.
[[nodiscard]] std::string why_no_recovery(const attach::RecoveryEvidence& evidence, const attach::ServerEvidence& hit,
                                          const std::string& kind, const attach::AcceptedRisks& accepted);

// A node is broken already, or a PodDisruptionBudget has no room. This may pass. Consent overrides only the budget
// of a single node.
[[nodiscard]] std::string why_no_node_to_spare(const attach::ServerEvidence& hit,
                                               const attach::AcceptedRisks& accepted);

// Both of these, and room for the fault's containers.
[[nodiscard]] std::string why_not_admitted(const attach::Survey& survey, const FoundComponent& found,
                                           const std::string& kind);

}  // namespace chamber
