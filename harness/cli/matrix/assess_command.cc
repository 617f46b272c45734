// `chamber assess`: the standard failures as a matrix, and a further small matrix for each fix that it tries.
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "harness/cell/substrates.h"
#include "harness/cli/commands.h"
#include "harness/cli/matrix/assess_cluster.h"
#include "harness/cli/matrix/assess_fit.h"
#include "harness/cli/matrix/assess_input.h"
#include "harness/cli/matrix/assess_needs.h"
#include "harness/cli/matrix/matrix_commands.h"
#include "harness/cli/matrix/matrix_needs.h"
#include "harness/cli/matrix/try_fixes.h"
#include "harness/session/stand_in_consent.h"
#include "harness/session/wire_format.h"
#include "matrix/assess/assessment.h"
#include "matrix/plan/print.h"
#include "reports/assess/assess_report.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

// For --plan-only. A failure has the name that --only takes.
std::string planned_failures_text(matrix::Plan plan, const language::Catalogue& catalogue) {
  const auto name_of = [](const matrix::Case& test) -> std::string {
    const std::string& scenario = test.values.back();
    return scenario.substr(scenario.find('/') + 1);
  };
  std::size_t widest = 1;
  for (const matrix::Case& test : plan.cases) widest = std::max(widest, name_of(test).size());
  std::string text = "\n";
  double all_s = 0;
  for (const matrix::Case& test : plan.cases) {
    const std::string name = name_of(test);
    const auto entry = std::ranges::find(catalogue.entries(), name, &language::CatalogueEntry::name);
    std::string about = entry == catalogue.entries().end() ? std::string() : entry->about();
    if (test.cannot) {
      about += fmt::format(" (not run: {})", *test.cannot);
    } else {
      all_s += test.estimate.seconds;
    }
    text +=
        fmt::format("{:{}}  {:>7}  {}\n", name, widest, seconds_text(test.estimate.seconds), escape_terminal(about));
  }
  text += fmt::format("\nThat takes about {} if the failures run one after the other.\n", seconds_text(all_s));
  matrix::MatrixResult omissions{.matrix = "", .about = "", .digest = "", .cases = {}};
  omissions.left_out.swap(plan.left_out);
  const std::vector<std::string> not_tested = not_tested_in(omissions, catalogue);
  if (!not_tested.empty()) text += "Not tested:\n";
  for (const std::string& line : not_tested) text += fmt::format("  {}\n", escape_terminal(line));
  return text + matrix::omissions_text(plan);  // only the overridden settings are left for it
}

class Assessor {
 public:
  Assessor(MatrixOptions options, const language::Catalogue& catalogue)
      : options_(std::move(options)), catalogue_(catalogue) {}

  Result<int> run() {
    request_ = CHAMBER_TRY(input_.read(options_));
    CHAMBER_CHECK(fit_to_target(request_, catalogue_, targets_));
    options_.assess.staggers = request_.on == kLocal;
    matrix::Plan plan = CHAMBER_TRY(plan_for_machine());
    if (request_.on == kLocal) matrix::hasten_first_finding(plan);
    if (options_.plan_only) {
      fmt::print("{}",
                 options_.common.json ? matrix::to_json(plan).dump(2) + "\n" : planned_failures_text(plan, catalogue_));
      if (const std::string why = CHAMBER_TRY(matrix::why_no_alert_is_tested(request_));
          !why.empty() && !options_.common.json)
        fmt::print("No alert will be tested, because {}.\n", escape_terminal(why));
      return 0;
    }
    NextCommands commands = CHAMBER_TRY(input_.commands(request_, plan, catalogue_, options_));
    MatrixOptions with_findings = options_;
    with_findings.assess.findings_of = findings_of_case;
    const RanMatrix ran = CHAMBER_TRY(run_planned(plan, with_findings));
    commands.resume = resume_command(options_, ran.folder);
    Assessment assessment = CHAMBER_TRY(assessment_of(ran));
    assessment.commands = std::move(commands);
    CHAMBER_CHECK(write_assessment(assessment, ran.folder));
    if (options_.tries_fixes && !ran.result.interrupted) {
      CHAMBER_CHECK(
          try_fixes(assessment, {request_, options_, [this](const auto& one) { return plan_of(one); }, ran.folder}));
      CHAMBER_CHECK(write_assessment(assessment, ran.folder));
    }
    print(assessment, ran.folder);
    if (options_.cluster) CHAMBER_CHECK(options_.cluster->close());
    return interrupted() ? exit_code_of(ErrorKind::kInterrupted) : ran.result.exit_code();
  }

 private:
  Result<matrix::Plan> plan_for_machine() {
    matrix::Plan plan = CHAMBER_TRY(plan_of(request_));
    if (attaches_to_platform(plan))
      return fail(ErrorKind::kInput, "assess needs cells; use --on local, kind or a platform file");
    CHAMBER_CHECK(keep_selected_failures(plan, options_.only));
    if (plan.cases.empty())
      return fail(ErrorKind::kInput, "no standard failure fits; `chamber doctor --on {}` says why", request_.on);
    options_.cluster = CHAMBER_TRY(AssessCluster::of(request_.on, options_.common, catalogue_));
    if (options_.cluster) plan = CHAMBER_TRY(options_.cluster->arranged(std::move(plan)));
    const Result<void> prepared = prepare_machine(plan, catalogue_, options_, targets_);
    if (prepared) return plan;
    // A platform's alerts are tested unasked, so the lack of Prometheus must not keep its failures from running.
    if (prepared.error().kind() != ErrorKind::kUnavailable || !names_platform(request_.on) ||
        !CHAMBER_TRY(matrix::why_no_alert_is_tested(request_)).empty())
      return std::unexpected(prepared.error());
    request_.lacks_prometheus = true;
    return plan_for_machine();
  }

  static std::vector<std::string> findings_of_case(const matrix::CaseResult& test,
                                                   const std::filesystem::path& folder) {
    const matrix::MatrixResult alone{.matrix = "", .about = "", .digest = "", .cases = {test}};
    std::vector<std::string> lines;
    const Assessment all = stored_assessment(alone, folder);
    for (const AssessFinding& finding : ranked_findings(all.outcomes)) {
      const std::string cause = cause_text(finding, all);
      lines.push_back(finding.text + (cause.empty() ? "" : " " + cause));
    }
    return lines;
  }

  void print(const Assessment& all, const std::filesystem::path& folder) const {
    if (options_.common.json) {
      fmt::print("{}", render_assessment_json(all));
    } else {
      fmt::print("{}report: {}\n", to_terminal(assessment_document(all, true), {isatty(STDOUT_FILENO) != 0}),
                 (folder / "assess.html").string());
      if (!all.commands.save.empty()) {
        fmt::print("To save this as {}:\n  {}\n", names_platform(request_.on) ? "a platform file" : "an environment",
                   escape_terminal(all.commands.save));
      }
    }
    if (!interrupted()) return;
    std::fflush(stdout);
    fmt::print(stderr, "The assessment was interrupted. To go on:\n  {}{}{}\n", escape_terminal(all.commands.resume),
               options_.tries_fixes ? " --try-fixes" : "", options_.common.json ? " --json" : "");
  }

  Result<matrix::Plan> plan_of(const matrix::AssessRequest& request) {
    const auto why_not = [this](const std::string& platform, const language::Plan& scenario) {
      return why_not_on_platform(platform, scenario, targets_);
    };
    // A missing server whose file was named is fetched, and its failures are not left out.
    auto no_server = CHAMBER_TRY(real_server_check(options_.common.servers));
    if (!options_.assess.named.empty() && !request.environment.files.empty()) no_server = {};
    matrix::Plan plan = CHAMBER_TRY(
        matrix::plan_assessment(request, {{}, catalogue_, language::standard_vocabulary(), why_not, no_server}));
    // An ID has the path of the platform file, which for a repository is long and differs in each assessment.
    for (matrix::Case& test : plan.cases) {
      if (options_.assess.has_checked_out)
        test.id = "repository." + test.values.back().substr(matrix::kAssessFamily.size());
    }
    return plan;
  }

  Result<Assessment> assessment_of(const RanMatrix& ran) const {
    Assessment all = stored_assessment(ran.result, ran.folder);
    all.not_tested.insert_range(all.not_tested.begin(), not_tested_in(ran.result, catalogue_));
    if (const std::string why = CHAMBER_TRY(matrix::why_no_alert_is_tested(request_)); !why.empty())
      all.not_tested.push_back(fmt::format("No alert was tested, because {}.", why));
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
  AssessInput input_;
  matrix::AssessRequest request_;
  Targets targets_;
};

}  // namespace

int assess_command(const MatrixOptions& options) {
  const auto catalogue = language::Catalogue::open();
  return catalogue ? finish(Assessor(options, *catalogue).run()) : report_error(catalogue.error());
}

}  // namespace chamber
