#include "reports/outage/missing_nodes.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <set>
#include <string>

#include "scenarios/words/words.h"

namespace chamber {
namespace {

// A period in which some nodes served nobody.
struct NodeAbsence {
  std::string name;  // of its fault
  std::vector<std::string> nodes;
  Milestone from;
  Milestone until;
};

struct NodeShortage {
  Milestone from;
  Milestone until;
  std::vector<std::string> causes;  // the absences at its start
  std::int64_t away = 0;            // at its start
};

// How many nodes the component can serve without.
std::int64_t spare_nodes_of(const RunEvidence& run, const language::ResolvedComponent& component) {
  for (const auto& [name, all] : run.failovers) {
    for (const FailoverSteps& steps : all) {
      if (steps.dependency == component.name && !run.lines.empty()) return *component.nodes;
      if (name == component.name && !steps.needs_majority) return *component.nodes - 1;
    }
  }
  const language::ComponentSpec* const spec = language::standard_vocabulary().component(component.name);
  return spec != nullptr && spec->tolerates ? spec->tolerates(*component.nodes) : *component.nodes - 1;
}

// Names all faults that took nodes away at that moment, and counts the nodes that they left.
void describe_missing_nodes(const RunEvidence& run, const language::ResolvedComponent& component,
                            const std::vector<std::string>& faults, std::int64_t away, OutagePart& part) {
  const std::int64_t all = *component.nodes;
  if (all == 1) {
    part.evidence += fmt::format("; {} has only one node", component.name);
    return;
  }
  const auto word = [](std::int64_t number) {
    constexpr std::array kWords = {"none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"};
    return number < std::ssize(kWords) ? kWords.at(static_cast<std::size_t>(number)) : std::to_string(number);
  };
  const bool votes = std::ranges::any_of(run.failovers.at(component.name), &FailoverSteps::needs_majority);
  const std::int64_t needed = all - spare_nodes_of(run, component);
  part.evidence += fmt::format("; with \"{}\", {} of {} {} {} up; {} {} needed", fmt::join(faults, "\" and \""),
                               word(all - away), word(all), votes ? "voters" : "nodes",
                               all - away <= 1 ? "was" : "were", word(needed), needed == 1 ? "is" : "are");
}

std::vector<NodeShortage> shortages_of(const RunEvidence& run, const language::ResolvedComponent& component,
                                       const std::vector<NodeAbsence>& absences) {
  std::vector<Milestone> changes;
  for (const NodeAbsence& one : absences) changes.insert(changes.end(), {one.from, one.until});
  std::ranges::stable_sort(changes, {}, &Milestone::at_s);
  const std::int64_t spare = spare_nodes_of(run, component);
  std::vector<NodeShortage> found;
  bool is_short = false;
  for (const Milestone& change : changes) {
    std::set<std::string> nodes;
    std::vector<std::string> in_place;
    for (const NodeAbsence& one : absences) {
      if (change.at_s < one.from.at_s || change.at_s >= one.until.at_s) continue;
      nodes.insert_range(one.nodes);
      in_place.push_back(one.name);
    }
    const std::int64_t away =
        std::ranges::count_if(nodes, [&](const std::string& node) { return is_node_of(node, component.name); });
    if (is_short) {
      found.back().until = change;
    } else if (away > spare) {
      found.push_back({change, change, std::move(in_place), away});
    }
    is_short = away > spare;
  }
  return found;
}

// Around a moment at which the node said that it was sealed. The time of a fault that took it away is left out.
NodeAbsence sealed_period(const RunEvidence& run, const FailoverSteps& steps, const std::string& node, double seen_s) {
  NodeAbsence period{"", {node}, {seen_s, node, node + " said that it was sealed"}, {kNeverS, "", "the run ended"}};
  if (const auto before = logged_milestones(run, steps.sealed, node, 0, seen_s); !before.empty())
    period.from = before.back();
  if (const auto after = logged_milestones(run, steps.started, node, seen_s, kNeverS); !after.empty())
    period.until = after.front();
  for (const RunEvidence::Fault& fault : run.faults) {
    if (fault.takes_away && fault.targets(node) && fault.overlaps(period.from.at_s, period.from.at_s))
      period.from = fault_undone(fault);
  }
  return period;
}

// By start. Without a log, nothing shows when a node was unsealed.
std::vector<NodeAbsence> sealed_periods(const RunEvidence& run, const std::string& component) {
  constexpr double kUnsealingS = 3;  // chamber and auto-unseal need less
  std::vector<NodeAbsence> periods;
  for (const FailoverSteps& steps : run.failovers.at(component)) {
    for (const auto& [node, times] : run.seen_sealed) {
      if (steps.sealed.empty() || run.lines.empty() || !is_node_of(node, component)) continue;
      double covered_s = -kNeverS;
      for (const double seen_s : times) {
        if (seen_s < covered_s) continue;
        NodeAbsence period = sealed_period(run, steps, node, seen_s);
        covered_s = period.until.at_s;
        if (period.from.at_s + kUnsealingS < period.until.at_s) periods.push_back(std::move(period));
      }
    }
  }
  std::ranges::stable_sort(periods, {}, [](const NodeAbsence& one) { return one.from.at_s; });
  return periods;
}

// "vault-1 stayed sealed from 1.2 s, and vault-0 from 26.0 s". Empty if no node was sealed in that time.
std::string sealed_nodes_text(const std::vector<NodeAbsence>& periods, const NodeShortage& shortage) {
  std::string text;
  for (const NodeAbsence& one : periods) {
    if (one.from.at_s >= shortage.until.at_s || one.until.at_s <= shortage.from.at_s) continue;
    const std::string& node = one.nodes.front();
    text += fmt::format("{} from {:.1f} s", text.empty() ? node + " stayed sealed" : ", and " + node, one.from.at_s);
  }
  return text;
}

}  // namespace

std::vector<OutageExplanation> explain_missing_nodes(const RunEvidence& run,
                                                     const language::ResolvedComponent& component) {
  using Rank = OutageExplanation::Rank;
  std::vector<NodeAbsence> absences;
  for (const RunEvidence::Fault& fault : run.faults) {
    if (fault.takes_away && fault.targets_component(component.name))
      absences.push_back({fault.name, fault.nodes, fault_began(fault), fault_undone(fault)});
  }
  std::vector<OutageExplanation> found;
  for (const NodeShortage& shortage : shortages_of(run, component, absences)) {
    found.emplace_back(Rank::kTooFewNodes, OutagePhase::kFault, shortage.from, shortage.until);
    describe_missing_nodes(run, component, shortage.causes, shortage.away, found.back().part);
  }
  const std::vector<NodeAbsence> sealed = sealed_periods(run, component.name);
  absences.append_range(sealed);
  for (const NodeShortage& shortage : shortages_of(run, component, absences)) {
    const std::string nodes = sealed_nodes_text(sealed, shortage);
    if (nodes.empty()) continue;
    OutagePart& part = found.emplace_back(Rank::kTooFewNodes, OutagePhase::kSealed, shortage.from, shortage.until).part;
    part.evidence += "; " + nodes;
    part.cause = nodes + ". That left too few nodes to serve.";
    part.next = "Unseal each node as soon as it has started, with key shares or with an auto-unseal that it can reach.";
  }
  return found;
}

}  // namespace chamber
