#include "harness/check/recovery/no_crash.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/check/evidence.h"
#include "harness/check/exemptions.h"
#include "harness/check/noise/starvation.h"
#include "harness/check/steps/step_notes.h"
#include "harness/check/violations.h"

namespace chamber {
namespace {

// A container that failed its liveness probe has this long to exit, by Kubernetes' default.
constexpr Duration kExitAfterFault = std::chrono::seconds(30);
// A server may learn of a failed write only at its next sync.
constexpr Duration kPanicAfterFault = std::chrono::seconds(10);

// It throws for a damaged note, which makes the check inconclusive.
ServerCrash crash_in(const Event& note) {
  const nlohmann::json fields = nlohmann::json::parse(note.detail);
  ServerCrash crash;
  fields.at("node").get_to(crash.node);
  fields.at("what").get_to(crash.what);
  fields.at("is_exit").get_to(crash.is_exit);
  crash.uncertainty = std::chrono::milliseconds(fields.at("uncertainty_ms").get<std::uint32_t>());
  return crash;
}

// A step explains only what happens to its targets.
std::vector<Window> faults_other_than_steps(const History& history) {
  std::vector<FaultRecord> faults = disturbing_records(history);
  std::erase_if(faults, [](const FaultRecord& fault) { return fault.kind == kStepKind; });
  return {faults.begin(), faults.end()};
}

class CrashCauses {
 public:
  CrashCauses(const History& history, const PanicExcuses& excuses)
      : of_exits_(disturbed_periods(history, faults_other_than_steps(history), kExitAfterFault)) {
    // A controller that cannot renew its lease exits. That takes seconds.
    for (const Window& starved : starved_windows(history)) {
      if (starved.to - starved.from < std::chrono::seconds(2)) continue;
      of_exits_.push_back({starved.from, starved.to + kExitAfterFault, "a lack of CPU"});
    }
    for (FaultRecord& fault : disturbing_records(history)) {
      const PanicExcuse excuse = excuses(fault);
      if (excuse == PanicExcuse::kNone) continue;
      fault.to = excuse == PanicExcuse::kFromThenOn ? kNever : fault.to + kPanicAfterFault;
      of_panics_.push_back(std::move(fault));
    }
  }

  // Null if nothing explains it.
  [[nodiscard]] const Window* of(const ServerCrash& crash, Instant seen) const {
    const auto covers = [&](const Window& period) { return period.overlaps(seen - crash.uncertainty, seen); };
    for (const FaultRecord& fault : of_panics_) {
      if (fault.kind == kStepKind && !crash.is_exit) continue;  // a step may stop its target, but that is no panic
      if (covers(fault) && std::ranges::count(fault.nodes, crash.node) > 0) return &fault;
    }
    const auto period = std::ranges::find_if(of_exits_, covers);
    return crash.is_exit && period != of_exits_.end() ? &*period : nullptr;
  }

 private:
  std::vector<Window> of_exits_;
  std::vector<FaultRecord> of_panics_;
};

CheckResult check_no_crash(const History& history, const PanicExcuses& excuses) {
  const CrashCauses causes(history, excuses);
  CheckResult result;
  std::string watched;
  std::vector<std::string> explained;
  for (const Event& event : history.events) {
    if (event.subject == kNoServerCrashed) watched = event.detail;
    if (event.subject != kCrashNote) continue;
    const ServerCrash crash = crash_in(event);
    const std::string finding = fmt::format("{} at {}: {}", crash.node, history.when(event.at), crash.what);
    if (const Window* const cause = causes.of(crash, event.at)) {
      explained.push_back(fmt::format("allowed after {}: {}", cause->what, finding));
      continue;
    }
    add_finding(result, finding);
    const Violation* const earlier = result.violation(ViolationClass::kUnhealthy);
    if (earlier != nullptr && std::ranges::count(earlier->nodes, crash.node) > 0) continue;
    Violation& found = add_violation(result, ViolationClass::kUnhealthy, history, event.at, event.at);
    found.nodes.push_back(crash.node);
    if (found.detail.empty()) found.detail = crash.node + ": " + crash.what;
  }
  result.judgement = result.violations.empty() ? Judgement::kPass : Judgement::kFail;
  result.summary = result.violations.empty() ? "no unexplained panic or exit in " + watched : result.evidence.front();
  for (const std::string& line : explained) add_finding(result, line);
  return result;
}

}  // namespace

std::string crash_note(const ServerCrash& crash) {
  const nlohmann::json fields{
      {"node", crash.node},
      {"what", crash.what},
      {"is_exit", crash.is_exit},
      {"uncertainty_ms", std::chrono::ceil<std::chrono::milliseconds>(crash.uncertainty).count()}};
  return fields.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

Check no_crash_check(PanicExcuses excuses) {
  const auto was_watched = [](const History& history) {
    return std::ranges::any_of(history.events, [](const Event& event) { return event.subject == kNoServerCrashed; });
  };
  return {.name = std::string(kNoServerCrashed),
          .run = [excuses = std::move(excuses)](const History& history) { return check_no_crash(history, excuses); },
          .applies = was_watched};
}

}  // namespace chamber
