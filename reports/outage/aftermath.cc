#include "reports/outage/aftermath.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace chamber {
namespace {

double next_fault_start_s(const RunEvidence& run, double at_s) {
  const auto next = std::ranges::upper_bound(run.faults, at_s, {}, &RunEvidence::Fault::start_s);
  return next == run.faults.end() ? kNeverS : next->start_s;
}

// The line with which the load balancers had switched. None unless one found the new holder. `step` gets its step.
std::optional<Milestone> balancers_switched(const RunEvidence& run, const FailoverSteps& steps, const RoleTerm& term,
                                            double from_s, double until_s, const GovernedStep*& step) {
  const Milestone& ready = *term.takeover;
  LogTexts texts = steps.routed.logs;
  if (ready.node != term.holder) texts.append_range(steps.dropped.logs);
  for (std::string& text : texts) {
    if (const std::size_t at = text.find("NEW"); at != std::string::npos) text.replace(at, 3, ready.node);
    if (const std::size_t at = text.find("OLD"); at != std::string::npos) text.replace(at, 3, term.holder);
  }
  std::set<std::pair<std::string, std::string>> seen;  // a later repetition is not about this failover
  std::optional<Milestone> last;
  std::set<std::string> have_found;
  for (const Milestone& line : logged_milestones(run, texts, "", from_s, until_s)) {
    const bool was_held_up =
        line.at_s > ready.at_s && std::ranges::any_of(run.faults, [&](const RunEvidence::Fault& fault) {
          return (fault.targets(line.node) || fault.targets(ready.node)) && fault.lasts &&
                 fault.overlaps(ready.at_s, line.at_s);
        });
    const bool is_of_new = line.marker.contains(texts.front());
    // The old holder can be dropped, found again and still be in use when the new one is ready.
    const bool is_repeated = (is_of_new || line.at_s > ready.at_s) && !seen.emplace(line.node, line.marker).second;
    if (is_repeated || was_held_up) continue;
    if (is_of_new) have_found.insert(line.node);
    last = line;
    // A load balancer that has not found the new holder yet is held up by that, and not by the old one.
    step = !is_of_new && have_found.contains(line.node) ? &steps.dropped : &steps.routed;
  }
  return have_found.empty() ? std::nullopt : last;
}

Milestone last_routing_error(const History& history, const LoadOutage& outage, const FailoverSteps& steps,
                             Milestone last, double until_s) {
  const auto start_of = [&](const Operation& operation) { return seconds(operation.start - history.origin); };
  auto operation = std::ranges::lower_bound(history.operations, last.at_s, {}, start_of);
  for (; operation != history.operations.end() && start_of(*operation) < until_s; ++operation) {
    if (history.name(operation->workload) == *outage.load.name() &&
        std::ranges::contains(steps.routing_errors, history.name(operation->error)))
      last = {start_of(*operation), "",
              fmt::format("the last request failed with \"{}\"", history.name(operation->error))};
  }
  return last;
}

// Whether a fault other than the one that ended the term may explain the period.
bool has_other_fault(const RunEvidence& run, const RoleTerm& term, double from_s, double until_s) {
  return std::ranges::any_of(run.faults, [&](const RunEvidence::Fault& fault) {
    const bool is_settled =
        fault.start_s < from_s && (!fault.lasts || (fault.targets(term.holder) && !fault.targets(term.takeover->node)));
    return fault.overlaps(from_s, until_s) && !is_settled;
  });
}

// Whether a component logged until the end of the part that it was waiting to connect again.
bool add_back_off(const RunEvidence& run, const LoadOutage& outage, OutageExplanation& client) {
  for (const std::string& component : outage.components) {
    for (const FailoverSteps& steps : run.failovers.at(component)) {
      const GovernedStep& step = steps.backing_off;
      const std::vector<Milestone> lines = logged_milestones(
          run, step.logs, "", std::max(client.part.start_s, outage.end_s - step.late_s), outage.end_s);
      const StepSetting& setting = run.settings.at(step.setting);
      if (lines.empty() || !setting.fits(step, client.part.length_s())) continue;
      client.part.evidence += fmt::format("; {} up to then", lines.back().evidence);
      client.blame(setting);
      return true;
    }
  }
  return false;
}

}  // namespace

std::vector<OutageExplanation> explain_aftermath(const RunEvidence& run, const History& history,
                                                 const LoadOutage& outage, const FailoverSteps& steps,
                                                 const RoleTerm& term, double next_s) {
  if (!term.takeover || term.takeover->at_s <= outage.start_s || term.takeover->at_s >= outage.end_s) return {};
  constexpr auto kRank = OutageExplanation::Rank::kRest;
  constexpr double kBriefS = 1;  // too short to be another fault's doing
  const Milestone& ready = *term.takeover;
  const auto is_undisturbed = [&](double from_s, double until_s) {
    return until_s - from_s <= kBriefS || !has_other_fault(run, term, from_s, until_s);
  };
  std::optional<Milestone> routed;
  const GovernedStep* step = &steps.routed;
  if (steps.routed.logs.empty()) {
    routed = last_routing_error(history, outage, steps, ready,
                                std::min({outage.end_s, next_s, next_fault_start_s(run, ready.at_s)}));
    if (!is_undisturbed(ready.at_s, routed->at_s) || (next_s < outage.end_s && routed->at_s > ready.at_s + kBriefS))
      return {};
  } else {
    routed = balancers_switched(run, steps, term, std::max(outage.start_s, term.from_s),
                                std::min(outage.end_s + kOrderSlackS, next_s), step);
  }
  if (!routed) return {};
  std::vector<OutageExplanation> found;
  if (routed->at_s > ready.at_s) {
    OutageExplanation& routing = found.emplace_back(kRank, OutagePhase::kRouting, ready, *routed);
    const StepSetting& setting = run.settings.at(step->setting);
    if (ready.is_logged && setting.fits(*step, routing.part.length_s())) routing.blame(setting);
  }
  if (next_s < outage.end_s) return found;

  OutageExplanation client(kRank, OutagePhase::kClient, found.empty() ? ready : *routed,
                           {outage.end_s, "", "the end of the outage"});
  const std::string server = steps.role.substr(0, steps.role.find('.'));
  const std::string& front = outage.components.front();
  if (!add_back_off(run, outage, client)) {
    // Without a load balancer's line, nothing shows that a service could reach the new holder.
    const bool is_service = front != server && routed->is_logged && !steps.routed.logs.empty();
    // chamber's own clients give up a connection after their timeout, so a longer time has another cause.
    const bool fits = is_service || client.part.length_s() <= seconds(*outage.load.timeout) + kOrderSlackS;
    if (!fits || !is_undisturbed(client.part.start_s, outage.end_s)) return found;
    if (is_service)
      client.part.evidence += fmt::format("; {} was back, but {}'s requests did not succeed", server, front);
  }
  found.push_back(std::move(client));
  return found;
}

std::optional<OutageExplanation> explain_stale_endpoint(const RunEvidence& run, const LoadOutage& outage,
                                                        const std::string& component, const RoleTerm& term) {
  const auto warning = run.stale_endpoints.find(component);
  if (warning == run.stale_endpoints.end() || !outage.complete_s || !term.takeover) return std::nullopt;
  const Milestone& ready = *term.takeover;
  // The new holder must have served some connections from the start.
  if (ready.at_s <= outage.start_s || *outage.complete_s > ready.at_s - outage.start_s + kRoleLagS) return std::nullopt;
  const auto death = std::ranges::find_if(run.faults, [&](const RunEvidence::Fault& fault) {
    // A holder that is only cut off may stay ready, and would then be an endpoint with any setting.
    return fault.takes_away && fault.effects.ends_processes && fault.targets(term.holder) &&
           fault.overlaps(ready.at_s, ready.at_s);
  });
  if (death == run.faults.end() || has_other_fault(run, term, ready.at_s, std::min(outage.end_s, death->undo_s)))
    return std::nullopt;
  // The old holder removes its label when it runs again.
  const Milestone until =
      outage.end_s <= death->end_s ? Milestone{outage.end_s, "", "the end of the outage"} : fault_undone(*death);
  if (until.at_s <= ready.at_s + kRoleLagS) return std::nullopt;
  OutageExplanation stale(OutageExplanation::Rank::kRest, OutagePhase::kRouting, ready, until);
  const Weakness weakness = warning->second.weakness.value_or(Weakness());
  stale.part.setting = weakness.field;
  stale.part.cause = fmt::format("Some new connections failed after the takeover, because {}.", weakness.cause);
  stale.part.next = weakness.edit.advice;
  return stale;
}

}  // namespace chamber
