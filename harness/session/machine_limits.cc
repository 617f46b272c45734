#include "harness/session/machine_limits.h"

#include <array>
#include <set>

#include "fixtures/kind/packets/packet_holder.h"
#include "harness/cell/substrates.h"
#include "harness/disk/disk.h"
#include "harness/process/memory_group.h"
#include "harness/process/skewed_clocks.h"

namespace chamber {
namespace {

// A stack setting that makes the cell prepare for a kind of fault, whether or not the plan has one.
struct FaultSetting {
  const char* name;
  const char* fault_kind;
};
constexpr std::array kFaultSettings{FaultSetting{"can_lose_power", "lose_power"},
                                    FaultSetting{"can_limit_memory", "limit_memory"}};

Result<void> probe_fault(std::string_view substrate, std::string_view fault) {
  if (substrate == kKind) {
    if (fault != "delay" && fault != "thin") return {};
    Result<void> held = kind::packets_can_be_held();
    // An ordinary user cannot probe this. The cell's host asks again, as root.
    if (!held && held.error().kind() == ErrorKind::kUnavailable) return {};
    return held;
  }
  if (fault == "skew_clock") return clocks_can_be_skewed();
  if (fault == "limit_memory") return memory_groups_possible();
  if (fault == "lose_power" || fault == "fill_disk" || fault == "stall_disk" || fault == "fail_disk") {
    return disks_possible();
  }
  return {};
}

Result<bool> has_setting_on(const language::ResolvedComponent& component, const FaultSetting& setting) {
  return CHAMBER_TRY(component.settings.maybe<bool>(setting.name)).value_or(false);
}

std::map<std::string, std::string> impossible_kinds(const language::Plan& plan, const MachineLimits& limits) {
  std::set<std::string> kinds;
  for (const language::FaultEntry& fault : plan.faults) kinds.insert(*fault.kind);
  std::map<std::string, std::string> reasons;
  for (const std::string& fault_kind : kinds) {
    if (std::string why = limits(fault_kind); !why.empty()) reasons[fault_kind] = std::move(why);
  }
  return reasons;
}

}  // namespace

std::string why_machine_cannot(std::string_view substrate, std::string_view fault_kind) {
  const Result<void> possible = probe_fault(substrate, fault_kind);
  return possible ? "" : possible.error().message();
}

MachineLimits limits_of_this_machine(const std::string& substrate) {
  return [substrate](std::string_view fault_kind) { return why_machine_cannot(substrate, fault_kind); };
}

Result<std::string> why_machine_cannot_run(const language::Plan& plan, const MachineLimits& limits) {
  if (const auto reasons = impossible_kinds(plan, limits); !reasons.empty()) {
    return fmt::format("the fault {}: {}", reasons.begin()->first, reasons.begin()->second);
  }
  for (const language::ResolvedComponent& component : plan.stack.components) {
    for (const FaultSetting& setting : kFaultSettings) {
      if (!CHAMBER_TRY(has_setting_on(component, setting))) continue;
      if (const std::string why = limits(setting.fault_kind); !why.empty()) {
        return fmt::format("{}; or use --set stack.{}.{}=false", why, component.name, setting.name);
      }
    }
  }
  return std::string();
}

Result<std::map<std::string, std::string>> omit_impossible_faults(ChaosPlan& chaos, const MachineLimits& limits) {
  auto reasons = impossible_kinds(chaos.plan, limits);
  std::erase_if(chaos.plan.faults, [&](const language::FaultEntry& fault) { return reasons.contains(*fault.kind); });
  std::erase_if(chaos.schedule.faults, [&](const DrawnFault& fault) { return reasons.contains(fault.kind); });
  if (!reasons.empty() && chaos.plan.faults.empty()) {
    return fail(ErrorKind::kHarness,
                "not run: this machine cannot inject any fault of seed {}; use another seed or a longer run ({}: {})",
                *chaos.plan.seed, reasons.begin()->first, reasons.begin()->second);
  }
  for (language::ResolvedComponent& component : chaos.plan.stack.components) {
    for (const FaultSetting& setting : kFaultSettings) {
      if (!CHAMBER_TRY(has_setting_on(component, setting))) continue;
      const std::string why = limits(setting.fault_kind);
      if (why.empty()) continue;
      component.settings.set(setting.name, {false, document::Source::said("not possible on this machine")});
      reasons.try_emplace(setting.fault_kind, why);
    }
  }
  return reasons;
}

}  // namespace chamber
