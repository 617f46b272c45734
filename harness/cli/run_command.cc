// `chamber run`: a scenario in a cell of its own, or in one that lives.
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "fixtures/substrates/kind/cluster/cluster.h"
#include "harness/cli/commands.h"
#include "harness/cli/environment/environment_lines.h"
#include "harness/cli/results_command.h"
#include "harness/session/attach/attached_run.h"
#include "harness/session/cells.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/origin/find_setup.h"
#include "harness/session/plan_run.h"
#include "harness/session/platform/team_platform.h"
#include "harness/session/progress.h"
#include "harness/session/real_timing.h"
#include "harness/session/target.h"
#include "harness/session/typed.h"
#include "matrix/environments/choice.h"
#include "scenarios/language/catalogue.h"
#include "scenarios/language/name_remark.h"
#include "scenarios/language/plan.h"
#include "scenarios/language/steps/step_list.h"
#include "scenarios/language/times/stretch.h"
#include "scenarios/language/tuning/tuning.h"
#include "scenarios/runner/checks_of.h"
#include "scenarios/words/cell_stack.h"
#include "scenarios/words/warnings.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

Result<Stack> stack_of_cell(const RunOptions& options) {
  const fs::path cell = CHAMBER_TRY(find_cell(options.common.runs, options.in));
  CellConnection connection = CHAMBER_TRY(CellConnection::to(cell));
  const json answer = CHAMBER_TRY(connection.command({{"do", "stack"}}));
  return stack_from_json(answer.at("stack"));
}

// Sets the --on that made the cell, and returns the values of --set that changed its charts. The run may repeat those.
Result<std::vector<std::string>> take_substrate_of_cell(RunOptions& options) {
  const fs::path cell = CHAMBER_TRY(find_cell(options.common.runs, options.in));
  const std::optional<TeamPlatform> platform = CHAMBER_TRY(platform_in(cell));
  options.on = fs::exists(cell / kind::kKubeconfig) ? kKind : kLocal;
  std::vector<std::string> values;
  if (!platform || platform->is_built_in) return values;
  options.on = fs::proximate(platform->path).string();
  for (const std::string& value : platform->chart_values) values.push_back("values." + value);
  std::erase_if(options.overrides, [&](const std::string& one) { return std::ranges::contains(values, one); });
  return values;
}

Result<std::vector<std::string>> timing_overrides(const RunOptions& options, const language::Plan& plan) {
  if (options.on != kLocal && options.on != kKind) return std::vector<std::string>();
  return installed_version_overrides(CHAMBER_TRY(language::cell_stack(plan)), options.common.servers,
                                     options.on == kKind);
}

Result<language::Plan> plan_of(const RunOptions& options, const matrix::ChosenEnvironment& environment) {
  language::PlanRequest request = CHAMBER_TRY(CHAMBER_TRY(language::Catalogue::open()).request(options.scenario));
  request.overrides = options.overrides;
  environment.apply_to(request);
  request.variant = options.broken ? language::Variant::kBroken : language::Variant::kHealthy;
  request.drawn_seed = draw_seed();
  if (options.seed) request.overrides.push_back(fmt::format("seed={}", *options.seed));
  const language::Reader reader(language::standard_vocabulary());
  language::Plan plan = CHAMBER_TRY(language::make_plan(request, reader));
  std::vector<std::string> real;
  if (options.in.empty()) {
    real = CHAMBER_TRY(timing_overrides(options, plan));
  } else {
    CHAMBER_CHECK(language::refuse_chart_values(plan.chart_values));
    const Stack cell = CHAMBER_TRY(stack_of_cell(options));
    request.tuning = {cell.is_fast ? language::kFast : language::kUpstream, {}};
    if (**request.tuning != *plan.stack.tuning) plan = CHAMBER_TRY(language::make_plan(request, reader));
    real = cell_timing_overrides(plan.stack, cell);
  }
  request.overrides.append_range(real);
  if (!real.empty()) plan = CHAMBER_TRY(language::make_plan(request, reader));
  // The servers of a platform or attach file have settings and versions of their own.
  if (options.on != kLocal && options.on != kKind) return plan;
  if (options.on == kLocal) CHAMBER_CHECK(language::require_supported_versions(plan));
  for (const std::string& warning : CHAMBER_TRY(language::scenario_warnings(request, reader, plan)))
    fmt::print(stderr, "warning: {}\n", warning);
  return plan;
}

// What repeats this run, as it would be typed.
std::string command_line(const RunOptions& options, const matrix::ChosenEnvironment& environment,
                         const language::Plan& plan) {
  std::string servers;
  for (const auto& [name, path] : options.common.servers)
    servers += " --server " + shell_word(name + "=" + path.string());
  // The shell in which it is typed may have a project, and so a default environment.
  const char* const project = std::getenv("CHAMBER_PROJECT");
  const bool ignores_project = project != nullptr && std::string_view(project) == "none" && environment.name.empty();
  return fmt::format("chamber{} run {} --seed {}{}{}", servers, shell_word(options.scenario), *plan.seed,
                     plan.is_broken ? " --broken" : "", ignores_project ? " --environment as-written" : "") +
         environment.arguments(plan.stack) + set_arguments(options.overrides) +
         (options.until.empty() ? "" : " --until " + options.until) +
         (options.on == kLocal ? "" : " --on " + shell_word(options.on));
}

Result<PlanRunEnd> run_where_asked(const RunOptions& options, PlanRun run, Progress& progress) {
  if (!options.from.empty()) {
    run.plan = CHAMBER_TRY(language::from_step(std::move(run.plan), options.from));
    progress.line(fmt::format("a partial run from the step {}, without load", options.from));
  }
  if (!options.in.empty()) return run_in_cell(run, CHAMBER_TRY(find_cell(run.common.runs, options.in)), progress);
  if (options.keeps) {
    const auto length = document::parse_duration(options.keep_for);
    if (!length || *length < std::chrono::seconds(1) || *length > std::chrono::hours(24))
      return fail(ErrorKind::kInput, "--keep-for {}: write a duration from 1s to 24h, such as 30m", options.keep_for);
    run.keep_for = std::chrono::ceil<std::chrono::seconds>(*length);
  }
  return run_in_own_cell(run, progress);
}

Result<int> print_harms(const PlanRun& run, Progress& progress) {
  const Target target = CHAMBER_TRY(Target::parse(run.on, run.plan.chart_values));
  if (!target.is_attached())
    return fail(ErrorKind::kInput,
                "--plan-only needs --on with an attach file; `chamber describe` prints any scenario");
  std::fputs(CHAMBER_TRY(describe_attached_run(run, *CHAMBER_TRY(target.attached()), progress)).c_str(), stdout);
  return 0;
}

}  // namespace

int run_command(const RunOptions& given) {
  RunOptions options = given;
  if (!options.until.empty() && !options.in.empty()) {
    return report_error(Error(ErrorKind::kInput, "--until is for a cell of its own; leave out --in"));
  }
  const auto cell_values = options.in.empty() ? std::vector<std::string>() : take_substrate_of_cell(options);
  if (!cell_values) return report_error(cell_values.error());
  const auto environment =
      matrix::choose_environment(options.common.environment, options.on, language::standard_vocabulary());
  if (!environment) return report_error(environment.error());
  const auto plan = plan_of(options, *environment);
  if (!plan) return report_error(plan.error());
  Progress progress(options.common.json ? ProgressStyle::kQuiet : default_progress_style(), options.common.verbose);
  progress.await_run_clock();
  if (const std::string remark = language::name_remark(*plan); !remark.empty()) progress.line(remark);
  if (!names_platform(options.on)) announce_setup(plan->stack, *environment, options.overrides, progress);
  if (plan->stretch) progress.line(language::stretch_note(*plan));
  std::vector<std::string> assignments = options.overrides;
  assignments.append_range(*cell_values);
  const PlanRun run{.common = options.common,
                    .plan = *plan,
                    .command = command_line(options, *environment, *plan) + set_arguments(*cell_values),
                    .out = options.out,
                    .capture = options.capture,
                    .until = options.until,
                    .on = options.on,
                    .setup = asked_setup(*environment, assignments)};
  if (options.plan_only) return finish(print_harms(run, progress));
  const auto end = run_where_asked(options, run, progress);
  if (end && options.from.empty()) keep_results(options.common, end->folder);
  return end ? end->code : report_error(end.error());
}

}  // namespace chamber
