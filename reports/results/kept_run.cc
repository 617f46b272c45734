#include "reports/results/kept_run.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "harness/document/timestamp.h"
#include "matrix/digest.h"
#include "matrix/run/outcome.h"
#include "reports/gate/versions.h"
#include "reports/matrix/measured.h"

namespace chamber::results {
namespace {

using matrix::Attempt;
using nlohmann::json;

std::string digest_of(std::initializer_list<std::string> parts) {
  matrix::Digest digest;
  for (const std::string& part : parts) digest.add(part);
  return digest.text();
}

KeptRun run_of(const Attempt& attempt, const std::string& scenario, const std::string& folder,
               const std::string& release) {
  KeptRun run{.id = run_id(attempt.facts), .case_id = "", .attempt = attempt.number, .scenario = scenario};
  run.case_id = run.id;
  run.started = attempt.started;
  run.status = to_string(attempt.status);
  run.why = is_only_measured(attempt) ? std::string(kMeasuredReason) : attempt.why;
  run.release = release;
  run.versions = versions_line(attempt.facts.engines);
  run.bring_up_s = attempt.facts.bring_up_s;
  run.load_s = attempt.facts.load_s;
  run.command = attempt.facts.command;
  run.folder = folder;
  run.machine = attempt.facts.machine;
  run.figures = figures_of(scenario, attempt.facts);
  for (const Measured& figure : run.figures) {
    const auto& budgets = attempt.facts.budgets;
    const auto found =
        std::find_if(budgets.begin(), budgets.end(), [&](const auto& one) { return one.name == figure.name; });
    run.budgets.push_back(found == budgets.end() ? std::nullopt : std::optional(found->limit));
  }
  return run;
}

std::string value_of(const matrix::MatrixResult& result, const matrix::CaseResult& test, const std::string& axis) {
  const auto found = std::find(result.axes.begin(), result.axes.end(), axis);
  return found == result.axes.end() ? "" : test.values.at(static_cast<std::size_t>(found - result.axes.begin()));
}

std::vector<KeptRun> runs_of_matrix(const matrix::MatrixResult& result, const std::string& folder,
                                    const std::string& release) {
  std::vector<KeptRun> runs;
  for (const matrix::CaseResult& test : result.cases) {
    if (value_of(result, test, "system") == "broken") continue;
    const std::string scenario = value_of(result, test, "scenario");
    for (const Attempt& attempt : test.attempts) {
      if (attempt.facts.is_broken_on_purpose()) continue;
      KeptRun run = run_of(attempt, scenario.empty() ? test.id : scenario,
                           attempt.folder.empty() ? "" : folder + "/" + attempt.folder, release);
      // One that got no further has no identity of its own.
      if (attempt.facts.command.empty()) run.id = digest_of({result.digest, test.id, attempt.started});
      run.case_id = digest_of({result.digest, test.id, test.attempts.front().started});
      run.environment = value_of(result, test, "environment");
      run.configuration = value_of(result, test, "configuration");
      run.variant = test.attempts.back().facts.setup.with_tuning(test.variant);
      run.phase = value_of(result, test, "phase");
      run.substrate = value_of(result, test, "substrate");
      runs.push_back(std::move(run));
    }
  }
  return runs;
}

Result<std::vector<KeptRun>> with_times_in_utc(std::vector<KeptRun> runs, const std::string& file) {
  for (KeptRun& run : runs) {
    if (run.started.empty()) continue;
    const std::optional<std::string> started = document::in_utc(run.started);
    if (!started)
      return fail(ErrorKind::kInput, "{}: `started` is '{}'; expected a time such as 2026-12-31T12:00:00Z", file,
                  run.started);
    run.started = *started;
  }
  return runs;
}

}  // namespace

std::string run_id(const matrix::Facts& facts) {
  return digest_of({facts.identity()});
}

Result<std::vector<KeptRun>> runs_of(const json& result, const std::string& file, const std::string& release) {
  const std::string folder = std::filesystem::path(file).parent_path().string();
  if (is_run_result(result)) {
    const RunResult given = CHAMBER_TRY(run_result_from_json(result, file));
    const Attempt attempt = matrix::attempt_of(given);
    if (attempt.facts.is_broken_on_purpose() || given.run.partial_from) return std::vector<KeptRun>();
    const std::string& family = given.run.scenario.family;
    const std::string& name = given.run.scenario.name;
    KeptRun kept = run_of(attempt, family.empty() ? name : family + "/" + name, folder, release);
    kept.variant = given.run.setup.variant();
    kept.environment = given.run.setup.environment;
    kept.substrate = given.run.substrate;
    return with_times_in_utc({std::move(kept)}, file);
  }
  return with_times_in_utc(runs_of_matrix(CHAMBER_TRY(matrix::matrix_result_from_json(result, file)), folder, release),
                           file);
}

}  // namespace chamber::results
