#include "harness/check/windows.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <deque>
#include <set>
#include <sstream>
#include <utility>

#include "harness/check/exemptions.h"
#include "harness/check/steps/step_notes.h"
#include "harness/check/time/window_index.h"

namespace chamber {
namespace {

constexpr std::array<std::string_view, 3> kWhenNames = {"always", "no_fault", "during_fault"};

void read_kind_and_nodes(std::istringstream& words, FaultRecord& fault) {
  words >> fault.kind;
  for (std::string word; words >> word;) {
    fault.nodes.push_back(word.substr(0, word.find(',')));
    if (!word.ends_with(',')) break;
  }
}

// Without a note, the subject has the kind and the nodes.
FaultRecord fault_of(const Event& event, const Event* note) {
  FaultRecord fault{{event.at, kNever, event.subject}};
  std::istringstream words(note == nullptr ? event.subject : note->detail);
  if (std::size_t index = 0; note != nullptr && words >> index) fault.index = index;
  read_kind_and_nodes(words, fault);
  return fault;
}

using FaultStep = const Event* FaultRecord::*;

FaultStep step_of(EventKind kind) {
  if (kind == EventKind::kFaultProved) return &FaultRecord::proof;
  if (kind == EventKind::kFaultNotProved) return &FaultRecord::disproof;
  if (kind == EventKind::kFaultUndo) return &FaultRecord::undo;
  return kind == EventKind::kFaultEnd ? &FaultRecord::end : nullptr;
}

}  // namespace

std::string_view to_string(When when) {
  return kWhenNames.at(static_cast<std::size_t>(when));
}

std::string_view to_string(Which which) {
  constexpr std::array<std::string_view, 3> kNames = {"operations", "reads", "writes"};
  return kNames.at(static_cast<std::size_t>(which));
}

bool is(const Operation& operation, Which which) {
  const bool read = operation.function == Function::kRead || operation.function == Function::kUse;
  return which == Which::kAll || read == (which == Which::kReads);
}

std::optional<Instant> load_start(const History& history, std::string_view workload) {
  for (const Event& event : history.events) {
    if (event.kind == EventKind::kLoadStart && event.subject == workload) return event.at;
  }
  return std::nullopt;
}

std::vector<Window> merged_windows(std::vector<Window> windows) {
  std::ranges::stable_sort(windows, {}, &Window::from);
  std::vector<Window> merged;
  for (Window& window : windows) {
    if (merged.empty() || window.from > merged.back().to) {
      merged.push_back(std::move(window));
    } else {
      merged.back().to = std::max(merged.back().to, window.to);
    }
  }
  return merged;
}

std::string fault_note(std::size_t index, const std::string& kind, const std::vector<std::string>& nodes) {
  return fmt::format("{} {} {}", index, kind, fmt::join(nodes, ", "));
}

std::vector<FaultRecord> fault_records(const History& history) {
  std::vector<FaultRecord> faults;
  std::map<std::pair<std::optional<std::size_t>, std::string_view>, std::deque<std::size_t>> open;
  std::set<std::string_view> observing;
  const Event* note = nullptr;
  for (const Event& event : history.events) {
    if (event.kind == EventKind::kNote && event.subject == kFaultNote) note = &event;
    if (event.kind == EventKind::kNote && event.subject == kOnlyObserves) observing.insert(event.detail);
    const FaultStep step = step_of(event.kind);
    if (step == nullptr && event.kind != EventKind::kFaultStart) continue;
    FaultRecord named = fault_of(event, std::exchange(note, nullptr));
    std::deque<std::size_t>& alike = open[{named.index, event.subject}];
    // A history from another tool may lack the start.
    if (step == nullptr || alike.empty()) {
      alike.push_back(faults.size());
      faults.push_back(std::move(named));
    }
    if (step != nullptr) {
      // Without notes, a measurement is of the latest of equal faults, and the earliest ends first.
      const bool measures = step == &FaultRecord::proof || step == &FaultRecord::disproof;
      const auto lacks_step = [&](std::size_t one) { return faults[one].*step == nullptr; };
      const auto earliest = std::ranges::find_if(alike, lacks_step);
      if (earliest == alike.end()) continue;
      faults[measures ? *std::find_if(alike.rbegin(), alike.rend(), lacks_step) : *earliest].*step = &event;
      if (step == &FaultRecord::end) alike.pop_front();
    }
  }
  const std::vector<Window> stops = unit_stops(history);
  for (FaultRecord& fault : faults) {
    fault.to = fault.end == nullptr ? std::max(fault.from, history.complete_until) : fault.end->at;
    fault.only_observes = observing.contains(fault.what);
    for (const Window& down : stops) {
      if (fault.kind == kStepKind && down.overlaps(fault.from, fault.to)) fault.stopped.push_back(down.what);
    }
  }
  return faults;
}

std::vector<Window> fault_windows(const History& history) {
  const std::vector<FaultRecord> faults = fault_records(history);
  return {faults.begin(), faults.end()};
}

std::vector<Window> fault_windows(const History& history, std::string_view kind) {
  std::vector<FaultRecord> faults = fault_records(history);
  std::erase_if(faults, [&](const FaultRecord& fault) { return fault.kind != kind; });
  return {faults.begin(), faults.end()};
}

FaultRecord fault_named(const std::string& name) {
  FaultRecord fault{{Instant(), kNever, name}};
  std::istringstream words(name);
  read_kind_and_nodes(words, fault);
  return fault;
}

std::vector<const Operation*> operations_of(const History& history, std::string_view workload, When when,
                                            Duration margin) {
  const auto number = history.find_name(workload);
  std::vector<Window> windows;
  if (when != When::kAlways) windows = when == When::kNoFault ? disturbing_faults(history) : fault_windows(history);
  WindowIndex faults;
  for (const Window& window : windows) faults.add({window.from, window.to + margin, ""});
  std::vector<const Operation*> operations;
  for (const Operation& operation : history.operations) {
    if (!workload.empty() && operation.workload != number) continue;
    if (when != When::kAlways) {
      const bool fault = faults.overlaps(operation.intended, operation.end);
      if (fault != (when == When::kDuringFault)) continue;
    }
    operations.push_back(&operation);
  }
  return operations;
}

std::map<Function, std::vector<const Operation*>> by_kind(const std::vector<const Operation*>& operations) {
  std::map<Function, std::vector<const Operation*>> kinds;
  for (const Operation* operation : operations) kinds[operation->function].push_back(operation);
  return kinds;
}

bool served(const History& history, const Operation& operation) {
  return is_served(operation.outcome, history.name(operation.error));
}

}  // namespace chamber
