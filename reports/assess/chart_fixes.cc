#include "reports/assess/chart_fixes.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

#include "matrix/matrix.h"
#include "reports/assess/chart_causes.h"

namespace chamber {
namespace {

FixProposal::Instruction chart_instruction(const Weakness::Edit& edit) {
  if (!edit.is_patch)
    return {.label = "Values", .text = "Merge this into " + edit.place + ":", .snippet = edit.snippet};
  return {.label = "Patch", .text = edit.advice + " As a patch for kustomize:", .snippet = edit.snippet};
}

}  // namespace

std::vector<FixProposal> chart_fixes(const std::vector<FailureOutcome>& assessed,
                                     const std::vector<std::string>& fitting) {
  std::vector<FixProposal> fixes;
  for (const AssessFinding& finding : ranked_findings(assessed)) {
    if (!finding.weakness || finding.weakness->edit.set.empty()) continue;
    const Weakness& weakness = *finding.weakness;
    const std::vector<std::string> set{weakness.edit.set};
    if (std::ranges::contains(fixes, set, &FixProposal::set)) continue;
    // The first failure of a weakness is one of its own server.
    const std::string server = weakness.failures.front().substr(0, weakness.failures.front().find('-') + 1);
    const auto is_of_server = [&](const std::string& failure) {
      return failure.starts_with(server) || std::ranges::any_of(weakness.failures, [&](const std::string& pattern) {
               return matrix::fits_pattern(pattern, failure);
             });
    };
    FixProposal fix{.title = fmt::format("{}: {}", weakness.edit.key, weakness.value),
                    .failure = finding.failure,
                    .set = set,
                    .instructions = {chart_instruction(weakness.edit)},
                    .overrides = set};
    std::ranges::copy_if(assessed | std::views::transform(&FailureOutcome::failure), std::back_inserter(fix.failures),
                         is_of_server);
    std::ranges::copy_if(fitting, std::back_inserter(fix.not_tried), [&](const std::string& failure) {
      return is_of_server(failure) && !std::ranges::contains(fix.failures, failure);
    });
    fixes.push_back(std::move(fix));
  }
  return fixes;
}

void read_back_chart_fixes(const std::vector<FailureOutcome>& assessed, const std::vector<FixProposal>& fixes,
                           const TrialRun& run, FailureOutcome& outcome) {
  const auto first = std::ranges::find(assessed, run.failure, &FailureOutcome::failure);
  if (first == assessed.end() || !outcome.no_verdict.empty()) return;
  for (const RunRecord::Platform::Fact& warning : first->remarks) {
    if (!warning.weakness) continue;
    const Weakness& weakness = *warning.weakness;
    const auto cure = std::ranges::find(fixes, std::vector{weakness.edit.set}, &FixProposal::set);
    // The cluster need not have the releases of other servers.
    if (cure == fixes.end() || !std::ranges::contains(cure->failures, run.failure)) continue;
    const bool is_wanted = run.fix && std::cmp_equal(*run.fix, cure - fixes.begin());
    if (is_wanted != has_weakness(outcome, weakness)) continue;
    outcome.no_verdict =
        fmt::format("not counted: {} {} in the cluster {} `{}: {}`", weakness.edit.kind, weakness.edit.name,
                    is_wanted ? "did not have" : "still had", weakness.field, weakness.value);
  }
}

}  // namespace chamber
