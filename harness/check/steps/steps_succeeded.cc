#include "harness/check/steps/steps_succeeded.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <sstream>

#include "harness/check/evidence.h"
#include "harness/check/steps/step_notes.h"
#include "harness/check/violations.h"

namespace chamber {
namespace {

CheckResult check_steps(const History& history, std::size_t planned) {
  CheckResult result;
  std::set<std::size_t> ran;
  for (const StepNote& note : step_notes(history)) {
    if (note.fault) ran.insert(*note.fault);
    if (note.has_succeeded()) continue;
    const std::string finding =
        fmt::format("{} at {} {}{}: {}", note.title(), history.when(note.start), note.exit_code ? "failed" : "hung",
                    note.tries > 1 ? fmt::format(" after {} tries", note.tries) : "", note.summary);
    std::vector<std::string> lines;
    std::istringstream output(note.output);
    for (std::string line; std::getline(output, line);) lines.push_back(line);
    add_finding(result, finding, lines);
    add_violation(result, ViolationClass::kOther, history, note.start, note.start + note.took);
    if (result.summary.empty()) result.summary = finding;
  }
  result.operations = ran.size();
  if (!result.violations.empty()) {
    result.judgement = Judgement::kFail;
  } else if (ran.size() < planned) {
    result.summary = fmt::format("only {} of {} steps ran", ran.size(), planned);
    result.undecided = Undecided::kFaultNotProven;
  } else {
    result.judgement = Judgement::kPass;
    result.summary = planned == 1 ? "the step exited with 0" : fmt::format("all {} steps exited with 0", planned);
  }
  return result;
}

// Whether the lost login can be the cause of everything that the check found.
bool is_explained_by(const LostLoginNote& lost, const CheckResult& result, const History& history) {
  const CheckName name(result.check);
  const auto is_of_component = [&](const std::string& word) {
    return word == lost.component || word.starts_with(lost.component + ".") || word.starts_with(lost.component + "-");
  };
  if (!name.kind->has(CheckKind::kRunsCommands) && !name.subject.empty() && !is_of_component(name.subject))
    return false;
  return std::ranges::all_of(result.violations, [&](const Violation& found) {
    // The step that took it away has the same start, and still had the login.
    const bool is_later = !found.from || history.origin + *found.from > lost.since;
    return is_later && std::ranges::all_of(found.nodes, is_of_component);
  });
}

}  // namespace

Check steps_succeeded_check(std::size_t planned) {
  return {kStepsSucceeded, [planned](const History& history) { return check_steps(history, planned); }};
}

Check unless_login_lost(Check check) {
  const CheckKind& kind = *CheckName(check.name).kind;
  if (!kind.has(CheckKind::kNeedsLogin) && !kind.has(CheckKind::kRunsCommands)) return check;
  check.run = [run = check.run, name = check.name](const History& history) {
    CheckResult result = run(history);
    result.check = name;
    for (const LostLoginNote& lost : lost_logins(history)) {
      if (result.judgement == Judgement::kPass || !is_explained_by(lost, result, history)) continue;
      result.evidence.insert(result.evidence.begin(), "without the login: " + result.summary);
      result.judgement = Judgement::kInconclusive;
      result.summary = lost.why;
      result.violations.clear();
      break;
    }
    return result;
  };
  return check;
}

}  // namespace chamber
