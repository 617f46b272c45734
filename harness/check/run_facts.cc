#include "harness/check/run_facts.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <sstream>
#include <string_view>

#include "harness/check/windows.h"

namespace chamber {
namespace {

// Who holds a role at a moment, "" for nobody.
std::string_view holder(const History& history, std::string_view role, Instant at) {
  std::string_view holder;
  for (const Event& event : history.events) {
    if (event.kind == EventKind::kRoleChange && event.subject == role && event.at <= at) holder = event.detail;
  }
  return holder;
}

// The first after a moment to be seen with a role who is not `other_than`; null when nobody was.
const Event* next_holder(const History& history, std::string_view role, Instant at, std::string_view other_than) {
  const auto seen = std::find_if(history.events.begin(), history.events.end(), [&](const Event& event) {
    return event.kind == EventKind::kRoleChange && event.subject == role && event.at > at && !event.detail.empty() &&
           event.detail != other_than;
  });
  return seen == history.events.end() ? nullptr : &*seen;
}

// Null when the fault has no such event.
const Event* event_of(const History& history, const Window& fault, EventKind kind) {
  const auto found = std::ranges::find_if(history.events, [&](const Event& event) {
    return event.kind == kind && event.subject == fault.what && fault.overlaps(event.at, event.at);
  });
  return found == history.events.end() ? nullptr : &*found;
}

// A fault that is done in a moment, such as a crash, is undone right after its proof and sets no deadline.
Instant failover_deadline(const History& history, const Window& fault, const RolesChangedOptions& options) {
  const Event* const proof = event_of(history, fault, EventKind::kFaultProved);
  const Event* const undo = event_of(history, fault, EventKind::kFaultUndo);
  const bool lasts = proof != nullptr && undo != nullptr && undo->at - proof->at >= std::chrono::seconds(1);
  return std::min(options.within ? fault.from + *options.within : kNever,
                  lasts && options.before_fault_ends ? fault.to : kNever);
}

Duration longest_of(const std::map<const Event*, Duration>& times) {
  Duration longest{};
  for (const auto& [change, time] : times) longest = std::max(longest, time);
  return longest;
}

// A fault, and the first change of the role after its start.
struct Failover {
  const Window* fault = nullptr;
  std::string_view before;
  const Event* change = nullptr;

  // The subject of a fault ends with the nodes that it hits: "kill vault-0, vault-1".
  [[nodiscard]] bool hits_holder() const {
    return !before.empty() && (fault->what.ends_with(fmt::format(" {}", before)) ||
                               fault->what.find(fmt::format(" {},", before)) != std::string::npos ||
                               fault->what.find(fmt::format(" {} ", before)) != std::string::npos);
  }
};

// Where one of the faults before a change hit the role's holder, the others did not cause it and give it no more time.
std::vector<Failover> failovers_of(const History& history, const std::vector<Window>& faults, const std::string& role) {
  std::vector<Failover> failovers;
  std::set<const Event*> caused;
  for (const Window& fault : faults) {
    std::string_view before = holder(history, role, fault.from);
    if (before.empty()) {
      const Event* const first = next_holder(history, role, fault.from, "");
      if (first != nullptr) before = first->detail;
    }
    failovers.push_back({&fault, before, next_holder(history, role, fault.from, before)});
    if (failovers.back().hits_holder()) caused.insert(failovers.back().change);
  }
  std::erase_if(failovers, [&](const Failover& one) { return !one.hits_holder() && caused.contains(one.change); });
  return failovers;
}

}  // namespace

CheckResult check_faults_proved(const History& history) {
  CheckResult result;
  result.check = "faults proved";
  const std::vector<Window> faults = fault_windows(history);
  std::size_t proved = 0;
  for (const Window& fault : faults) {
    // A proof is withdrawn when it still holds after the fault was undone.
    const Event* measurement = event_of(history, fault, EventKind::kFaultNotProved);
    if (measurement == nullptr) measurement = event_of(history, fault, EventKind::kFaultProved);
    if (measurement == nullptr) {
      result.evidence.push_back(fmt::format("{} at {}: was not measured", fault.what, history.when(fault.from)));
      continue;
    }
    const bool bit = measurement->kind == EventKind::kFaultProved;
    proved += bit ? 1 : 0;
    result.evidence.push_back(fmt::format("{} at {}: {} at {}: {}", fault.what, history.when(fault.from),
                                          bit ? "proven" : "not proven", history.when(measurement->at),
                                          measurement->detail));
  }
  if (faults.empty()) {
    result.summary = "no fault started";
  } else {
    result.summary = fmt::format("{} of {} faults are proven", proved, faults.size());
    if (proved == faults.size()) result.judgement = Judgement::kPass;
  }
  return result;
}

CheckResult check_nodes_recovered(const History& history) {
  CheckResult result;
  result.check = "nodes recovered";
  std::size_t ended = 0;
  for (const Event& event : history.events) {
    if (event.kind != EventKind::kFaultEnd) continue;
    ++ended;
    if (!event.detail.starts_with(kNotRecovered)) continue;
    result.evidence.push_back(fmt::format("{} at {}: {}", event.subject, history.when(event.at), event.detail));
  }
  const bool all = result.evidence.empty();
  result.judgement = all ? Judgement::kPass : Judgement::kFail;
  result.summary = all ? fmt::format("all nodes recovered after each of {} faults", ended)
                       : fmt::format("a node did not recover after {} of {} faults", result.evidence.size(), ended);
  return result;
}

CheckResult check_roles_changed(const History& history, const RolesChangedOptions& options) {
  const std::string& role = options.role;
  CheckResult result;
  result.check = fmt::format("roles_changed {}", role);
  const std::vector<Window> faults = fault_windows(history);
  if (faults.empty()) {
    result.summary = "no fault started";
    return result;
  }
  // A fault that found no target names no node, so it may be missing from the failovers.
  bool can_tell = std::ranges::count(history.events, EventKind::kFaultNotProved, &Event::kind) == 0;
  std::set<const Event*> in_time;
  std::map<const Event*, Duration> took;  // since the last fault before it
  const std::vector<Failover> failovers = failovers_of(history, faults, role);
  for (const auto& [cause, before, change] : failovers) {
    const Window& fault = *cause;
    const std::string which = fmt::format("{} at {}", fault.what, history.when(fault.from));
    can_tell = can_tell && !before.empty() && event_of(history, fault, EventKind::kFaultProved) != nullptr;
    if (before.empty()) {
      result.evidence.push_back(fmt::format("{}: no node was seen as {}", which, role));
    } else if (change == nullptr) {
      result.evidence.push_back(fmt::format("{}: {} stayed {}", which, before, role));
    } else {
      const bool late = change->at > failover_deadline(history, fault, options);
      if (!late) in_time.insert(change);
      took[change] = change->at - fault.from;
      result.evidence.push_back(fmt::format("{}: {} was {}, then {} from {}{}", which, before, role, change->detail,
                                            history.when(change->at), late ? ", too late" : ""));
    }
  }
  if (in_time.size() >= options.times) {
    result.judgement = Judgement::kPass;
    result.summary = fmt::format("{} moved", role);
    std::erase_if(took, [&](const auto& failover) { return !in_time.contains(failover.first); });
  } else if (took.empty()) {
    result.summary = fmt::format("{} was not seen to move", role);
  } else if (took.size() < options.times) {
    result.summary = fmt::format("{} moved {} of {} times", role, took.size(), options.times);
  } else {
    const bool too_slow = options.within && longest_of(took) > *options.within;
    result.summary = fmt::format("{} moved too late: {}", role,
                                 too_slow ? "not within " + human(*options.within) : "only after the fault ended");
  }
  // Faults that hit only other nodes did not put the failover to the test.
  const auto hits_others = [](const Failover& one) {
    return one.change == nullptr && !one.hits_holder() && one.fault->what.find(' ') != std::string::npos;
  };
  can_tell = can_tell && !std::ranges::all_of(failovers, hits_others);
  if (result.judgement != Judgement::kPass && can_tell) result.judgement = Judgement::kFail;
  if (options.within && took.size() >= options.times) {
    const Duration slowest = longest_of(took);
    result.budget = Budget{result.check, seconds(*options.within), seconds(slowest), "s", options.source, true};
  }
  return result;
}

CheckResult check_upheld(const History& history, const std::string& kind) {
  CheckResult result;
  result.check = fmt::format("upheld {}", kind);
  std::size_t broken = 0;
  for (const Event& event : history.events) {
    if (event.subject != kind || (event.kind != EventKind::kHeld && event.kind != EventKind::kBroken)) continue;
    const bool held = event.kind == EventKind::kHeld;
    ++result.operations;
    broken += held ? 0 : 1;
    std::istringstream lines(
        fmt::format("{} at {}: {}", held ? "held" : "broken", history.when(event.at), event.detail));
    for (std::string line; std::getline(lines, line);) result.evidence.push_back(line);
  }
  if (result.operations == 0) {
    result.summary = "nothing was verified";
    return result;
  }
  result.judgement = broken == 0 ? Judgement::kPass : Judgement::kFail;
  result.summary = broken == 0 ? fmt::format("all {} guarantees held", result.operations)
                               : fmt::format("{} of {} guarantees were violated", broken, result.operations);
  return result;
}

CheckResult check_roles_kept(const History& history, const std::string& role) {
  CheckResult result;
  result.check = fmt::format("roles_kept {}", role);
  const std::vector<Window> faults = fault_windows(history);
  if (faults.empty()) {
    result.summary = "no fault started";
    return result;
  }
  const std::string_view before = holder(history, role, faults.front().from);
  if (before.empty()) {
    result.summary = fmt::format("no node was seen as {} before the first fault", role);
    return result;
  }
  result.judgement = Judgement::kPass;
  result.summary = fmt::format("{} stayed {}", before, role);
  for (const Event& event : history.events) {
    const bool moved = event.kind == EventKind::kRoleChange && event.subject == role &&
                       event.at > faults.front().from && !event.detail.empty() && event.detail != before;
    if (!moved) continue;
    result.judgement = Judgement::kFail;
    result.summary = fmt::format("{} did not stay with {}", role, before);
    result.evidence.push_back(fmt::format("{} had it from {}", event.detail, history.when(event.at)));
  }
  return result;
}

CheckResult check_enough_operations(const History& history, const std::string& workload, std::uint64_t least) {
  CheckResult result;
  result.check = fmt::format("enough_operations {}", workload);
  for (const Operation* operation : operations_of(history, workload)) {
    if (operation->outcome == Outcome::kOk) ++result.operations;
  }
  result.budget =
      Budget{result.check, static_cast<double>(least), static_cast<double>(result.operations), "operations", "scenario",
             false};
  result.summary = fmt::format("{} operations were ok, {} are needed", result.operations, least);
  if (result.operations >= std::max<std::uint64_t>(1, least)) result.judgement = Judgement::kPass;
  return result;
}

CheckResult check_clock_steady(const History& history) {
  CheckResult result;
  result.check = "clock steady";
  for (const Event& event : history.events) {
    if (event.kind != EventKind::kNote || event.subject != kClockNote) continue;
    result.evidence.push_back(fmt::format("{}: {}", history.when(event.at), event.detail));
  }
  if (result.evidence.empty()) {
    result.judgement = Judgement::kPass;
    result.summary = "the harness's clock did not jump";
  } else {
    result.summary = "the harness's clock jumped, so the times in the history are unreliable";
  }
  return result;
}

CheckResult check_history_complete(const History& history) {
  CheckResult result;
  result.check = "history complete";
  result.operations = history.operations.size();
  if (history.complete) {
    result.judgement = Judgement::kPass;
    result.summary = fmt::format("{} operations, {} events", history.operations.size(), history.events.size());
  } else {
    result.summary = fmt::format("the history is complete only up to {}: {}", history.when(history.complete_until),
                                 history.incomplete_reason);
  }
  return result;
}

}  // namespace chamber
