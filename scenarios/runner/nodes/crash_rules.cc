#include "scenarios/runner/nodes/crash_rules.h"

#include <algorithm>
#include <memory>
#include <set>

#include "chaos/fault.h"
#include "fixtures/registry/registry.h"
#include "harness/cell/target_list.h"
#include "harness/check/steps/step_notes.h"
#include "scenarios/language/invariant.h"
#include "scenarios/language/steps/commands.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using ComponentNames = std::set<std::string>;
using RecentFaults = std::vector<const FaultRecord*>;

bool only_delays_disk(const language::FaultEntry& fault) {
  return *fault.kind == "stall_disk" && fault.parameters.find("add") != nullptr;
}

PanicExcuse panic_excuse_of(const language::FaultEntry& fault) {
  if (only_delays_disk(fault)) return PanicExcuse::kNone;
  if (language::is_step(fault))
    return language::removes_target(fault) ? PanicExcuse::kFromThenOn : PanicExcuse::kWhileItLasts;
  const language::FaultEffects effects = effects_of(*fault.kind);
  // That program may be the server itself, or one that it cannot do without.
  if (effects.ends_processes && fault.parameters.find("program") != nullptr) return PanicExcuse::kOnlyAnExit;
  if (effects.ends_processes) return PanicExcuse::kNone;  // such as a wipe, after which the disk works
  const std::string_view occupies = effects.occupies;
  if (occupies == "disk" && language::text_of(fault.parameters, "how") == "damaged") return PanicExcuse::kFromThenOn;
  // A team's own action may be meant to crash its server.
  const auto* const owner = language::standard_vocabulary().component(fault.kind->substr(0, fault.kind->find('.')));
  const bool is_declared = owner != nullptr && owner->declaration;
  return occupies == "disk" || occupies == "memory" || is_declared ? PanicExcuse::kWhileItLasts : PanicExcuse::kNone;
}

// These components, and all that they use.
ComponentNames with_dependencies(std::vector<std::string> open) {
  ComponentNames all;
  while (!open.empty()) {
    const std::string name = std::move(open.back());
    open.pop_back();
    const Definition* const definition = find_definition(definitions(), name);
    if (!all.insert(name).second || definition == nullptr) continue;
    open.append_range(definition->spec.needs);
    for (const Definition& other : definitions()) {
      if (other.part_of == name && !other.spec.declaration) open.push_back(other.spec.name);
    }
  }
  return all;
}

// A built-in server also uses what the stack happens to have, such as Vault for its certificates.
ComponentNames dependencies_of_server(const Definition& server, const language::Plan& plan) {
  std::vector<std::string> used = server.spec.needs;
  used.append_range(server.after);
  for (const language::ConditionalNeed& need : server.spec.needs_when) {
    if (language::setting_of(plan, server.spec.name, need.setting) == need.value) used.push_back(need.component);
  }
  for (const Definition& other : definitions()) {
    if (other.needed_by && other.needed_by->component == server.spec.name) used.push_back(other.spec.name);
  }
  ComponentNames all = with_dependencies(std::move(used));
  all.insert(kKubernetesApi);
  all.erase(server.spec.name);
  return all;
}

class ExitCauses {
 public:
  explicit ExitCauses(language::Plan plan) : plan_(std::move(plan)) {}

  // Null for a fault of a version before 0.7.0, whose runs have no crash notes.
  [[nodiscard]] const language::FaultEntry* entry_of(const FaultRecord& fault) const {
    return fault.index && *fault.index < plan_.faults.size() ? &plan_.faults[*fault.index] : nullptr;
  }

  [[nodiscard]] const FaultRecord* of(const ServerCrash& crash, const RecentFaults& recent) const {
    const Definition* const owner = find_definition(definitions(), component_named_by(crash.node));
    if (owner == nullptr) return nullptr;
    const bool is_service = owner->spec.declaration.has_value();
    const ComponentNames needed =
        is_service ? with_dependencies(owner->spec.exits_without) : dependencies_of_server(*owner, plan_);
    for (const FaultRecord* const fault : recent) {
      if (entry_of(*fault) == nullptr) continue;
      if (crash.is_restart() && restarts(*fault, crash.node)) return fault;
      if (std::ranges::any_of(needed, [&](const std::string& name) {
            return takes_away(*fault, name, crash.node) && !leaves_it_serving(*fault, recent, name);
          }))
        return fault;
      if (!is_service && takes_quorum(*fault, recent, crash.node)) return fault;
    }
    return nullptr;
  }

  [[nodiscard]] std::string to_accept(const ServerCrash& crash, const RecentFaults& recent) const {
    const Definition* const owner = find_definition(definitions(), component_named_by(crash.node));
    if (!crash.is_exit || owner == nullptr || !owner->spec.declaration) return "";
    for (const std::string& need : owner->spec.needs) {
      for (const std::string& name : with_dependencies({need})) {
        const auto takes_it = [&](const FaultRecord* one) {
          return entry_of(*one) != nullptr && takes_away(*one, name, crash.node);
        };
        if (std::ranges::any_of(recent, takes_it))
          return fmt::format("`exits_without: [{}]` in {}", need, owner->spec.declaration->file);
      }
    }
    return "";
  }

 private:
  [[nodiscard]] const language::FaultSpec& spec_of(const FaultRecord& fault) const {
    return *language::standard_vocabulary().fault(*entry_of(fault)->kind);
  }

  // Unlike a delay or a clock skew.
  [[nodiscard]] bool stops_its_targets(const FaultRecord& fault) const {
    const language::FaultSpec& spec = spec_of(fault);
    const std::string_view occupies = only_delays_disk(*entry_of(fault)) ? "" : spec.effects.occupies;
    return spec.stops_service || spec.effects.ends_processes || spec.effects.silences || occupies == "disk" ||
           occupies == "memory" || !spec.moves_role.empty() || !spec.upgraded_server.empty() || spec.stops_clock ||
           fault.kind == kStepKind || language::text_of(entry_of(fault)->parameters, "share") == "100%";
  }

  // The pods on a Kubernetes node, and those of a rollout or a rebuild, are not among the fault's nodes.
  [[nodiscard]] bool reaches_any_node(const FaultRecord& fault) const {
    const language::FaultSpec& spec = spec_of(fault);
    return spec.takes_kubernetes_node || !spec.rolls_back_to.empty() || (spec.stops_clock && fault.nodes.empty());
  }

  [[nodiscard]] bool restarts(const FaultRecord& fault, const std::string& node) const {
    const language::FaultSpec& spec = spec_of(fault);
    const bool ends_it = spec.effects.ends_processes || spec.effects.freezes || !spec.upgraded_server.empty();
    // CloudNativePG ends the former primary's container in a switchover, and Kubernetes starts it as a standby.
    const bool is_switchover = spec.moves_role == "postgres.primary";  // house: a plan does not know a team's operator
    if (is_switchover && component_named_by(node) == spec.component) return true;
    return reaches_any_node(fault) || (ends_it && std::ranges::contains(fault.nodes, node));
  }

  // Whether `node` lost a node of `component`, or its way there.
  [[nodiscard]] bool takes_away(const FaultRecord& fault, const std::string& component, const std::string& node) const {
    const language::FaultSpec& spec = spec_of(fault);
    const bool is_hit = std::ranges::contains(fault.nodes, node);
    if (reaches_any_node(fault) || (is_hit && spec.effects.occupies == "DNS")) return true;
    if (fault.kind == kStopApi) return component == kKubernetesApi;
    if (!stops_its_targets(fault)) return false;
    const std::string to = spec.effects.on_links ? language::text_of(entry_of(fault)->parameters, "to") : "";
    const auto cuts_link_to = [&](const std::string& name) {
      const auto is_it = [&](const std::string& target) {
        return target == name || component_named_by(target) == name;
      };
      return to.empty() || std::ranges::any_of(targets_in(to), is_it);
    };
    if (is_hit) return (spec.effects.on_links || spec.effects.freezes) && cuts_link_to(component);
    if (std::ranges::contains(fault.stopped, component, component_named_by)) return true;
    const bool hits_component = fault.nodes.empty() ? spec.component == component
                                                    : std::ranges::contains(fault.nodes, component, component_named_by);
    return hits_component && cuts_link_to(component_named_by(node));
  }

  // It cut the node off from its peers or took its disk or power, or too many peers were down with it.
  [[nodiscard]] bool takes_quorum(const FaultRecord& fault, const RecentFaults& recent, const std::string& node) const {
    const std::string component = component_named_by(node);
    if (std::ranges::contains(fault.nodes, node)) {
      const language::FaultEffects& effects = spec_of(fault).effects;
      return effects.loses_unsynced_data || effects.erases_data || takes_away(fault, component, node);
    }
    if (!takes_away(fault, component, node)) return false;
    const auto& tolerates = find_definition(definitions(), component)->spec.tolerates;
    const bool has_quorum = tolerates && tolerates(5) == 2;
    return has_quorum && 2 * down_with(fault, recent, component) >= plan_.stack.nodes(component);
  }

  // It hit only nodes that the component can do without.
  [[nodiscard]] bool leaves_it_serving(const FaultRecord& fault, const RecentFaults& recent,
                                       const std::string& component) const {
    const language::ResolvedComponent* const stacked = plan_.stack.find(component);
    const std::int64_t down = down_with(fault, recent, component);
    if (stacked == nullptr || down == 0 || down > *stacked->tolerates || reaches_any_node(fault)) return false;
    const auto& written = entry_of(fault)->target;
    const std::string target = written ? **written : "";
    const bool is_standby = target.contains(".standby") || target.contains(".replica");
    return is_standby || !language::standard_vocabulary().component(component)->timing;
  }

  // The nodes of the component that this fault and those at the same time stopped.
  [[nodiscard]] std::int64_t down_with(const FaultRecord& fault, const RecentFaults& recent,
                                       const std::string& component) const {
    std::set<std::string> down;
    for (const FaultRecord* const other : recent) {
      if (entry_of(*other) == nullptr || !other->overlaps(fault.from, fault.to) || !stops_its_targets(*other)) continue;
      for (const auto* const nodes : {&other->nodes, &other->stopped}) {
        std::ranges::copy_if(*nodes, std::inserter(down, down.end()),
                             [&](const std::string& one) { return component_named_by(one) == component; });
      }
    }
    return std::ssize(down);
  }

  language::Plan plan_;
};

}  // namespace

CrashRules crash_rules(const language::Plan& plan) {
  const auto causes = std::make_shared<const ExitCauses>(plan);
  return {.panics =
              [causes](const FaultRecord& fault) {
                const language::FaultEntry* const entry = causes->entry_of(fault);
                return entry == nullptr ? PanicExcuse::kNone : panic_excuse_of(*entry);
              },
          .exits = std::bind_front(&ExitCauses::of, causes),
          .to_accept = std::bind_front(&ExitCauses::to_accept, causes)};
}

}  // namespace chamber
