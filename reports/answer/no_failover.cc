#include "reports/answer/no_failover.h"

#include <algorithm>
#include <cmath>

#include "chaos/fault.h"
#include "harness/cell/target_list.h"
#include "reports/answer/observations.h"

namespace chamber {
namespace {

// Of its component, the fault took away only this holder, and for a while.
bool took_away_holder(const FaultSpan& fault, const RoleSpan& role) {
  const language::FaultEffects effects = effects_of(fault.kind);
  const auto is_peer = [&](const std::string& node) {
    return node != role.holder && component_named_by(node) == component_named_by(role.role);
  };
  return (effects.ends_processes || effects.freezes || effects.silences) && fault.proved.value_or(false) &&
         fault.end_s && role.start_s <= fault.start_s && fault.start_s <= role.end_s &&
         std::ranges::count(fault.nodes, role.holder) > 0 && std::ranges::none_of(fault.nodes, is_peer);
}

bool stays_with_holder(const Report& report, const RoleSpan& role) {
  const auto is_other = [&](const RoleSpan& span) {
    return span.role == role.role && !span.holder.empty() && span.holder != role.holder;
  };
  const auto asks_for_it = [&](const CheckResult& check) {
    return check.is("roles_kept") && check.subject() == role.role;
  };
  return std::ranges::none_of(report.timeline.roles, is_other) &&
         std::ranges::none_of(report.verdict.results, asks_for_it);
}

}  // namespace

std::string no_failover_sentences(const Report& report) {
  for (const RoleSpan& role : report.timeline.roles) {
    const auto failover = report.plan.failover_s.find(component_named_by(role.role));
    if (!is_leading_role(role.role) || failover == report.plan.failover_s.end() || report.record.broken_on_purpose)
      continue;
    for (const FaultSpan& fault : report.timeline.faults) {
      if (!took_away_holder(fault, role) || !stays_with_holder(report, role)) continue;
      // The plan does not know the timeouts of a team's platform.
      const bool is_known = !report.record.platform;
      const auto is_too_short = [&](const auto& planned) {
        const PlanValues::Fault& one = planned.second;
        return one.kind == fault.kind && one.length_s > 0 && (!is_known || one.length_s < failover->second);
      };
      if (std::ranges::none_of(report.plan.faults, is_too_short)) continue;
      return fmt::format(
          "{} was back before any failover, and stayed {}. To test a failover, write a {} and a `duration` that has "
          "room for it{}.",
          role.holder, role.role,
          is_known ? fmt::format("`for` of {:.0f}s", std::ceil(failover->second)) : "longer `for`",
          report.plan.is_stretched ? "" : ", or `stretch: true` if the times are written for chamber's fast timeouts");
    }
  }
  return "";
}

}  // namespace chamber
