#include "harness/session/attach/outage_watch.h"

#include <algorithm>

namespace chamber {

Result<OutageWatch> OutageWatch::of(const language::Plan& plan, const language::NamedBudgets& budgets) {
  OutageWatch watch;
  for (const language::CheckEntry& check : plan.checks) {
    const char* const limit = check.kind == "outage" ? "at_most" : "within";
    if ((check.kind != "outage" && check.kind != "served_again") || check.parameters.find(limit) == nullptr) continue;
    Duration& budget = watch.workloads_[*check.subject].budget;
    budget = std::max(budget, CHAMBER_TRY(language::limit_of({check, plan, budgets, {}}, limit)).at_most);
  }
  for (const language::LoadEntry& load : plan.load)
    watch.workloads_.try_emplace(*load.name(), Watched{std::chrono::seconds(30)});
  return watch;
}

Result<void> OutageWatch::look(const LiveView& view) {
  for (const LiveView::Workload& workload : view.workloads) {
    Watched& watched = workloads_.at(workload.name);
    // After the load's end a fault may still wait for its node.
    if (workload.load.counts.ok > watched.succeeded || view.at >= view.of) watched.last_success = view.at;
    watched.succeeded = workload.load.counts.ok;
    if (const Duration down = view.at - watched.last_success; down > 2 * watched.budget) {
      return fail(ErrorKind::kSystem, "{} has been down for {}, more than twice its budget of {}", workload.name,
                  human(down), human(watched.budget));
    }
  }
  return {};
}

}  // namespace chamber
