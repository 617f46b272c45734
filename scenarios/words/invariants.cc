#include "scenarios/words/invariants.h"

#include <algorithm>
#include <string_view>

#include "harness/check/transactions/transactions.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

std::string text_of(const Parameters& parameters, std::string_view name) {
  const auto* const found = parameters.find(name);
  return found == nullptr ? "" : to_text(found->value);
}

std::string setting_of(const Plan& plan, std::string_view component, std::string_view name) {
  const ResolvedComponent* const found = plan.stack.find(component);
  return found == nullptr ? "" : text_of(found->settings, name);
}

bool has_fault(const Plan& plan, std::string_view kind, std::string_view component = "") {
  return std::ranges::any_of(plan.faults, [&](const FaultEntry& fault) {
    return *fault.kind == kind && fault.name().find(component) != std::string::npos;
  });
}

// Faults of Kubernetes nodes hit every pod on them, whatever their target is.
bool can_cause_postgres_failover(const Plan& plan) {
  return std::ranges::any_of(plan.faults, [](const FaultEntry& fault) {
    const std::string text = fault.name() + " " + text_of(fault.parameters, "to");
    return text.find("postgres") != std::string::npos || text.find("dcs") != std::string::npos ||
           fault.kind->ends_with("_node") || *fault.kind == "drain";
  });
}

std::string why_commits_can_be_lost(const Plan& plan) {
  const std::string commit = setting_of(plan, "postgres", "synchronous_commit");
  const bool has_standby = plan.stack.nodes("postgres") > 1;
  const bool loses_power = has_fault(plan, "lose_power", "postgres");
  if (has_standby && setting_of(plan, "postgres", "replication") == "asynchronous") {
    return "asynchronous replication can lose acknowledged commits in a failover";
  }
  if (commit == "off" || (has_standby && (commit == "local" || (commit == "remote_write" && loses_power)))) {
    return fmt::format("synchronous_commit = {} can lose acknowledged commits", commit);
  }
  if (loses_power && setting_of(plan, "postgres", "fsync") == "false") {
    return "without fsync a power loss can lose acknowledged commits";
  }
  return "";
}

std::string why_audit_has_gaps(const Plan& plan) {
  if (setting_of(plan, "vault", "audited") == "false") return "the stack has no audit device";
  if (has_fault(plan, "lose_power", "vault"))
    return "Vault does not sync its audit log, so a power loss can lose entries";
  if (has_fault(plan, "vault.block-audit") && setting_of(plan, "vault", "audit_logs") != "1") {
    return "with several audit logs Vault answers while one of them is blocked";
  }
  return "";
}

std::string rollback_of(const Plan& plan, const std::string& workload) {
  for (const FaultEntry& fault : plan.faults) {
    const bool in_vault = workload.starts_with("vault.") || workload.starts_with("application.");
    const bool restores_vault = *fault.kind == "vault.restore" && text_of(fault.parameters, "into") == "cluster";
    if (*fault.kind == "platform.rebuild" || (in_vault && restores_vault)) return *fault.kind;
  }
  return "";
}

// Vault retries a failed revocation after 10 s, and can't revoke while a fault keeps it from the database.
Duration revocation_limit(const Plan& plan) {
  Duration limit = std::chrono::seconds(plan.faults.empty() ? 5 : 15);
  for (const FaultEntry& fault : plan.faults) limit += fault.end() - *fault.at;
  return limit;
}

Invariant make_invariant(const std::string& kind, const LoadEntry& load, const Plan& plan) {
  Invariant invariant{.check = {kind, load.name(), {}}, .rollback = rollback_of(plan, *load.workload)};
  const auto set = [&](const char* name, ParameterValue value) {
    invariant.check.parameters.set(name, {std::move(value), load.workload.source});
  };
  const bool in_postgres =
      load.workload->starts_with("postgres.") || load.workload->starts_with("identity.") || kind == "credentials_live";
  // A failover that loses commits still leaves valid values, and whole transactions.
  if (in_postgres && kind != "valid_reads" && kind != "bank" && can_cause_postgres_failover(plan)) {
    invariant.needs_replication = true;
    invariant.not_guaranteed = why_commits_can_be_lost(plan);
  }
  if (kind == "isolation") set("level", text_of(load.parameters, "isolation"));
  if (kind == "tokens_valid") set("within", Duration(std::chrono::seconds(5)));
  if (kind == "credentials_live") set("within", revocation_limit(plan));
  if (kind == "staleness") set("at_most", document::Budget{{}, "agent.render_budget"});
  if (kind == "staleness" && !plan.faults.empty()) {
    invariant.not_guaranteed = "a fault can delay Vault Agent beyond its render interval";
  }
  if (kind == "bank" && text_of(load.parameters, "isolation") == "read_committed") {
    invariant.not_guaranteed = "at read committed two transfers can overwrite each other";
  }
  if (kind == "monotonic_reads" && text_of(load.parameters, "read_from") == "any_node") {
    invariant.not_guaranteed = "a client that changes nodes can reach a standby that is behind";
  } else if (kind == "monotonic_reads" && can_cause_postgres_failover(plan)) {
    invariant.not_guaranteed = "a standby can show older data after a restart or a failover";
  }
  if (kind == "audit_complete") invariant.not_guaranteed = why_audit_has_gaps(plan);
  return invariant;
}

// A listed check has the scenario's own limits. It does not replace an invariant that it only reports on, or that has a
// stronger isolation level.
bool replaces(const CheckEntry& listed, const CheckEntry& invariant) {
  if (listed.kind != invariant.kind || *listed.subject != *invariant.subject) return false;
  if (listed.kind == "isolation") {
    return isolation_from(text_of(listed.parameters, "level")) >=
           isolation_from(text_of(invariant.parameters, "level"));
  }
  return std::ranges::all_of(invariant.parameters.all(),
                             [&](const auto& parameter) { return listed.parameters.find(parameter.first) != nullptr; });
}

}  // namespace

std::vector<Invariant> invariants_of(const Plan& plan) {
  static const std::vector<WorkloadSpec> kWorkloads = standard_workloads();
  std::vector<Invariant> invariants;
  for (const LoadEntry& load : plan.load) {
    const auto workload = std::ranges::find(kWorkloads, *load.workload, &WorkloadSpec::name);
    if (workload == kWorkloads.end()) continue;  // the runner refuses such a plan
    for (const std::string& kind : workload->invariants) {
      Invariant invariant = make_invariant(kind, load, plan);
      const auto replaces_it = [&](const CheckEntry& listed) { return replaces(listed, invariant.check); };
      if (std::ranges::none_of(plan.checks, replaces_it)) invariants.push_back(std::move(invariant));
    }
  }
  return invariants;
}

}  // namespace chamber::language
