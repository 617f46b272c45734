#include "harness/explore/plan/moves.h"

#include <fmt/ranges.h>

#include <sstream>

#include "fixtures/registry/registry.h"
#include "harness/cell/target_list.h"
#include "scenarios/words/words.h"

namespace chamber::explore {
namespace {

struct Aim {
  std::string target;
  double weight = 1;
};

std::vector<ListedFault> faults_of_any_node() {
  return {{"kill", "", {}, 1},
          {"partition", "", {}, 1},
          {"pause", "", {}, 0.9},
          {"restart", "", {}, 0.7},
          {"lose_power", "", {}, 0.6},
          {"fill_disk", "", {}, 0.5},
          {"lose_power", "", {{"keeps", "50%"}}, 0.3},
          {"partition", "", {{"direction", "in"}}, 0.3},
          {"partition", "", {{"direction", "out"}}, 0.3},
          {"delay", "", {{"add", "300ms"}}, 0.3},
          {"stall_disk", "", {}, 0.3},
          {"fail_disk", "", {{"calls", "writes"}}, 0.3},
          {"fail_disk", "", {{"calls", "syncs"}}, 0.2},
          {"break_names", "", {}, 0.2},
          {"loss", "", {{"share", "30%"}}, 0.15},
          {"skew_clock", "", {{"by", "20s"}}, 0.15},
          {"limit_memory", "", {}, 0.1}};
}

// The most important first.
std::vector<Aim> aims_at(const std::string& component, const Member& member) {
  std::vector<Aim> aims;
  if (!member.leader.empty()) {
    aims.push_back({member.leader});
    for (const language::TargetSpec& target : language::standard_vocabulary().targets) {
      const bool is_one = target.is_role || (target.name.ends_with(".one") && target.name != component + ".one");
      if (target.component == component && is_one && target.name != member.leader &&
          target.name.find(".event_") == std::string::npos)
        aims.push_back({target.name, 0.9});
    }
  } else {
    // A team's nodes may have roles that chamber does not know.
    const std::int64_t named = std::min<std::int64_t>(member.nodes, member.is_own ? 3 : 2);
    for (std::int64_t i = 0; i < named; ++i)
      aims.push_back({fmt::format("{}-{}", component, i), 1 - 0.15 * static_cast<double>(i)});
  }
  if (member.nodes > 1) aims.push_back({component + ".all", 0.6});
  return aims;
}

Reach reach_of(const std::string& target, const std::string& component, const Member& member) {
  if (target.empty()) return Reach::kComponent;
  if (member.nodes == 1 || target == component + ".one" || target.find('.') == std::string::npos) return Reach::kNode;
  if (target == component + ".all") return Reach::kSeveral;
  if (target == component + ".event_node") return Reach::kEventNode;
  return target == member.leader ? Reach::kLeader : Reach::kFollower;
}

std::string effect_of(const Move& move) {
  const language::FaultEffects& effects = move.spec->effects;
  if (move.erases) return "erase";
  if (effects.ends_processes) return "stop";
  if (effects.on_links) return fmt::format("{} {}", effects.silences ? "cut" : "slow", fmt::join(move.others, " "));
  return move.kind;
}

// One for each thing that the component connects to.
std::vector<std::map<std::string, std::string>> flows_from(const Space& space, const std::string& component) {
  const Definition& definition = *find_definition(definitions(), component);
  const Member& member = space.members.at(component);
  std::vector<std::map<std::string, std::string>> ends;
  if (!member.is_own) {
    for (const Flow& flow : definition.flows) {
      if (flow.to == component) {
        ends.push_back({{"to", flow.to + ".all"}, {"port", flow.port}});
      } else if (space.members.contains(flow.to)) {
        ends.push_back({{"to", flow.to + ".all"}});
      }
    }
    return ends;
  }
  // A service may use any of the ways that a component offers.
  for (const std::string& need : definition.spec.needs) {
    const std::optional<Offer>& offer = find_definition(definitions(), need)->offer;
    if (!offer) continue;
    std::set<std::string> ways;
    for (const Flow& flow : offer->flows) ways.insert(flow.to + ".all");
    ends.push_back({{"to", ways.size() == 1 ? *ways.begin() : fmt::format("[{}]", fmt::join(ways, ","))}});
  }
  if (!ends.empty() && member.nodes > 1) ends.push_back({{"to", component + ".all"}});
  return ends;
}

std::vector<std::string> other_ends(const ListedFault& fault) {
  std::vector<std::string> ends;
  if (!fault.parameters.contains("to")) return ends;
  std::string list = fault.parameters.at("to");
  std::erase_if(list, [](char c) { return c == '[' || c == ']'; });
  std::istringstream targets(list);
  for (std::string target; std::getline(targets, target, ',');) ends.push_back(component_named_by(target));
  return ends;
}

std::vector<ListedFault> faults_on(const Space& space, const std::string& component,
                                   const std::vector<ListedFault>& listed) {
  const Member& member = space.members.at(component);
  const auto flows = flows_from(space, component);
  std::vector<ListedFault> faults = faults_of_any_node();
  // The only node of a service has no links but its flows.
  if (member.nodes == 1 && (member.is_own || space.members.size() == 1)) {
    std::erase_if(faults, [](const ListedFault& fault) {
      return language::standard_vocabulary().fault(fault.kind)->effects.on_links;
    });
  }
  const double of_flow = member.is_own ? 1 : 0.5;
  for (const auto& flow : flows) {
    faults.push_back({"partition", "", flow, of_flow});
    faults.push_back({"partition", "", flow, 0.4 * of_flow});
    faults.back().parameters["direction"] = "in";  // requests arrive, and their answers are lost
    faults.push_back({"delay", "", flow, 0.4 * of_flow});
    faults.back().parameters["add"] = "300ms";
  }
  if (component == space.focus) faults.push_back({"partition", "", {{"to", language::kClients}}, 0.3 * of_flow});
  faults.insert(faults.end(), listed.begin(), listed.end());
  return faults;
}

}  // namespace

std::string Move::label() const {
  std::string text = target.empty() ? kind : kind + " " + target;
  for (const auto& [name, value] : parameters) text += fmt::format(" {}={}", name, value);
  return text;
}

Result<std::vector<Move>> moves_of(const Space& space, const std::string& component,
                                   const std::vector<ListedFault>& listed) {
  const Member& member = space.members.at(component);
  std::vector<Move> moves;
  for (const ListedFault& fault : faults_on(space, component, listed)) {
    const language::FaultSpec* const spec = language::standard_vocabulary().fault(fault.kind);
    if (spec == nullptr) return fail(ErrorKind::kHarness, "{}'s explore.yaml: no fault {}", component, fault.kind);
    const bool needs_disk = spec->effects.occupies == "disk" || spec->effects.loses_unsynced_data;
    if (needs_disk && !language::standard_vocabulary().component(component)->has_volume) continue;
    std::vector<Aim> aims{{fault.target}};
    if (spec->takes_target && fault.target.empty()) {
      aims = aims_at(component, member);
      const bool interrupts = spec->effects.ends_processes || spec->effects.silences;
      if (interrupts && !fault.erases && !space.members.at(space.focus).is_own)
        aims.push_back({component + ".event_node"});
    }
    for (const Aim& aim : aims) {
      Move move{fault, component, reach_of(aim.target, component, member), other_ends(fault), "", spec};
      move.target = aim.target;
      move.weight *= aim.weight;
      move.effect = component + " " + effect_of(move);
      // Faults on all nodes stop them, or cut them off from something else.
      const bool fits_all = spec->effects.on_links ? !move.others.empty() : spec->effects.occupies.empty();
      if ((move.reach != Reach::kSeveral || fits_all) && (!move.erases || member.tolerates > 0))
        moves.push_back(std::move(move));
    }
  }
  return moves;
}

}  // namespace chamber::explore
