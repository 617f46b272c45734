#include "harness/cli/matrix/matrix_commands.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>

#include "fixtures/servers/surroundings.h"
#include "harness/base/home.h"
#include "harness/base/text.h"
#include "harness/base/whole_file.h"
#include "harness/cli/matrix/assess_cluster.h"
#include "harness/cli/matrix/assess_needs.h"
#include "harness/cli/matrix/matrix_files.h"
#include "harness/cli/matrix/matrix_needs.h"
#include "harness/cli/matrix/matrix_view.h"
#include "harness/cli/results_command.h"
#include "harness/document/parse.h"
#include "harness/document/quantity.h"
#include "harness/document/yaml_name.h"
#include "harness/process/output_directory.h"
#include "harness/process/run_folder.h"
#include "harness/session/cells.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/typed.h"
#include "harness/session/wire_format.h"
#include "matrix/assess/assessment.h"
#include "matrix/environments/choice.h"
#include "matrix/job/job.h"
#include "matrix/job/shard_pod.h"
#include "matrix/merge.h"
#include "matrix/pages.h"
#include "matrix/plan/plan.h"
#include "matrix/plan/print.h"
#include "matrix/plan/scenario_digest.h"
#include "matrix/run/journal.h"
#include "matrix/run/run.h"
#include "reports/assess/assess_report.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/matrix/downtime_report.h"
#include "reports/matrix/matrix_report.h"
#include "reports/tested/tested.h"
#include "scenarios/language/project.h"
#include "scenarios/language/tuning/tuning.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr const char* kPlanFile = "plan.json";
constexpr double kShardSeconds = 600;  // what a job of a CI system is given when nobody says how many there are to be
constexpr int kMostShards = 256;       // of one job in a GitHub workflow
constexpr document::Limits kPlanLimits = {.bytes = 256 << 20};

// A name stands for matrix/<name>.yaml, the team's own first.
Result<fs::path> matrix_file(const std::string& name) {
  fs::path path(name);
  if (document::is_yaml_name(path) || path.extension() == ".json") return path;
  path = CHAMBER_TRY(language::own_or_ours("matrix" / fs::path(name + ".yaml"), "matrix" / fs::path(name + ".yaml")));
  if (std::error_code error; fs::exists(path, error) || error) return path;
  std::vector<std::string> known;
  for (const auto& file : matrix_files()) known.push_back(file.first);
  return fail(ErrorKind::kInput, "there is no matrix {}{}", document::quote(name), document::did_you_mean(name, known));
}

// --environment replaces the matrix's axis. The project's default fills an axis that is not written.
Result<void> choose_environment_axis(const matrix::Environments& environments, const std::string& asked,
                                     matrix::Axes& axes) {
  if (asked.empty() && !axes.environment.front().source.is_default()) return {};
  const auto platform = std::ranges::find_if(axes.substrate, [](const auto& on) { return names_platform(*on); });
  const std::string on = platform == axes.substrate.end() ? kLocal : **platform;
  axes.environment = {{CHAMBER_TRY(matrix::environment_name(environments, asked, on)), {}}};
  return {};
}

Result<matrix::Plan> whole_plan_of(const MatrixOptions& options) {
  const fs::path file = CHAMBER_TRY(matrix_file(options.matrix));
  const std::string text = CHAMBER_TRY(document::read_text(file, kPlanLimits));
  if (file.extension() == ".json") {
    if (options.common.environment.empty()) return matrix::plan_from_json(text, file.string());
    return fail(ErrorKind::kInput, "{} is a saved plan, which has its environments; remove --environment",
                file.string());
  }
  const matrix::Environments environments = CHAMBER_TRY(matrix::all_environments());
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  auto read = CHAMBER_TRY(matrix::read_matrix(text, file.string()));
  CHAMBER_CHECK(choose_environment_axis(environments, options.common.environment, read.axes));
  for (const std::string& warning : axis_warnings(read)) fmt::print(stderr, "warning: {}\n", warning);
  Targets targets;
  const auto why_not = [&](const std::string& platform, const language::Plan& scenario) {
    return why_not_on_platform(platform, scenario, targets);
  };
  const auto no_server = CHAMBER_TRY(real_server_check(options.common.servers));
  matrix::Plan plan = CHAMBER_TRY(matrix::make_plan(read, {environments, catalogue, vocabulary, why_not, no_server}));
  if (plan.cases.empty() && !targets.empty()) {
    return fail(ErrorKind::kInput, "no scenario of {0} fits {1}; `chamber doctor --on {1} --no-cluster` says why",
                plan.matrix, targets.begin()->first);
  }
  return plan;
}

Result<matrix::Plan> plan_of(const MatrixOptions& options) {
  matrix::Plan plan = CHAMBER_TRY(whole_plan_of(options));
  if (options.retries) plan.retries = *options.retries;
  std::map<std::string, std::vector<std::string>> only;
  for (const std::string& text : options.only) {
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos) {
      only["scenario"].push_back(text);
    } else {
      only[text.substr(0, equals)].push_back(text.substr(equals + 1));
    }
  }
  CHAMBER_CHECK(matrix::keep_only(plan, only));
  if (options.times > 1 && std::ranges::any_of(plan.cases, [](const matrix::Case& test) { return test.round > 1; }))
    return fail(ErrorKind::kInput, "{} already has its repeats; remove --times", options.matrix);
  matrix::repeat(plan, options.times);
  return plan;
}

Result<int> number_of(std::string_view text, int least, const std::string& what) {
  if (const auto number = text::number<int>(text); number && *number >= least) return *number;
  return fail(ErrorKind::kInput, "{} is '{}'; expected a number from {}", what, text, least);
}

// Exit code 4, as a run of the matrix would have, when a case cannot run.
Result<int> check_plan(const matrix::Plan& made, const CommonOptions& common) {
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  Targets targets;
  json not_run = json::array();
  std::string text = matrix::omissions_text(made);
  for (const matrix::Case& test : made.cases) {
    const auto why = test.cannot ? test.cannot : why_not_here(test, catalogue, common, targets);
    if (!why) continue;
    not_run.push_back({{"id", test.id}, {"why", *why}});
    text += fmt::format("{}: {}\n", test.id, escape_terminal(*why));
  }
  text += fmt::format("{}: {} of {} cases can run on this machine\n", made.matrix, made.cases.size() - not_run.size(),
                      made.cases.size());
  if (common.json) {
    json all = {{"matrix", made.matrix}, {"cases", made.cases.size()}, {"not_run", not_run}};
    all["left_out"] = json(matrix::to_json(made).at("plan").at("left_out"));
    all["overridden"] = json::object();
    for (const matrix::Case& test : made.cases) {
      if (!test.overridden.empty()) all["overridden"][test.id] = test.overridden_lines();
    }
    text = all.dump(2, ' ', false, json::error_handler_t::replace) + "\n";
  }
  std::fputs(text.c_str(), stdout);
  return not_run.empty() && !made.cases.empty() ? 0 : 4;
}

Result<int> plan(const MatrixOptions& options) {
  const matrix::Plan made = CHAMBER_TRY(plan_of(options));
  if (options.check) return check_plan(made, options.common);
  const int shards = options.shards > 0 ? options.shards : matrix::shards_for(made, kShardSeconds, kMostShards);
  std::string text;
  if (options.format == "json" || options.common.json) {
    text = matrix::to_json(made).dump(2) + "\n";
  } else if (options.format == "github") {
    text = matrix::plan_for_github(made, shards);
  } else if (options.format == "gitlab") {
    text = matrix::plan_for_gitlab(made, shards);
  } else if (options.format == "table") {
    text = matrix::plan_table(made);
  } else {
    return fail(ErrorKind::kInput, "there is no format '{}'; use table, json, github or gitlab", options.format);
  }
  std::fputs(text.c_str(), stdout);
  return 0;
}

std::vector<std::string> runner_of(const MatrixOptions& options) {
  if (!options.runner.empty()) return {fs::absolute(options.runner).string()};
  // A case's arguments have its environment already.
  return program_with(options.common, {"run", "--environment", matrix::kAsWritten});
}

Result<void> write_reports(matrix::MatrixResult& result, const fs::path& folder) {
  matrix::look_for_pages(result, folder);
  return write_matrix_reports(result, folder);
}

void print_result(const matrix::MatrixResult& result, const fs::path& folder, const CommonOptions& common) {
  if (common.json) return fmt::print("{}", render_matrix_json(result));
  Document tested;
  what_was_tested(result.cases).add_to(tested, true);
  fmt::print("{}\n{}", to_terminal(tested), downtime_for_terminal(result));
  for (const matrix::LeftOut& group : result.left_out) {
    std::fputs(fmt::format("{:13} {}\n", "left out", escape_terminal(group.text())).c_str(), stdout);
  }
  for (const CauseGroup& group : group_by_cause(result)) {
    std::fputs(
        fmt::format("{:13} {} × {}\n", to_string(group.status), group.cases.size(), escape_terminal(group.why)).c_str(),
        stdout);
  }
  const CaseNames names(result);
  for (const std::string& note : matrix_notices(result, names))
    std::fputs(fmt::format("! {}\n", escape_terminal(note)).c_str(), stdout);
  if (const std::string shared = names.shared_text(); !shared.empty()) std::puts(escape_terminal(shared).c_str());
  std::fputs(fmt::format("{}: {}\nreport: {}\n", result.matrix, cases_text(result), (folder / kMatrixHtmlFile).string())
                 .c_str(),
             stdout);
}

Result<matrix::Plan> saved_plan(const fs::path& folder) {
  const fs::path file = folder / kPlanFile;
  return matrix::plan_from_json(CHAMBER_TRY(document::read_text(file, kPlanLimits)), file.string());
}

// What was done before counts only for the same cases with the same scenarios. The folder of a matrix whose runner was
// killed has no plan; its journal knows the plan's digest.
Result<void> require_same_plan(const fs::path& folder, const matrix::Plan& now) {
  if (!fs::exists(folder / kPlanFile)) return {};
  const matrix::Plan before = CHAMBER_TRY(saved_plan(folder));
  if (before.digest() == now.digest()) return {};
  return fail(ErrorKind::kInput,
              "{0} was started with another plan: {1}; name another directory with --out, or continue its plan: "
              "chamber matrix run {0}/{2} --resume --out {0}",
              folder.string(), matrix::difference(before, now), kPlanFile);
}

void print_setups(const matrix::Plan& made, const language::Catalogue& catalogue, const CommonOptions& common) {
  if (common.json) return;
  for (const std::string& setup : setups_of_cases(made, catalogue))
    fmt::print(stderr, "The test's own servers run with {}.\n", escape_terminal(setup));
}

Result<int> run_cases(const matrix::Plan& made, const MatrixOptions& options) {
  const auto [result, out] = CHAMBER_TRY(run_planned(made, options));
  print_result(result, out, options.common);
  if (result.interrupted) fmt::print(stderr, "interrupted; --out {} --resume goes on\n", out.string());
  return result.exit_code();
}

// A plan is also made for other machines, so what only this one lacks is a warning with --plan-only.
Result<void> check_measurement(const matrix::Plan& made, const MatrixOptions& options,
                               const language::Catalogue& catalogue) {
  if (options.jobs != "auto") CHAMBER_TRY(number_of(options.jobs, 1, "--jobs"));
  std::set<std::string> warnings;
  Targets targets;
  for (const matrix::Case& test : made.cases) {
    if (test.round != 1) continue;
    for (std::string& warning : CHAMBER_TRY(case_warnings(test, catalogue))) warnings.insert(std::move(warning));
    if (!options.runner.empty()) continue;
    if (!options.plan_only) {
      CHAMBER_CHECK(can_carry(test, catalogue, options.common, targets));
    } else if (const auto why = why_not_here(test, catalogue, options.common, targets)) {
      warnings.insert("this machine would refuse to run it: " + *why);
    }
  }
  for (const std::string& warning : warnings) fmt::print(stderr, "warning: {}\n", escape_terminal(warning));
  return {};
}

Result<int> run_measurement(const MatrixOptions& options) {
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  const matrix::Environments environments = CHAMBER_TRY(matrix::all_environments());
  matrix::MeasureRequest request = options.measure;
  request.environment_name =
      CHAMBER_TRY(matrix::environment_name(environments, options.common.environment, request.on));
  request.environment = environments.environments.at(request.environment_name);
  const matrix::Plan made = CHAMBER_TRY(matrix::plan_measurement(request, catalogue, language::standard_vocabulary()));
  const ShardOf shard = CHAMBER_TRY(shard_of(options.shard));
  if (attaches_to_platform(made))
    return fail(ErrorKind::kInput, "measure needs cells; use --on local, kind or a platform file");
  if (shard.of > options.measure.times) {
    return fail(ErrorKind::kInput, "--shard is {}, but each shard runs whole rounds; use at most {} shards",
                options.shard, options.measure.times);
  }
  CHAMBER_CHECK(check_measurement(made, options, catalogue));
  if (options.plan_only) {
    print_setups(made, catalogue, options.common);
    fmt::print("{}", options.common.json ? matrix::to_json(made).dump(2) + "\n" : matrix::plan_table(made));
    return 0;
  }
  const std::vector<std::size_t> mine = matrix::shard_cases(made, shard.shard, shard.of);
  double expected_s = 0;
  for (const std::size_t index : mine) expected_s += made.cases[index].estimate.seconds;
  fmt::print(stderr, "{} of {}, about {} in all{}\n", plural(mine.size(), "run"),
             plural(made.cases.size() / static_cast<std::size_t>(options.measure.times), "variant"),
             seconds_text(expected_s),
             options.measure.on == kLocal ? "" : ", or more if the servers have longer timeouts");
  return run_cases(made, options);
}

Result<Duration> duration_of_option(const std::string& text, std::string_view option) {
  const auto duration = document::parse_duration(text);
  if (!duration) return fail(ErrorKind::kInput, "{}: {}", option, duration.error());
  return *duration;
}

Result<int> run_as_job(const MatrixOptions& options) {
  if (!options.common.servers.empty()) {
    return fail(ErrorKind::kInput, "--server names a path on this machine; put the server into the image instead");
  }
  if (options.jobs != "auto") CHAMBER_TRY(number_of(options.jobs, 1, "--jobs"));
  const matrix::Plan made = CHAMBER_TRY(plan_of(options));
  if (made.cases.empty()) return fail(ErrorKind::kInput, "{} has no cases", made.matrix);
  matrix::JobOptions job{
      .settings = options.job.settings,
      .folder = fs::absolute(options.out.empty() ? new_run_path(options.common.runs, made.matrix) : options.out),
      .project = CHAMBER_TRY(language::own_project()),
      .start_timeout = CHAMBER_TRY(duration_of_option(options.job.start_timeout, "--start-timeout")),
      .interrupted = [] { return interrupted(); }};
  job.settings.jobs = options.jobs;
  job.settings.tuning = servers::Surroundings::of_process().environment[language::kTuningVariable];
  job.settings.lease = CHAMBER_TRY(duration_of_option(options.job.abandon_after, "--abandon-after"));
  const int shards =
      options.shards > 0 ? options.shards : matrix::shards_for(made, kShardSeconds, matrix::kMostJobShards);
  job.settings.shards = std::min(shards, static_cast<int>(made.cases.size()));
  const json manifest = CHAMBER_TRY(matrix::job_manifest(matrix::job_name(made.matrix, "00000000"), job.settings));
  if (options.job.print) {
    std::fputs((manifest.dump(2, ' ', false, json::error_handler_t::replace) + "\n").c_str(), stdout);
    return 0;
  }
  if (options.job.context.empty()) {
    return fail(ErrorKind::kInput, "name the cluster with --context; chamber never uses kubectl's current context");
  }
  CHAMBER_CHECK(check_output_directory(job.folder));
  const auto kubectl = CHAMBER_TRY(kubernetes::Kubectl::find(options.job.context));
  matrix::MatrixResult result = CHAMBER_TRY([&] {
    MatrixView view(options.common.json ? ProgressStyle::kQuiet : default_progress_style(), made);
    return matrix::run_job(made, kubectl, job, view);
  }());
  CHAMBER_CHECK(write_reports(result, job.folder));
  print_result(result, job.folder, options.common);
  keep_results(options.common, job.folder);
  return result.exit_code();
}

// A directory in which cases ran also has their plan, or their journal if the runner was killed. In a copy of its
// reports, the runs are still said to be in that directory.
bool holds_merged_result(const fs::path& folder) {
  std::error_code problem;
  if (fs::exists(folder / kPlanFile, problem) || matrix::holds_journal(folder)) return false;
  const auto result = read_matrix_result(folder / kMatrixResultFile);
  const auto ran_here = [](const matrix::CaseResult& one) {
    return !one.attempts.empty() && one.attempts.front().folder.starts_with("cells/");
  };
  return result && fs::exists(folder / kMatrixHtmlFile, problem) && std::ranges::none_of(result->cases, ran_here);
}

// The shards of an assessment get its page too. Returns whether they were such.
Result<bool> write_merged_assessment(const matrix::MatrixResult& merged, const fs::path& out) {
  const auto is_standard = [](const matrix::CaseResult& test) {
    return !test.values.empty() && test.values.back().starts_with(matrix::kAssessFamily);
  };
  if (merged.matrix != "assess" || !std::ranges::all_of(merged.cases, is_standard)) return false;
  Assessment all = stored_assessment(merged, out);
  all.not_tested.insert_range(all.not_tested.begin(), not_tested_in(merged, CHAMBER_TRY(language::Catalogue::open())));
  CHAMBER_CHECK(write_assessment(all, out));
  return true;
}

Result<int> merge(const MatrixOptions& options) {
  if (options.in.empty()) return fail(ErrorKind::kInput, "name the directories of the shards to merge");
  const fs::path out = fs::absolute(options.out.empty() ? "merged" : options.out);
  // The plan comes with the shards, so that what they ran is what is asked for.
  const matrix::Plan plan = CHAMBER_TRY(saved_plan(options.in.front()));
  std::vector<matrix::ShardResult> shards;
  for (const fs::path& folder : options.in) {
    const matrix::Plan own = fs::exists(folder / kPlanFile) ? CHAMBER_TRY(saved_plan(folder)) : plan;
    if (own.digest() != plan.digest()) {
      return fail(ErrorKind::kInput, "{} and {} are not shards of one plan: {}", options.in.front().string(),
                  folder.string(), matrix::difference(plan, own));
    }
    const fs::path file = folder / kMatrixResultFile;
    shards.push_back(
        {file.string(), fs::relative(fs::absolute(folder), out).string(), CHAMBER_TRY(read_matrix_result(file))});
  }
  matrix::MatrixResult merged = CHAMBER_TRY(matrix::merge(plan, std::move(shards)));
  CHAMBER_CHECK(create_output_directory(out, holds_merged_result));
  CHAMBER_CHECK(write_reports(merged, out));
  const bool is_assessment = CHAMBER_TRY(write_merged_assessment(merged, out));
  print_result(merged, out, options.common);
  if (is_assessment && !options.common.json) fmt::print("findings: {}\n", (out / "assess.html").string());
  return merged.exit_code();
}

}  // namespace

Result<RanMatrix> run_planned(const matrix::Plan& made, const MatrixOptions& options) {
  const ShardOf shard = CHAMBER_TRY(shard_of(options.shard));
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  const fs::path out = fs::absolute(options.out.empty() ? new_run_path(options.common.runs, made.matrix) : options.out);
  if (!options.assess.has_checked_out) CHAMBER_CHECK(check_output_directory(out, matrix::holds_journal));
  if (options.resume) CHAMBER_CHECK(require_same_plan(out, made));
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  const matrix::ScenarioDigests digests(catalogue, vocabulary);
  const fs::path costs_file = options.costs.empty() ? options.common.runs / "costs.json" : options.costs;
  matrix::Costs costs = matrix::Costs::load(costs_file);
  matrix::RunOptions running{
      .folder = out,
      .shard = shard.shard,
      .of = shard.of,
      .resume = options.resume,
      .stop_at_first_failure = options.fail_fast,
      .runner = runner_of(options),
      .host = program_with(options.common, {"up", "--attached", "--environment", matrix::kAsWritten}),
      .environment = servers::Surroundings::of_process().environment,
      .machine = matrix::this_machine(),
      .costs = costs,
      .cannot = {}};
  running.environment["CHAMBER_RESULTS"] = "none";  // the matrix keeps them, and knows more of them
  if (options.jobs != "auto") running.jobs = CHAMBER_TRY(number_of(options.jobs, 1, "--jobs"));
  // Cells that share the CPUs would measure each other.
  if (made.is_measurement && options.jobs == "auto") running.jobs = 1;
  if (attaches_to_platform(made)) running.jobs = 1;
  if (options.cpus > 0) running.machine.cpus = std::min(running.machine.cpus, options.cpus);
  Targets targets;
  // A cluster that is up has carried these failures, and its own memory would count against this machine.
  const bool has_cluster = options.cluster && !options.cluster->kubeconfig().empty();
  if (options.runner.empty() && !has_cluster) {
    // Asked before anything is started; a stand-in for `chamber run` needs nothing of the kind.
    running.cannot = [&](const matrix::Case& test) { return why_not_here(test, catalogue, options.common, targets); };
  }
  running.changed = [&](const matrix::Case& test) { return digests.changed(test); };
  running.interrupted = [] { return interrupted(); };
  running.shared = options.cluster.get();
  running.staggers = options.assess.staggers;
  print_setups(made, catalogue, options.common);
  MatrixView view(options.common.json ? ProgressStyle::kQuiet : default_progress_style(), made);
  if (options.assess.findings_of)
    view.show_findings([&](const matrix::CaseResult& test) { return options.assess.findings_of(test, out); });
  matrix::MatrixResult result = CHAMBER_TRY(matrix::run(made, running, view));
  CHAMBER_CHECK(write_whole(out / kPlanFile, matrix::to_json(made).dump(1)));
  CHAMBER_CHECK(costs.save(costs_file));
  CHAMBER_CHECK(write_reports(result, out));
  keep_results(options.common, out);
  return RanMatrix{std::move(result), out};
}

Result<ShardOf> shard_of(const std::string& text) {
  const std::size_t slash = text.find('/');
  if (slash == std::string::npos) return fail(ErrorKind::kInput, "--shard is '{}'; write it like 2/5", text);
  const ShardOf shard{CHAMBER_TRY(number_of(text.substr(0, slash), 1, "--shard")),
                      CHAMBER_TRY(number_of(text.substr(slash + 1), 1, "--shard"))};
  if (shard.shard > shard.of) return fail(ErrorKind::kInput, "--shard is {}; there are only {}", text, shard.of);
  return shard;
}

Result<std::set<std::string>> extra_servers_of_matrix(const std::string& name, const CommonOptions& common) {
  MatrixOptions options;
  options.common = common;
  options.matrix = name;
  const matrix::Plan made = CHAMBER_TRY(whole_plan_of(options));
  return extra_servers(made, CHAMBER_TRY(language::Catalogue::open()));
}

int matrix_plan_command(const MatrixOptions& options) {
  return finish(plan(options));
}

int matrix_run_command(const MatrixOptions& options) {
  const auto made = plan_of(options);
  return made ? finish(run_cases(*made, options)) : report_error(made.error());
}

int measure_command(const MatrixOptions& options) {
  return finish(run_measurement(options));
}

int matrix_job_command(const MatrixOptions& options) {
  return finish(run_as_job(options));
}

std::optional<int> matrix_shard_command(const std::vector<std::string>& words) {
  if (words.front() != matrix::kShardPodCommand) return std::nullopt;
  install_interrupt_handlers();
  return finish(matrix::run_in_shard_pod(words, [] { return interrupted(); }));
}

int matrix_merge_command(const MatrixOptions& options) {
  return finish(merge(options));
}

}  // namespace chamber
