#include "reports/outage/takeover.h"

#include <algorithm>
#include <span>

namespace chamber {
namespace {

// Roles are polled, and a poll waits for each node that does not answer.
constexpr double kRoleLagS = 3;

std::span<const RunEvidence::RoleChange> changes_of_role(const RunEvidence& run, const std::string& role) {
  const auto found = run.roles.find(role);
  if (found == run.roles.end()) return {};
  return found->second;
}

// A standby, or another server of the same kind, can log the same line.
bool role_confirms(const RunEvidence& run, const std::string& role, const Milestone& ready) {
  bool holds = false;
  for (const RunEvidence::RoleChange& change : changes_of_role(run, role)) {
    if (change.at_s > ready.at_s + kRoleLagS || (holds && change.at_s > ready.at_s)) break;
    holds = std::ranges::count(change.holders, ready.node) > 0;
  }
  return holds;
}

}  // namespace

std::vector<Milestone> logged_milestones(const RunEvidence& run, const std::vector<std::string>& texts,
                                         const std::string& node, double from_s, double until_s) {
  std::vector<Milestone> found;
  auto line = std::ranges::lower_bound(run.lines, from_s, {}, &RunEvidence::LogLine::at_s);
  for (; line != run.lines.end() && line->at_s <= until_s; ++line) {
    if (!node.empty() && line->node != node) continue;
    for (const std::string& text : texts) {
      if (line->text.find(text) != std::string::npos)
        found.push_back({line->at_s, line->node, fmt::format("until {} logged \"{}\"", line->node, text)});
    }
  }
  return found;
}

std::string holder_before(const RunEvidence& run, const std::string& role, double at_s, const std::string& except) {
  std::string holder;
  for (const RunEvidence::RoleChange& change : changes_of_role(run, role)) {
    if (change.at_s < at_s && change.holders.size() == 1 && change.holders[0] != except) holder = change.holders[0];
  }
  return holder;
}

std::optional<Milestone> find_takeover(const RunEvidence& run, const FailoverSteps& steps, double from_s,
                                       double until_s) {
  std::optional<Milestone> last;
  bool is_logged = false;
  for (const Milestone& ready : logged_milestones(run, steps.ready.logs, "", from_s - kRoleLagS, until_s + kRoleLagS)) {
    if (steps.logged_by_holder && !role_confirms(run, steps.role, ready)) continue;
    is_logged = true;
    // Requests can be served again while the promotion is still under way.
    const bool is_under_way = !logged_milestones(run, steps.detected.logs, ready.node, from_s, until_s).empty();
    if (ready.at_s > from_s && (ready.at_s <= until_s + kOrderSlackS || is_under_way)) last = ready;
  }
  if (is_logged) return last;

  double seen_by_s = until_s + std::min(kRoleLagS, until_s - from_s);
  const auto next_fault = std::ranges::lower_bound(run.faults, until_s, {}, &RunEvidence::Fault::start_s);
  if (next_fault != run.faults.end()) seen_by_s = std::min(seen_by_s, next_fault->start_s);
  std::string holder = holder_before(run, steps.role, from_s);
  for (const RunEvidence::RoleChange& change : changes_of_role(run, steps.role)) {
    if (holder.empty() || change.at_s > (last ? until_s : seen_by_s)) break;
    if (change.at_s < from_s || change.holders.size() != 1 || change.holders[0] == holder) continue;
    holder = change.holders[0];
    last = Milestone{change.at_s, holder, fmt::format("until {} was seen as {}", holder, steps.role)};
  }
  return last;
}

}  // namespace chamber
