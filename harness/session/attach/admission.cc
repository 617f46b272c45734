#include "harness/session/attach/admission.h"

#include <fmt/ranges.h>

#include "fixtures/kubernetes/discovery/finding.h"
#include "fixtures/substrates/attach/substrate/agents.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

// As the servers see it whose storage is hit.
constexpr const char* kStorageOutage = "partition";

// Any node's probe counts: a standby fails its health check while the leader is away.
Consequence worst_consequence(const std::string& kind, const FoundComponent& found) {
  const bool has_probe = !found.trait(kubernetes::kLivenessProbeTrait).empty();
  return std::max(direct_consequence(kind), has_probe ? Consequence::kRestart : Consequence::kOutOfService);
}

std::string why_unprotected(const attach::ServerEvidence& server, const std::string& kind,
                            const attach::AcceptedRisks& accepted) {
  std::set<std::string_view> risks;
  std::vector<std::string> facts;
  for (const Hazard& hazard : server.findings.hazards) {
    if (is_barred_by(hazard, kind, server.found, accepted) && risks.insert(hazard.risk).second)
      facts.push_back(fmt::format("{} (risk `{}`)", hazard.fact, hazard.risk));
  }
  if (facts.empty()) return "";
  constexpr std::array kEffects{"interrupt a node", "restart a container", "replace a pod"};
  const Consequence worst = worst_consequence(kind, server.found);
  return fmt::format(
      "it can {} of your {}{}, and recovery is not shown: {}. Fix that, or have the owner add `accept {}` to the "
      "consent of the namespace {}",
      kEffects.at(static_cast<std::size_t>(worst)), server.found.component,
      worst == direct_consequence(kind) ? "" : " through its liveness probe", fmt::join(facts, "; "),
      fmt::join(risks, ","), server.name_space());
}

}  // namespace

bool replaces_pod(const std::string& kind) {
  return kind == "delete_pod" || kind == "evict_pod";
}

Consequence direct_consequence(const std::string& kind) {
  const language::FaultSpec* const spec = language::standard_vocabulary().fault(kind);
  if (spec != nullptr && !spec->moves_role.empty()) return Consequence::kOutOfService;
  // The worst is assumed of a fault that no agent injects.
  if (spec == nullptr || attach::agents_for(kind).empty()) return Consequence::kReplacement;
  return spec->effects.ends_processes ? Consequence::kRestart : Consequence::kOutOfService;
}

bool is_barred_by(const Hazard& hazard, const std::string& kind, const FoundComponent& found,
                  const attach::AcceptedRisks& accepted) {
  return hazard.from <= worst_consequence(kind, found) &&
         !accepted.at(found.pods.front().name_space).contains(hazard.risk);
}

std::string why_no_recovery(const attach::RecoveryEvidence& evidence, const attach::ServerEvidence& hit,
                            const std::string& kind, const attach::AcceptedRisks& accepted) {
  if (std::string why = why_unprotected(hit, kind, accepted); !why.empty()) return why;
  for (const attach::ServerEvidence& other : evidence.servers) {
    if (other.findings.stores_in != hit.found.component) continue;
    if (const std::string why = why_unprotected(other, kStorageOutage, accepted); !why.empty())
      return fmt::format("your {} may store its data in this {}, so {}", other.found.component, hit.found.component,
                         why);
  }
  return "";
}

std::string why_no_node_to_spare(const attach::ServerEvidence& hit) {
  if (!hit.findings.degraded.empty())
    return fmt::format("your {} is degraded already: {}", hit.found.component, fmt::join(hit.findings.degraded, "; "));
  if (hit.full_budget.empty()) return "";
  return fmt::format("its PodDisruptionBudget allows no disruption ({})", hit.full_budget);
}

std::string why_not_admitted(const attach::Survey& survey, const FoundComponent& found, const std::string& kind) {
  const attach::ServerEvidence* const hit = survey.evidence.of(found);
  if (hit == nullptr) return fmt::format("chamber has no evidence that your {} recovers", found.component);
  if (std::string why = why_no_recovery(survey.evidence, *hit, kind, survey.accepted); !why.empty()) return why;
  if (std::string why = why_no_node_to_spare(*hit); !why.empty()) return why;
  const std::size_t needed = attach::agents_for(kind).size();
  if (needed == 0 || hit->ephemeral_containers + needed <= attach::kMostEphemeralContainers) return "";
  return fmt::format("{} has {} ephemeral containers of at most {}, and Kubernetes cannot remove any; replace the pod",
                     hit->fullest_pod, hit->ephemeral_containers, attach::kMostEphemeralContainers);
}

}  // namespace chamber
