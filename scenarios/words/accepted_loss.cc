#include "scenarios/words/accepted_loss.h"

#include <algorithm>

#include "harness/cell/target_list.h"
#include "harness/check/allowed_loss/rpo.h"
#include "scenarios/language/events/trigger.h"
#include "scenarios/words/invariants.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

// The component that keeps the load's data. Empty if the subject is no load.
std::string store_of(const CheckRequest& request) {
  const Result<const LoadEntry*> load = request.load();
  const WorkloadSpec* const workload = load ? standard_vocabulary().workload(*(*load)->workload) : nullptr;
  if (workload == nullptr) return "";
  return workload->stores_in.empty() ? workload->component : workload->stores_in;
}

// A broken variant must fail in every environment.
Result<std::optional<Duration>> stated_rpo(const CheckRequest& request) {
  const ResolvedComponent* const store = request.plan.stack.find(store_of(request));
  if (store == nullptr || request.plan.is_broken) return std::nullopt;
  return store->settings.maybe<Duration>(kRpo);
}

// A loss leaves valid values and whole transactions, and has nothing to do with the audit log.
bool can_fail_by_loss(const CheckKind& kind) {
  return kind.is_of_data() && !kind.has(CheckKind::kLimitsLoss) && kind.name != "valid_reads" && kind.name != "bank" &&
         kind.name != "audit_complete";
}

// The faults that delay the store's packets, or that cut links between its own nodes.
std::map<std::size_t, Duration> injected_lags(const Plan& plan, const std::string& store) {
  const auto names_store = [&](const std::string& targets) {
    return std::ranges::any_of(targets_in(targets),
                               [&](const std::string& one) { return component_named_by(one) == store; });
  };
  std::map<std::size_t, Duration> lags;
  for (std::size_t i = 0; i < plan.faults.size(); ++i) {
    const FaultEntry& fault = plan.faults[i];
    const FaultSpec* const spec = standard_vocabulary().fault(*fault.kind);
    if (spec == nullptr || !spec->effects.on_links || !fault.target || !names_store(**fault.target)) continue;
    const Result<Duration> delay = fault.parameters.get<Duration>("add");
    const std::string to = text_of(fault.parameters, "to");
    if (to.empty() ? delay.ok() : names_store(to)) lags[i] = delay ? *delay : Duration::max();
  }
  return lags;
}

}  // namespace

Result<LossLimit> loss_limit(const CheckRequest& request) {
  LossLimit options{CHAMBER_TRY(request.entry.parameters.get<std::string>("by")),
                    CHAMBER_TRY(limit_of(request, "at_most")).at_most};
  if (const FaultEntry* const named = fault_named(request.plan.faults, options.fault))
    options.index = static_cast<std::size_t>(named - request.plan.faults.data());
  if (request.entry.is_built_in)
    options.at_most = std::max(options.at_most, CHAMBER_TRY(stated_rpo(request)).value_or(Duration()));
  return options;
}

std::vector<StepRollback> step_rollbacks(const Plan& plan, const LoadEntry& load) {
  const WorkloadSpec* const workload = standard_vocabulary().workload(*load.workload);
  const auto keeps_its_data = [&](const std::string& target) {
    const std::string component = component_named_by(target);
    return workload != nullptr && (component == workload->component || component == workload->stores_in);
  };
  std::vector<StepRollback> rollbacks;
  for (std::size_t i = 0; i < plan.faults.size(); ++i) {
    const FaultEntry& step = plan.faults[i];
    const std::string name = text_of(step.parameters, "rolls_back_to");
    if (name.empty() || !step.target || std::ranges::none_of(targets_in(**step.target), keeps_its_data)) continue;
    if (const FaultEntry* const earlier = fault_named(plan.faults, name))
      rollbacks.push_back({.to = static_cast<std::size_t>(earlier - plan.faults.data()), .by = i});
  }
  return rollbacks;
}

Result<LossRules> loss_rules(const CheckRequest& request) {
  const LoadEntry& load = *CHAMBER_TRY(request.load());
  LossRules rules{.workload = request.subject(), .rpo = CHAMBER_TRY(stated_rpo(request))};
  rules.lags = injected_lags(request.plan, store_of(request));
  rules.steps = step_rollbacks(request.plan, load);
  if (const WorkloadSpec* const workload = standard_vocabulary().workload(*load.workload))
    rules.restore = rollback_of(request.plan, *workload);
  for (const CheckEntry& listed : request.plan.checks) {
    if (listed.kind == "lost_since" && *listed.subject == request.subject())
      rules.limits.push_back(CHAMBER_TRY(loss_limit({listed, request.plan, request.budgets, request.stop})));
  }
  return rules;
}

Result<Check> accepting_loss(Check check, const CheckRequest& request, bool is_invariant) {
  const std::string store = store_of(request);
  if (store.empty() || !can_fail_by_loss(*check.name.kind)) return check;
  const bool is_users = !is_invariant && !request.entry.is_built_in;
  const RpoOptions options{CHAMBER_TRY(loss_rules(request)), store, !is_users};
  const std::string also = is_users ? ", and remove `" + request.entry.kind + "` from `checks`" : "";
  check.run = [run = std::move(check.run), options, also](const History& history) {
    CheckResult result = check_within_rpo(history, options, run);
    if (!result.to_accept.empty()) result.to_accept += also;
    return result;
  };
  return check;
}

}  // namespace chamber::language
