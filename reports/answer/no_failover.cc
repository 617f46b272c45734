#include "reports/answer/no_failover.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "harness/cell/target_list.h"
#include "reports/format/figures.h"

namespace chamber {
namespace {

std::string longer_fault_advice(const Report& report, const language::LostLeader& lost) {
  // The plan does not know the timeouts of a team's platform.
  const auto planned = report.plan.failover_s.find(component_named_by(lost.role));
  const bool is_known = !report.record.platform && planned != report.plan.failover_s.end();
  return fmt::format(
      "To test a failover, write a `for` of {:.0f}s and a `duration` that has room for it{}.",
      std::ceil(std::max(seconds(lost.budget), is_known ? planned->second : 0)),
      report.plan.is_stretched ? "" : ", or `stretch: true` if the times are written for chamber's fast timeouts");
}

}  // namespace

std::string no_failover_sentences(const Report& report) {
  const language::LostLeader* longest = nullptr;
  for (const language::LostLeader& lost : report.lost_leaders) {
    const auto is_other = [&](const RoleSpan& span) {
      return span.role == lost.role && !span.holder.empty() && span.holder != lost.node;
    };
    if (std::ranges::any_of(report.timeline.roles, is_other)) continue;
    if (longest == nullptr || lost.undo - lost.from > longest->undo - longest->from) longest = &lost;
  }
  if (longest == nullptr) return "";
  std::string fact = fmt::format("{} was away for {}, and no other node became {}.", longest->node,
                                 seconds_text(seconds(longest->undo - longest->from)), longest->role);
  // The role's budget is not that of a leader whose recovery hangs.
  const auto of_role = report.plan.failover_rules.budgets.find(longest->role);
  if (of_role != report.plan.failover_rules.budgets.end() && longest->budget < of_role->second) return fact;
  if (longest->outlasted_budget())
    return fmt::format("{} A failover should take at most {}.", fact, seconds_text(seconds(longest->budget)));
  return report.record.broken_on_purpose ? fact : fact + " " + longer_fault_advice(report, *longest);
}

}  // namespace chamber
