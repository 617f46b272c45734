// `chamber assess`: the standard failures as a matrix, and a further small matrix for each fix that it tries.
#include <unistd.h>

#include "harness/cell/substrates.h"
#include "harness/cli/commands.h"
#include "harness/cli/matrix/matrix_commands.h"
#include "harness/cli/matrix/matrix_needs.h"
#include "harness/cli/matrix/try_fixes.h"
#include "harness/session/stand_in_consent.h"
#include "harness/session/wire_format.h"
#include "matrix/assess/assessment.h"
#include "matrix/environments/choice.h"
#include "matrix/plan/print.h"
#include "reports/assess/assess_report.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

class Assessor {
 public:
  Assessor(MatrixOptions options, const language::Catalogue& catalogue)
      : options_(std::move(options)), catalogue_(catalogue) {}

  Result<int> run() {
    const matrix::Environments environments = CHAMBER_TRY(matrix::all_environments());
    request_.on = options_.measure.on;
    request_.environment_name =
        CHAMBER_TRY(matrix::environment_name(environments, options_.common.environment, request_.on));
    request_.environment = environments.environments.at(request_.environment_name);
    matrix::Plan plan = CHAMBER_TRY(plan_of(request_));
    if (attaches_to_platform(plan))
      return fail(ErrorKind::kInput, "assess needs cells; use --on local, kind or a platform file");
    for (const std::string& pattern : in_family(options_.only)) {
      const auto is_it = [&](const matrix::Case& test) { return matrix::fits_pattern(pattern, test.values.back()); };
      if (std::ranges::none_of(plan.cases, is_it))
        return fail(ErrorKind::kInput, "--only {}: no failure that fits has this name; --plan-only lists them",
                    pattern);
    }
    if (!options_.only.empty()) CHAMBER_CHECK(matrix::keep_only(plan, {{"scenario", in_family(options_.only)}}));
    if (plan.cases.empty())
      return fail(ErrorKind::kInput, "no standard failure fits; `chamber doctor --on {}` says why", request_.on);
    if (options_.plan_only) {
      fmt::print("{}", options_.common.json ? matrix::to_json(plan).dump(2) + "\n" : matrix::plan_table(plan));
      return 0;
    }
    const RanMatrix ran = CHAMBER_TRY(run_planned(plan, options_));
    Assessment assessment = CHAMBER_TRY(assessment_of(ran));
    CHAMBER_CHECK(write_assessment(assessment, ran.folder));
    if (options_.tries_fixes && !ran.result.interrupted) {
      CHAMBER_CHECK(
          try_fixes(assessment, {request_, options_, [this](const auto& one) { return plan_of(one); }, ran.folder}));
      CHAMBER_CHECK(write_assessment(assessment, ran.folder));
    }
    if (options_.common.json) {
      fmt::print("{}", render_assessment_json(assessment));
    } else {
      fmt::print("{}report: {}\n", to_terminal(assessment_document(assessment, true), {isatty(STDOUT_FILENO) != 0}),
                 (ran.folder / "assess.html").string());
    }
    if (!interrupted()) return ran.result.exit_code();
    fmt::print(stderr, "interrupted; --out {} --resume goes on\n", ran.folder.string());
    return exit_code_of(ErrorKind::kInterrupted);
  }

 private:
  static std::vector<std::string> in_family(std::vector<std::string> patterns) {
    for (std::string& one : patterns) {
      if (!one.contains('/')) one.insert(0, matrix::kAssessFamily);
    }
    return patterns;
  }

  Result<matrix::Plan> plan_of(const matrix::AssessRequest& request) {
    const auto why_not = [this](const std::string& platform, const language::Plan& scenario) {
      return why_not_on_platform(platform, scenario, targets_);
    };
    return matrix::plan_assessment(request, {{},
                                             catalogue_,
                                             language::standard_vocabulary(),
                                             why_not,
                                             CHAMBER_TRY(real_server_check(options_.common.servers))});
  }

  Result<Assessment> assessment_of(const RanMatrix& ran) const {
    Assessment all{outcomes_of(ran.result, ran.folder), what_was_tested(ran.result.cases), ran.result};
    for (const matrix::LeftOut& group : ran.result.left_out) all.not_tested.push_back(group.text());
    // A setting that no failure took.
    for (const std::string& line :
         ran.result.cases.empty() ? std::vector<std::string>() : ran.result.cases[0].overridden) {
      const auto has_it = [&](const matrix::CaseResult& test) { return std::ranges::contains(test.overridden, line); };
      if (std::ranges::all_of(ran.result.cases, has_it)) all.not_tested.push_back(line);
    }
    if (ran.result.of > 1) all.not_tested.push_back(fmt::format("the failures outside shard {}", options_.shard));
    all.fixes = CHAMBER_TRY(fixes_that_apply(all, request_));
    all.places = CHAMBER_TRY(matrix::places_of_settings(request_));
    for (const auto& [kind, files] : request_.environment.files) {
      const std::string& file = all.files[kind] = *files.front();
      const auto is_it = [&](const std::string& line) { return line.starts_with(file); };
      if (std::ranges::none_of(all.tested.files, is_it))
        all.not_tested.push_back(file + ": no failure that ran uses it");
    }
    return all;
  }

  MatrixOptions options_;
  const language::Catalogue& catalogue_;
  matrix::AssessRequest request_;
  Targets targets_;
};

}  // namespace

int assess_command(const MatrixOptions& options) {
  const auto catalogue = language::Catalogue::open();
  return catalogue ? finish(Assessor(options, *catalogue).run()) : report_error(catalogue.error());
}

}  // namespace chamber
