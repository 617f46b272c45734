#include "harness/cli/matrix/try_fixes.h"

#include <nlohmann/json.hpp>
#include <ranges>
#include <set>

#include "harness/cli/matrix/assess_cluster.h"
#include "harness/cli/matrix/fix_proposals.h"
#include "harness/document/json_value.h"
#include "harness/session/client/cell_client.h"
#include "reports/assess/chart_fixes.h"
#include "reports/assess/fix_report.h"
#include "reports/format/figures.h"

namespace chamber {
namespace {

// The runs of one round are the cases of one matrix, so that they run side by side.
Result<std::vector<FailureOutcome>> run_trial_round(const std::vector<TrialRun>& runs, const Assessment& all,
                                                    const AssessedWith& with, const std::string& name) {
  if (interrupted()) return std::vector<FailureOutcome>();
  matrix::AssessRequest request = with.request;
  request.failures =
      runs | std::views::transform(&TrialRun::failure) | std::ranges::to<std::set>() | std::ranges::to<std::vector>();
  matrix::Plan plan = CHAMBER_TRY(with.plan_of(request));
  std::vector<std::string> ids(runs.size());
  for (const matrix::Case& usual : std::exchange(plan.cases, {})) {
    for (const auto& [run, id] : std::views::zip(runs, ids)) {
      if (usual.values.back() != std::string(matrix::kAssessFamily) + run.failure) continue;
      matrix::Case& test = plan.cases.emplace_back(usual);
      id = test.id += fmt::format("{}.{}", run.fix ? fmt::format(".fix-{}", *run.fix + 1) : "", run.number);
      test.shares.reset();
      test.arguments.insert(test.arguments.end(), {"--set", "shift=" + run.shift()});
      if (!run.fix) continue;
      test.says.reset();  // it is the digest of the scenario without the fix
      constexpr double kLongestRollOutS = 600;
      test.limit_s += kLongestRollOutS;
      const FixProposal& fix = all.fixes.at(*run.fix);
      for (const std::string& one : fix.overrides) test.arguments.insert(test.arguments.end(), {"--set", one});
      // The run's own report lists the settings with which the servers started.
      const std::string about =
          fmt::format("{} with {}, applied after the servers had started.", run.failure, fix.title);
      test.arguments.insert(test.arguments.end(), {"--set", "about=" + document::Json(about).dump()});
    }
  }
  if (with.options.cluster) plan = CHAMBER_TRY(with.options.cluster->arranged(std::move(plan)));
  MatrixOptions options = with.options;
  options.out = with.folder / name;
  options.shard = "1/1";
  options.fail_fast = false;
  options.resume = options.resume && std::filesystem::exists(options.out);
  // A later comparison would take a run with a fix for one of the team's own configuration.
  options.common.results = "none";
  const RanMatrix ran = CHAMBER_TRY(run_planned(plan, options));
  std::vector<FailureOutcome> outcomes;
  if (ran.result.interrupted) return outcomes;
  matrix::MatrixResult one = ran.result;
  for (const auto& [run, id] : std::views::zip(runs, ids)) {
    const auto test = std::ranges::find(ran.result.cases, id, &matrix::CaseResult::id);
    if (test == ran.result.cases.end()) return fail(ErrorKind::kHarness, "the trial has no run of {}", run.failure);
    one.cases = {*test};
    FailureOutcome& outcome = outcomes.emplace_back(outcomes_of(one, ran.folder).at(0));
    read_back_chart_fixes(all.outcomes, all.fixes, run, outcome);
    if (!outcome.link.empty()) outcome.link.insert(0, name + "/");
  }
  return outcomes;
}

}  // namespace

Result<std::vector<FixProposal>> fixes_that_apply(const Assessment& all, const matrix::AssessRequest& request) {
  return proposals_for(all.outcomes, request);
}

Result<void> try_fixes(Assessment& all, const AssessedWith& with) {
  std::vector<std::string> fitting;
  for (const matrix::Case& test : CHAMBER_TRY(with.plan_of(with.request)).cases)
    fitting.push_back(test.values.back().substr(matrix::kAssessFamily.size()));
  std::ranges::sort(fitting);
  all.fixes.clear();
  // A trial takes longer than the assessment, so each server gets only a few.
  constexpr int kMostTrials = 3;
  std::map<std::string, int> trials;
  for (FixProposal& fix : CHAMBER_TRY(proposals_for(all.outcomes, with.request, fitting))) {
    if (++trials[fix.failure.substr(0, fix.failure.find('-'))] <= kMostTrials) {
      all.fixes.push_back(std::move(fix));
    } else {
      all.not_tested.push_back(fmt::format("the fix {}, because {} others came first; --only {} --try-fixes tries it",
                                           fix.title, kMostTrials, fix.failure));
    }
  }
  int round = 0;
  return try_proposals(all, with.folder, [&](const std::vector<TrialRun>& runs) {
    ++round;
    if (!with.options.common.json) {
      for (const auto& [index, fix] : std::views::enumerate(all.fixes)) {
        if (round == 1) fmt::print(stderr, "fix {}: {}, for {}\n", index + 1, fix.title, fix.failure);
      }
      fmt::print(stderr, "round {} of the trials has {}\n", round, plural(runs.size(), "run"));
    }
    return run_trial_round(runs, all, with, fmt::format("fixes/round-{}", round));
  });
}

}  // namespace chamber
