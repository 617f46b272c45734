#include "harness/cli/matrix/try_fixes.h"

namespace chamber {
namespace {

struct LocalTrials : AssessedWith {
  // `times` runs of one failure, in a directory of their own.
  Result<std::vector<FailureOutcome>> run_failure(const std::string& failure, const std::vector<std::string>& overrides,
                                                  int times, const std::filesystem::path& out) {
    if (failure.empty() || interrupted()) return std::vector<FailureOutcome>();
    matrix::AssessRequest asked = request;
    asked.failures = {failure};
    asked.overrides = overrides;
    matrix::Plan plan = CHAMBER_TRY(plan_of(asked));
    matrix::repeat(plan, times);
    MatrixOptions own = options;
    own.out = out;
    own.shard = "1/1";
    own.resume = options.resume && std::filesystem::exists(out);
    return outcomes_of(CHAMBER_TRY(run_planned(plan, own)).result, out);
  }

  Result<void> try_fixes(Assessment& all) {
    constexpr int kRuns = 3;
    constexpr std::size_t kMostTrials = 3;
    std::map<std::string, std::vector<FailureOutcome>> baselines;
    std::set<const matrix::CandidateFix*> tried;
    all.trials.emplace();
    for (const AssessFinding& finding : ranked_findings(all.outcomes)) {
      const FailureOutcome& first = *std::ranges::find(all.outcomes, finding.failure, &FailureOutcome::failure);
      for (const matrix::CandidateFix& fix : all.fixes) {
        const auto is_set = [&](const auto& setting) {
          return setting.first + "=" + setting.second == fix.set.front();
        };
        if (!is_for(fix, finding) || std::ranges::any_of(first.settings, is_set) || all.trials->size() == kMostTrials ||
            !tried.insert(&fix).second)
          continue;
        if (!this->options.common.json) fmt::print(stderr, "trying {} for {}\n", fix.write, finding.failure);
        std::vector<FailureOutcome>& before = baselines[finding.failure];
        if (before.empty()) {
          before = CHAMBER_TRY(run_failure(finding.failure, {}, kRuns - 1, folder / "fixes" / finding.failure));
          before.insert(before.begin(), first);
        }
        const std::string out = folder / "fixes" / fmt::format("{}-{}", finding.failure, all.trials->size() + 1);
        FixTrial trial{fix, finding, before, CHAMBER_TRY(run_failure(finding.failure, fix.set, kRuns, out)),
                       CHAMBER_TRY(run_failure(fix.stall, fix.set, 1, out + "-stall"))};
        if (interrupted()) return {};
        all.trials->push_back(std::move(trial));
      }
    }
    return {};
  }
};

}  // namespace

Result<void> try_fixes(Assessment& all, const AssessedWith& with) {
  CHAMBER_CHECK(LocalTrials{with}.try_fixes(all));
  if (interrupted()) all.not_tested.emplace_back("the rest of the fixes, because the trial was interrupted");
  if (interrupted() && all.trials && all.trials->empty()) all.trials.reset();
  return {};
}

}  // namespace chamber
