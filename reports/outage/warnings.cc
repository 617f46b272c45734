#include "reports/outage/warnings.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace chamber {
namespace {

bool is_echo_of_outage(const RunEvidence& run, const std::string& message) {
  const auto is_in_it = [&](const std::string& text) { return message.find(text) != std::string::npos; };
  for (const auto& [component, all] : run.failovers) {
    for (const FailoverSteps& steps : all) {
      if (std::ranges::any_of(steps.echoes, is_in_it)) return true;
    }
  }
  return false;
}

// The patterns of the warnings from before the first fault, and well before this part.
std::set<std::size_t> routine_warnings(const RunEvidence& run, const OutagePart& part) {
  const double until_s = std::min(part.start_s - 1, run.faults.empty() ? kNeverS : run.faults.front().start_s);
  std::set<std::size_t> patterns;
  for (const LoggedWarning& warning : run.warnings) {
    if (warning.at_s >= until_s) break;
    patterns.insert(warning.pattern);
  }
  return patterns;
}

}  // namespace

std::vector<std::string> warnings_during(const RunEvidence& run, const OutagePart& part,
                                         const std::vector<std::string>& components, const std::string& node) {
  constexpr std::size_t kMostShown = 3;
  std::map<std::pair<std::string, std::size_t>, LoggedWarning> distinct;
  auto line = std::ranges::lower_bound(run.warnings, part.start_s, {}, &LoggedWarning::at_s);
  for (; line != run.warnings.end() && line->at_s <= part.end_s; ++line) {
    const auto has_node = [&](const std::string& component) { return is_node_of(line->source, component); };
    if (node.empty() ? std::ranges::none_of(components, has_node) : line->source != node) continue;
    const auto [seen, is_new] = distinct.try_emplace({line->source, line->pattern}, *line);
    if (!is_new) seen->second.count += line->count;
  }

  const std::set<std::size_t> routine = routine_warnings(run, part);
  std::multimap<std::tuple<bool, bool, double, double>, const LoggedWarning*> ranked;
  for (const auto& entry : distinct) {
    const LoggedWarning& warning = entry.second;
    const bool says_little = routine.contains(warning.pattern) || is_echo_of_outage(run, warning.message);
    // Next to a step that has a name, it would read as that step's cause.
    if (says_little && part.phase != OutagePhase::kUnattributed) continue;
    const bool is_target = std::ranges::any_of(run.faults, [&](const RunEvidence::Fault& fault) {
      return fault.targets(warning.source) && fault.overlaps(part.start_s, part.end_s);
    });
    ranked.emplace(std::tuple(says_little, !is_target, -static_cast<double>(warning.count), warning.at_s), &warning);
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
