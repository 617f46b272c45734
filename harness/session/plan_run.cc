#include "harness/session/plan_run.h"

#include <fcntl.h>
#include <fmt/ranges.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <nlohmann/json.hpp>

#include "fixtures/kubernetes/api/objects.h"
#include "fixtures/kubernetes/discovery/failed_jobs.h"
#include "fixtures/platform/platform.h"
#include "fixtures/servers/stand_in.h"
#include "fixtures/substrates/kind/cluster/cluster.h"
#include "harness/base/home.h"
#include "harness/base/log.h"
#include "harness/base/not_run.h"
#include "harness/base/random.h"
#include "harness/base/warning_topics.h"
#include "harness/base/whole_file.h"
#include "harness/process/output_directory.h"
#include "harness/session/attach/attached_run.h"
#include "harness/session/cell_timeouts.h"
#include "harness/session/cells.h"
#include "harness/session/change/change_plan.h"
#include "harness/session/change/platform_change.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/client/fill_cell.h"
#include "harness/session/long_run.h"
#include "harness/session/origin/find_origin.h"
#include "harness/session/origin/find_setup.h"
#include "harness/session/platform/platform_cycles.h"
#include "harness/session/platform/platform_fit.h"
#include "harness/session/platform/team_platform.h"
#include "harness/session/real_timing.h"
#include "harness/session/run_artifacts.h"
#include "harness/session/target.h"
#include "harness/session/typed.h"
#include "harness/session/wire_format.h"
#include "reports/evidence/changed_defaults.h"
#include "reports/run/known_defects.h"
#include "reports/run/render.h"
#include "reports/run/report.h"
#include "scenarios/language/invariant.h"
#include "scenarios/language/steps/commands.h"
#include "scenarios/language/steps/step_list.h"
#include "scenarios/language/times/shift.h"
#include "scenarios/language/times/stretch.h"
#include "scenarios/runner/checks_of.h"
#include "scenarios/words/cell_stack.h"

namespace chamber {

namespace fs = std::filesystem;
using nlohmann::json;

namespace {

// Of the variant that is broken on purpose: 0 when the checks that must fail did. Anything else means that they can't
// be trusted with what is not broken. A failure that a known defect explains does not count as noticed.
int conclude_broken(const language::Plan& plan, const Report& report, Progress& progress) {
  const auto [judgement, missed] = noticed(plan, without_known_failures(report));
  if (judgement == Judgement::kPass) {
    progress.line(fmt::format("broken as stated, and noticed: {}", fmt::join(*plan.fails_when->checks, ", ")));
  } else {
    const char* const how =
        judgement == Judgement::kFail ? "NOT noticed by" : "it is inconclusive whether it is noticed by";
    progress.line(fmt::format("broken as stated, and {}: {}", how, fmt::join(missed, ", ")));
  }
  return exit_code(judgement);
}

void note_origin(PlanRun& run) {
  const fs::path project = project_folder();
  run.origin = find_origin({run.plan, project.empty() ? project : fs::absolute(project).parent_path(), run.is_replay,
                            release_of(run.common), names_platform(run.on) ? run.on : ""},
                           servers::Surroundings::of_process());
}

std::vector<RunRecord::Platform::Fact> facts_of(const std::vector<Clue>& clues) {
  std::vector<RunRecord::Platform::Fact> facts;
  for (const Clue& clue : clues) facts.push_back({clue.fact, clue.seen_in, clue.affects, clue.topic, clue.weakness});
  return facts;
}

// A CI job keeps the run's directory, but not always its terminal.
void store_error(const fs::path& folder, const Error& error) {
  if (const Result<void> stored = write_whole(folder / "error.txt", error.message() + "\n"); !stored)
    log::warn("{}", stored.error());
}

// The cell compares the settings, but it cannot read the files that they name.
Result<void> require_same_files(const language::Plan& plan, const fs::path& cell) {
  const json answer = CHAMBER_TRY(CHAMBER_TRY(CellConnection::to(cell)).command({{"do", "stack"}}));
  const Stack made = CHAMBER_TRY(stack_from_json(answer.at("stack")));
  const Stack named = CHAMBER_TRY(language::cell_stack(plan.stack, language::TeamsFiles::kNamed));
  const Stack read = CHAMBER_TRY(language::cell_stack(plan.stack, language::TeamsFiles::kRead));
  for (const auto& [component, instance] : read.instances) {
    const auto digests = [&](const Stack& stack) {
      std::vector<std::tuple<std::string, std::string, std::vector<std::string>>> all;
      for (const TeamFile& file : stack.team.files) {
        if (file.component == component) all.emplace_back(file.sha256, file.destination, file.ignore);
      }
      return all;
    };
    if (made.nodes(component) > 0 && digests(read) != digests(made))
      return fail(ErrorKind::kInput, "this cell was made with other files for {}; run without --in", component);
    const auto there = made.instances.find(component);
    if (there == made.instances.end() || instance.declaration) continue;
    for (const auto& [name, value] : instance.settings.all()) {
      const std::string text = document::to_text(*value);
      if (text == language::text_of(named.instances.at(component).settings, name) ||
          text == language::text_of(there->second.settings, name))
        continue;
      return fail(ErrorKind::kInput, "a file of stack.{} has changed since this cell was made; run without --in",
                  component);
    }
  }
  return {};
}

// The cell and the run have a directory each, since only the run's is complete when this returns.
Result<PlanRunEnd> run_and_keep(const PlanRun& run, OwnedCell& cell, const json& opened, Progress& progress) {
  const fs::path folder = cell.folder().path();
  CHAMBER_CHECK(write_whole(folder / "ca.pem", opened.at("ca").get<std::string>()));
  CHAMBER_CHECK(store_timeouts({*run.plan.timeouts.start, *run.plan.timeouts.stop}, folder));
  Result<PlanRunEnd> end = run_in_cell(run, folder, progress);
  if (interrupted() || (end && end->code == 0)) {
    CHAMBER_CHECK(cell.close());
    return end;
  }
  const std::string until = CHAMBER_TRY(note_kept_until(folder, *run.keep_for));
  CHAMBER_CHECK(cell.detach(run.keep_for));
  const std::string program = chamber_with_runs(run.common);
  const std::string id = cell.folder().id();
  fmt::print(stderr, "The cell {} is kept until {} ({}):\n", id, until, document::to_text(Duration(*run.keep_for)));
  if (language::has_commands(run.plan)) fmt::print(stderr, "  {} exec --in {} operator bash -i\n", program, id);
  fmt::print(stderr, "  {0} logs --in {1} -f NODE\n  {0} down {1}\n", program, id);
  if (language::has_steps(run.plan.faults))
    fmt::print(stderr, "  {} run {} --in {} --from STEP\n", program, shell_word(run.plan.file), id);
  return end;
}

}  // namespace

Result<void> adapt_to(const TeamPlatform& platform, PlanRun& run, Progress& progress) {
  RunRecord::Platform record{.file = platform.file, .remarks = facts_of(platform.remarks)};
  for (const FoundComponent& component : platform.components) {
    const auto facts = facts_of(component.clues);
    record.found.append_range(facts);
  }
  for (const auto& fact : record.found) progress.detail(fmt::format("found: {} ({})", fact.text, fact.seen_in));
  for (const auto& fact : record.remarks) progress.line(fmt::format("warning: {} ({})", fact.text, fact.seen_in));
  for (const auto& change : facts_of(platform.changes)) {
    progress.line(fmt::format("changed: {} ({})", change.text, change.seen_in));
    record.remarks.push_back({std::string(kChangedForTest) + change.text, change.seen_in, "", kOnChangeForTest});
  }
  if (const std::string why_not = why_not_on(platform, run.plan); !why_not.empty()) {
    return fail_not_run("{} can't be run on {} as it is written: {}", *run.plan.name, platform.file, why_not);
  }
  for (const auto& note : facts_of(omit_built_in(platform, run.plan))) {
    progress.line(note.text);
    record.found.push_back(note);
  }
  if (!run.is_replay) run.plan = language::unshifted(std::move(run.plan));
  // A change needs no stretching: its load waits for the rollout.
  if (!run.is_replay && run.change == nullptr) {
    const std::string before = run.keeps_duration ? "" : language::stretch_note(run.plan);
    if (run.keeps_duration) {
      run.plan = CHAMBER_TRY(stretched_within_duration(platform, run.plan));
    } else {
      run.plan = stretched_for(platform, std::move(run.plan));
    }
    const std::string after = language::stretch_note(run.plan);
    if (run.plan.stretch && after != before && run.plan.stretch->factor <= 1) {
      progress.line(after);
    } else if (run.plan.stretch && after != before) {
      record.stretched = run.plan.stretch->factor;
      record.why_stretched = run.plan.stretch->why;
      progress.line(fmt::format("its times are {:.1f} times as long: {}", record.stretched, record.why_stretched));
    }
  }
  if (!run.is_replay) run.plan = with_cycles_of(platform, std::move(run.plan));
  run.platform = std::move(record);
  return {};
}

void note_failed_jobs(const fs::path& cell, PlanRun& run) {
  if (!run.platform || interrupted()) return;
  std::vector<Clue> warnings;
  for (const auto& fact : run.platform->remarks)
    warnings.push_back({fact.text, fact.seen_in, fact.affects, fact.topic, "", "", fact.weakness});
  const Result<void> looked = [&]() -> Result<void> {
    const auto api = CHAMBER_TRY(kubernetes::objects_from_kubeconfig(cell / kind::kKubeconfig));
    std::vector<FoundComponent> not_set_up = CHAMBER_TRY(platform_in(cell)).value_or(TeamPlatform()).components;
    std::erase_if(not_set_up, [](const FoundComponent& found) { return found.replaces_ours; });
    kubernetes::update_job_warnings(CHAMBER_TRY(kubernetes::take_inventory(*api, {})), true, warnings, not_set_up);
    return {};
  }();
  if (!looked) {
    warnings.push_back({"the Jobs could not be examined after the run: " + looked.error().message(), run.platform->file,
                        kAffectsInstallation});
  }
  run.platform->remarks = facts_of(warnings);
}

void break_clean_up(const fs::path& folder, const language::Plan& plan) {
  if (*plan.broken != "clean_up_fails") return;
  fs::rename(folder / kLedger, folder / "ledger.lost");
  fs::create_directory(folder / kLedger);
}

json run_message(const PlanRun& run, const fs::path& folder, const std::string& started) {
  return {{"do", run.until.empty() ? "run" : "judge"},
          {"run", folder.filename().string()},
          {"started", started},
          {"command", run.command},
          {"capture", run.capture},
          {"allows_stand_in", servers::allows_stand_in(servers::Surroundings::of_process())}};
}

Result<Fd> plan_file(const language::Plan& plan) {
  Fd file(memfd_create("chamber-plan", MFD_CLOEXEC));
  if (!file.valid()) return fail_errno(errno, "memfd_create");
  CHAMBER_CHECK(write_bytes(file.get(), language::to_json(plan).dump(), "the plan for the cell"));
  return file;
}

Result<PlanRunEnd> conclude_run(const PlanRun& run, const fs::path& folder, const Result<void>& cleaned,
                                Progress& progress) {
  Report report = CHAMBER_TRY(load_report(folder));
  report.record.platform = run.platform;
  report.record.origin = run.origin;
  complete_setup(report.record, run.setup, run.plan, run.on);
  std::ranges::move(changed_defaults_of_operator(report.record, report.plan),
                    std::back_inserter(report.record.changed_defaults));
  report.record.cleanup = RunRecord::Cleanup{cleaned.ok(), {}};
  if (!cleaned) report.record.cleanup->left.push_back(cleaned.error().message());
  CHAMBER_CHECK(write_whole(folder / kRunFile, to_json(report.record).dump(2)));
  // The parts of an outage name other settings on a user-deployed platform.
  if (run.platform) report = CHAMBER_TRY(load_report(folder));
  CHAMBER_CHECK(write_all(report, folder));
  if (run.common.json) {
    std::fputs((render_json(report) + "\n").c_str(), stdout);
  } else {
    std::fputs(verdict_table(report, {.colour = isatty(STDOUT_FILENO) != 0,
                                      .is_broken = run.plan.is_broken,
                                      .brief = !run.common.verbose})
                   .c_str(),
               stdout);
    std::fputs(fmt::format("report: {}\n", (folder / kHtmlFile).string()).c_str(), stdout);
  }
  // What is said next on standard error comes after it, also where both go to one file.
  std::fflush(stdout);
  int code = exit_code(conclude(report).judgement);
  if (run.plan.is_broken && cleaned) code = conclude_broken(run.plan, report, progress);
  if (interrupted()) code = exit_code_of(ErrorKind::kInterrupted);
  return PlanRunEnd{code, std::move(report.verdict), folder};
}

Result<PlanRunEnd> run_in_cell(const PlanRun& asked, const fs::path& cell, Progress& progress) {
  PlanRun run = asked;
  note_origin(run);
  CHAMBER_CHECK(require_same_files(run.plan, cell));
  if (const std::string until = kept_until(cell); !until.empty())
    progress.line(fmt::format("this cell ends by itself at {}, or when this run has ended", until));
  if (const auto platform = CHAMBER_TRY(platform_in(cell))) CHAMBER_CHECK(adapt_to(*platform, run, progress));
  RunFolder folder =
      CHAMBER_TRY(RunFolder::create(run.out.empty() ? new_run_path(run.common.runs, *run.plan.name) : run.out));
  // By descriptor: the cell may see another folder under this path, or none.
  const Fd opened(open(folder.path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!opened.valid()) return fail_errno(errno, "opening {}", folder.path().string());
  const Result<void> ran = [&]() -> Result<void> {
    CellConnection connection = CHAMBER_TRY(CellConnection::to(cell));
    const Fd plan_text = CHAMBER_TRY(plan_file(run.plan));
    CHAMBER_TRY(connection.command(run_message(run, folder.path(), wall_time_utc()),
                                   [&](const json& event) { progress.event(event); }, {plan_text.get(), opened.get()}));
    note_failed_jobs(cell, run);
    return {};
  }();
  break_clean_up(folder.path(), run.plan);
  const Result<void> cleaned = folder.close();
  if (ran) return conclude_run(run, folder.path(), cleaned, progress);
  store_error(folder.path(), ran.error());
  return std::unexpected(ran.error());
}

Result<PlanRunEnd> run_in_own_cell(const PlanRun& asked, Progress& progress) {
  PlanRun run = asked;
  note_origin(run);
  language::Plan& plan = run.plan;
  Stack stack = CHAMBER_TRY(language::cell_stack(plan));
  if (run.change == nullptr && changes_platform(plan)) {
    return fail(ErrorKind::kInput,
                "{} needs two revisions of a platform; run `chamber change`, as in the `command` of its run.json",
                *plan.name);
  }
  const Target target = run.change != nullptr ? Target::of_revision(run.on, run.change->platform)
                                              : CHAMBER_TRY(Target::parse(run.on, plan.chart_values));
  // An attached run is admitted before its platform's cycle is applied.
  if (target.is_attached() && plan.shift)
    return fail(ErrorKind::kInput, "{}: `shift` needs a cell; remove it with an attach file",
                plan.shift->source.text());
  if (run.until.empty()) {
    CHAMBER_CHECK(admit_data(stack, target, run.out.empty() ? run.common.runs : run.out));
    const std::string needs = CHAMBER_TRY(admit_long_run(plan, target, run.out.empty() ? run.common.runs : run.out));
    if (!needs.empty()) progress.line(needs);
  }
  if (target.is_attached() && run.keep_for)
    return fail(ErrorKind::kInput, "--keep needs a cell; remove it with an attach file");
  if (target.is_attached()) return run_attached(run, *CHAMBER_TRY(target.attached()), progress);
  CHAMBER_CHECK(target.require_possible(plan));
  CHAMBER_CHECK(target.require_real_servers(plan, run.common.servers));
  if (target.platform()) stack = CHAMBER_TRY(target.stack_for(plan));
  fs::path folder = run.out.empty() ? new_run_path(run.common.runs, *plan.name) : run.out;
  if (run.keep_for) {
    CHAMBER_CHECK(check_output_directory(folder));
    folder = new_run_path(run.common.runs, "cell");
  }
  const std::string started = wall_time_utc();
  const std::string until = run.until.empty() ? "applications" : run.until;
  CHAMBER_CHECK(check_phase(until));
  const auto on_event = [&](const json& event) { progress.event(event); };
  auto cell = CHAMBER_TRY(target.start_cell({.folder = folder,
                                             .keep_visible = CHAMBER_TRY(visible_paths(run.common.servers)),
                                             .stop_timeout = *plan.timeouts.stop,
                                             .change = run.change},
                                            stack, run.common.servers, on_event));
  const fs::path run_folder = cell->folder().path();
  json opened;
  Result<void> ran = [&]() -> Result<void> {
    if (cell->platform() != nullptr) {
      TeamPlatform found = *cell->platform();
      if (run.change != nullptr) found.file = run.on;  // not its temporary copy
      CHAMBER_CHECK(adapt_to(found, run, progress));
      stack = CHAMBER_TRY(language::cell_stack(plan));
    }
    opened = CHAMBER_TRY(cell->open(stack, run.common.servers));
    const auto limit = std::chrono::duration_cast<std::chrono::seconds>(*plan.timeouts.start);
    const json up = CHAMBER_TRY(
        cell->connection().command({{"do", "up"}, {"until", until}, {"timeout_s", limit.count()}}, on_event));
    progress.brought_up(up.at("bring_up"));
    return run.until.empty() ? fill_cell(cell->connection(), on_event) : Result<void>();
  }();
  if (ran && run.keep_for) return run_and_keep(asked, *cell, opened, progress);
  if (ran)
    ran = [&]() -> Result<void> {
      const Fd plan_text = CHAMBER_TRY(plan_file(plan));
      CHAMBER_TRY(cell->connection().command(run_message(run, run_folder, started), on_event, {plan_text.get()}));
      note_failed_jobs(run_folder, run);
      return {};
    }();
  break_clean_up(run_folder, plan);
  const Instant closing = now();
  const Result<void> cleaned = cell->close();
  if (cleaned) progress.detail(fmt::format("down in {}", human(now() - closing)));
  if (!ran) {
    store_error(run_folder, ran.error());
    progress.line(fmt::format("logs: {}", (run_folder / "logs").string()));
    return std::unexpected(ran.error());
  }
  return conclude_run(run, run_folder, cleaned, progress);
}

std::uint64_t draw_seed() {
  return std::stoull(random_hex(4), nullptr, 16);
}

}  // namespace chamber
