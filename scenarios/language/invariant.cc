#include "scenarios/language/invariant.h"

#include <algorithm>

#include "harness/cell/target_list.h"

namespace chamber::language {

std::string text_of(const Parameters& parameters, std::string_view name) {
  const auto* const found = parameters.find(name);
  return found == nullptr ? "" : to_text(found->value);
}

std::string setting_of(const Plan& plan, std::string_view component, std::string_view name) {
  const ResolvedComponent* const found = plan.stack.find(component);
  return found == nullptr ? "" : text_of(found->settings, name);
}

bool has_fault(const Plan& plan, std::string_view kind, std::string_view component) {
  return std::ranges::any_of(
      plan.faults, [&](const FaultEntry& fault) { return *fault.kind == kind && fault.name().contains(component); });
}

std::string fault_of(const Plan& plan, const std::string& what) {
  const auto aims_at_it = [&](const std::string& target) {
    return std::ranges::any_of(targets_in(target), [&](const std::string& member) {
      return member.starts_with(what) &&
             !member.starts_with(what + "_");  // postgres.sync_or_replica is no postgres.sync
    });
  };
  for (const FaultEntry& fault : plan.faults) {
    if (fault.kind->starts_with(what) || (fault.target && aims_at_it(**fault.target)) ||
        aims_at_it(text_of(fault.parameters, "to")))
      return fault.name();
  }
  return "";
}

}  // namespace chamber::language
