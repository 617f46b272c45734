#include "scenarios/language/events/trigger.h"

#include <algorithm>
#include <array>

#include "harness/cell/target_list.h"
#include "scenarios/language/invariant.h"

namespace chamber::language {
namespace {

std::set<std::string> names_used_by(const FaultEntry& fault) {
  std::set<std::string> names;
  for (const RelativeTarget& target : relative_targets_of(fault)) names.insert(target.fault);
  names.insert(text_of(fault.parameters, "rolls_back_to"));
  for (const Located<Trigger>& trigger : triggers_of(fault)) {
    if (trigger->is_of_fault()) names.insert(trigger->subject);
    for (const RelativeTarget& target : relative_targets_in(trigger->on.value_or(""))) names.insert(target.fault);
  }
  return names;
}

}  // namespace

const char* trigger_key(Trigger::Kind kind) {
  constexpr std::array kKeys = {"event", "log", "role", "start_of", "end_of", "recovery_from", "served"};
  return kKeys.at(static_cast<std::size_t>(kind));
}

std::string to_text(const Trigger& trigger) {
  if (trigger.kind == Trigger::Kind::kNamed && !trigger.on && !trigger.after) return trigger.subject;
  std::string text = fmt::format("{{{}: ", trigger_key(trigger.kind));
  text += trigger.kind == Trigger::Kind::kLog
              ? document::Json(trigger.subject).dump(-1, ' ', false, document::Json::error_handler_t::replace)
              : trigger.subject;
  if (trigger.on) text += ", on: " + (targets_in(*trigger.on).size() > 1 ? "[" + *trigger.on + "]" : *trigger.on);
  if (trigger.after) text += ", after: " + document::to_text(*trigger.after);
  return text + "}";
}

std::vector<Located<Trigger>> triggers_of(const FaultEntry& fault) {
  std::vector<Located<Trigger>> triggers;
  if (fault.when) triggers.push_back(*fault.when);
  if (fault.until) triggers.push_back(*fault.until);
  return triggers;
}

bool lasts_until_served(const FaultEntry& fault) {
  return fault.until && (*fault.until)->kind == Trigger::Kind::kServed;
}

bool has_trigger(const FaultEntry& fault) {
  return fault.when || fault.until;
}

std::vector<RelativeTarget> relative_targets_in(const std::string& target) {
  std::vector<RelativeTarget> found;
  for (const std::string& member : targets_in(target)) {
    if (auto relative = relative_target(member)) found.push_back(*std::move(relative));
  }
  return found;
}

std::vector<RelativeTarget> relative_targets_of(const FaultEntry& fault) {
  std::string all = text_of(fault.parameters, "on");
  if (fault.target)
    all += fmt::format("{0}{1}{0}{2}", kTargetSeparator, **fault.target, text_of(fault.parameters, "to"));
  return relative_targets_in(all);
}

std::set<std::string> components_of(const Trigger& trigger, const std::vector<FaultEntry>& faults) {
  if (trigger.kind == Trigger::Kind::kServed) return {};
  std::string target = trigger.on.value_or(trigger.subject);
  if (trigger.is_of_fault()) {
    const FaultEntry* const other = fault_named(faults, trigger.subject);
    if (other == nullptr) return {};
    target = other->target ? **other->target : text_of(other->parameters, "on");
    if (target.empty()) return {};
  }
  std::set<std::string> components;
  for (const std::string& member : targets_in(target)) components.insert(component_named_by(member));
  return components;
}

const FaultEntry* fault_named(const std::vector<FaultEntry>& faults, const std::string& name) {
  const auto found = std::ranges::find_if(faults, [&](const FaultEntry& one) { return one.as && **one.as == name; });
  return found == faults.end() ? nullptr : &*found;
}

std::vector<std::size_t> with_needed_faults(const std::vector<FaultEntry>& faults, std::vector<std::size_t> kept) {
  std::set<std::size_t> all;
  while (!kept.empty()) {
    const std::size_t index = kept.back();
    kept.pop_back();
    if (!all.insert(index).second) continue;
    for (const std::string& name : names_used_by(faults[index])) {
      if (const FaultEntry* const other = fault_named(faults, name))
        kept.push_back(static_cast<std::size_t>(other - faults.data()));
    }
  }
  return {all.begin(), all.end()};
}

}  // namespace chamber::language
