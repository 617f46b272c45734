#include "reports/outage/warnings.h"

#include <algorithm>
#include <bitset>
#include <set>
#include <tuple>

#include "reports/outage/takeover.h"

namespace chamber {
namespace {

constexpr std::size_t kSlicesOfPart = 6;

// The lines of one node that have the same pattern.
struct RepeatedLine {
  const LoggedWarning* first = nullptr;
  bool is_warning = false;
  std::size_t count = 0;
  std::bitset<kSlicesOfPart> slices = {};  // in which it came

  [[nodiscard]] bool comes_throughout() const { return 3 * slices.count() >= 2 * kSlicesOfPart; }
};

bool has_any_text(const std::string& message, const std::vector<std::string>& texts) {
  return std::ranges::any_of(texts, [&](const std::string& text) { return message.find(text) != std::string::npos; });
}

// It comes with almost any outage. So does an ordinary line that marks a step of a failover.
bool is_echo_of_outage(const RunEvidence& run, const RepeatedLine& line) {
  for (const auto& [component, all] : run.failovers) {
    for (const FailoverSteps& steps : all) {
      if (has_any_text(line.first->message, steps.echoes)) return true;
      if (!line.is_warning && has_any_text(line.first->message, steps.texts())) return true;
    }
  }
  return false;
}

// The targets of the faults during the outage so far, and the holders of roles.
std::set<std::string> involved_nodes(const RunEvidence& run, double from_s, double until_s) {
  std::set<std::string> nodes;
  for (const RunEvidence::Fault& fault : run.faults) {
    if (fault.start_s < until_s && fault.end_s > from_s) nodes.insert(fault.nodes.begin(), fault.nodes.end());
  }
  for (const auto& [role, changes] : run.roles) {
    std::ranges::copy(role_holders_at(run, role, from_s), std::inserter(nodes, nodes.end()));
    for (const RunEvidence::RoleChange& change : changes) {
      if (change.at_s > from_s && change.at_s <= until_s) nodes.insert(change.holders.begin(), change.holders.end());
    }
  }
  return nodes;
}

// If no node of a component is involved, the failure concerns all of them alike.
bool is_concerned(const std::string& node, const std::string& component, const std::set<std::string>& involved) {
  const auto is_of_it = [&](const std::string& one) { return is_node_of(one, component); };
  return is_of_it(node) && (involved.contains(node) || std::ranges::none_of(involved, is_of_it));
}

// Before the first fault, and well before this part, all nodes together logged it less than a tenth as often.
bool was_rare(const RunEvidence& run, const OutagePart& part, const RepeatedLine& line) {
  const double until_s = std::min(part.start_s - 1, run.faults.empty() ? kNeverS : run.faults.front().start_s);
  if (until_s <= 0) return line.is_warning;
  std::size_t count = 0;
  for (const LoggedWarning& earlier : line.is_warning ? run.warnings : run.ordinary_lines) {
    if (earlier.at_s >= until_s) break;
    if (earlier.pattern == line.first->pattern) count += earlier.count;
  }
  return 10 * static_cast<double>(count) / until_s < static_cast<double>(line.count) / part.length_s();
}

std::vector<RepeatedLine> lines_of_part(const RunEvidence& run, const OutagePart& part) {
  std::map<std::tuple<std::string_view, std::size_t, bool>, RepeatedLine> distinct;
  for (const bool is_warning : {true, false}) {
    const std::vector<LoggedWarning>& all = is_warning ? run.warnings : run.ordinary_lines;
    auto line = std::ranges::lower_bound(all, part.start_s, {}, &LoggedWarning::at_s);
    for (; line != all.end() && line->at_s < part.end_s; ++line) {
      RepeatedLine& same =
          distinct.try_emplace({line->source, line->pattern, is_warning}, RepeatedLine{&*line, is_warning})
              .first->second;
      same.count += line->count;
      const double share = (line->at_s - part.start_s) / part.length_s();
      same.slices.set(std::min(kSlicesOfPart - 1, static_cast<std::size_t>(share * kSlicesOfPart)));
    }
  }
  std::vector<RepeatedLine> lines;
  for (const auto& [key, line] : distinct) lines.push_back(line);
  return lines;
}

}  // namespace

std::vector<std::string> warnings_during(const RunEvidence& run, const OutagePart& part, double outage_start_s,
                                         const std::vector<std::string>& components, const std::string& node) {
  constexpr std::size_t kMostShown = 3;
  const std::set<std::string> involved = involved_nodes(run, outage_start_s, part.end_s);
  std::multimap<std::tuple<bool, bool, bool, bool, double, double>, const LoggedWarning*> ranked;
  for (const RepeatedLine& line : lines_of_part(run, part)) {
    const LoggedWarning& first = *line.first;
    const auto concerns = [&](const std::string& component) { return is_concerned(first.source, component, involved); };
    if (node.empty() ? std::ranges::none_of(components, concerns) : first.source != node) continue;
    if (!line.is_warning && !line.comes_throughout()) continue;
    if (has_any_text(first.message, run.provoked_texts) || !was_rare(run, part, line)) continue;
    const bool is_echo = is_echo_of_outage(run, line);
    // Next to a step that has a name, it would read as that step's cause.
    if (is_echo && (part.phase != OutagePhase::kUnattributed || !line.is_warning)) continue;
    ranked.emplace(std::tuple(is_echo, !line.comes_throughout(), !involved.contains(first.source), !line.is_warning,
                              -static_cast<double>(line.count), first.at_s),
                   &first);
  }
  std::set<std::size_t> patterns;
  std::vector<std::string> shown;
  for (const auto& [rank, warning] : ranked) {
    if (shown.size() < kMostShown && patterns.insert(warning->pattern).second)
      shown.push_back(fmt::format("{} logged \"{}\"", warning->source, quoted_warning(*warning)));
  }
  return shown;
}

}  // namespace chamber
