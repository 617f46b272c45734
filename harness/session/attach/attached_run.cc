#include "harness/session/attach/attached_run.h"

#include <fmt/ranges.h>

#include <mutex>

#include "harness/base/not_run.h"
#include "harness/base/whole_file.h"
#include "harness/document/json_value.h"
#include "harness/session/attach/admission.h"
#include "harness/session/attach/attach_fit.h"
#include "harness/session/attach/connected_run.h"
#include "harness/session/attach/harness_job.h"
#include "harness/session/cells.h"
#include "harness/session/platform/platform_fit.h"
#include "reports/run/needs_person.h"

namespace chamber {
namespace {

using nlohmann::json;

Result<PlanRun> adapted_run(const PlanRun& asked, const AttachedPlatform& platform, Progress& progress) {
  if (asked.capture || !asked.until.empty())
    return fail(ErrorKind::kInput, "--capture and --until need a cell; leave them out with an attach file");
  CHAMBER_CHECK(require_allowed(platform, asked.plan, asked.is_replay ? PlanTimes::kAdapted : PlanTimes::kAsWritten));
  PlanRun run = asked;
  CHAMBER_CHECK(adapt_to(platform.team(), run, progress));
  return run;
}

ConnectedEnd run_in_job(const AttachedCluster& cluster, const ConnectedRun& run, RunFolder& folder,
                        const CellEvent& on_event) {
  const std::string id = new_attached_run_id();
  ConnectedEnd end{.ran = {}};
  end.ran = [&]() -> Result<void> {
    const std::filesystem::path copy = folder.path() / "attach.yaml";
    CHAMBER_CHECK(write_whole(copy, cluster.file.text));
    CHAMBER_CHECK(folder.will_make_outside(attached_run_entry(id, copy)));
    const json request{{"do", "run"},
                       {"plan", language::to_json(run.plan).dump()},
                       {"name", run.name},
                       {"started", run.started},
                       {"command", run.command}};
    const json answer = CHAMBER_TRY(ask_harness_job(cluster, id, request, folder.path(), on_event));
    end.notes = CHAMBER_TRY(document::read_json(document::many(clue_shape()), answer.at("notes")));
    return {};
  }();
  end.cleaned = folder.close([&](const OutsideThing&) { return remove_attached_run(cluster, id, on_event); });
  return end;
}

ConnectedEnd run_in_this_pod(const AttachedCluster& cluster, const ConnectedRun& run, RunFolder& folder,
                             const CellEvent& on_event) {
  std::mutex mutex;
  const auto tell = [&](const json& event) {
    const std::lock_guard lock(mutex);
    on_event(event);
  };
  ConnectedEnd end = run_connected({cluster, new_attached_run_id(), tell, interrupted}, run);
  if (const Result<void> closed = folder.close(); end.cleaned) end.cleaned = closed;
  return end;
}

Result<void> block_scheduled_runs(const AttachedCluster& cluster, const std::string& why) {
  return cluster.home().change_stops([&](attach::Stops& stops) { stops.scheduled = why; });
}

std::string harm_of(const language::FaultEntry& fault) {
  if (replaces_pod(*fault.kind)) return "the pod is replaced";
  const std::size_t containers = fault_containers(*fault.kind).size();
  if (containers == 0) return "one call to the server";
  return fmt::format("for {}, from {} ephemeral container{}", human(fault.end() - *fault.at), containers,
                     containers == 1 ? "" : "s");
}

}  // namespace

Result<PlanRunEnd> run_attached(const PlanRun& asked, const AttachedPlatform& platform, Progress& progress) {
  const AttachedCluster& cluster = platform.cluster;
  const bool is_scheduled = !cluster.kubectl;
  const attach::Stops stops = CHAMBER_TRY(cluster.home().stops());
  if (const std::string& why = stops.all.empty() && is_scheduled ? stops.scheduled : stops.all; !why.empty())
    return fail_not_run("{}; `chamber attach stop FILE --lift` allows runs again", why);
  PlanRun run = CHAMBER_TRY(adapted_run(asked, platform, progress));
  RunFolder folder =
      CHAMBER_TRY(RunFolder::create(run.out.empty() ? new_run_path(run.common.runs, *run.plan.name) : run.out));
  const ConnectedRun connected{run.plan, folder.path(), folder.id(), wall_time_utc(), run.command};
  // Beforehand, so that a run that is killed blocks the next one too.
  if (is_scheduled)
    CHAMBER_CHECK(
        block_scheduled_runs(cluster, fmt::format("the scheduled run {} failed or was stopped", folder.id())));
  const ConnectedEnd end = (is_scheduled ? run_in_this_pod : run_in_job)(
      cluster, connected, folder, [&](const json& event) { progress.event(event); });
  if (!end.ran) {
    if (!end.cleaned)
      progress.line(fmt::format("not cleaned up: {}; run `chamber reap --on {}`", end.cleaned.error(), run.on));
    if (is_scheduled && end.cleaned && !end.was_stopped && end.ran.error().cause<NotRun>() != nullptr)
      CHAMBER_CHECK(block_scheduled_runs(cluster, ""));
    return interrupted() ? fail(ErrorKind::kInterrupted, "interrupted: {}", end.ran.error())
                         : std::unexpected(end.ran.error());
  }
  for (const Clue& note : end.notes) {
    progress.line(fmt::format("note: {} ({})", note.fact, note.seen_in));
    run.platform->remarks.push_back({note.fact, note.seen_in});
  }
  PlanRunEnd concluded = CHAMBER_TRY(conclude_run(run, folder.path(), end.cleaned, progress));
  // A run that is broken on purpose expects its checks to fail, but not this one.
  if (!needs_person(concluded.verdict).empty() && !interrupted()) concluded.code = exit_code(Judgement::kFail);
  const bool may_go_on = concluded.code == 0 || concluded.code == exit_code(Judgement::kInconclusive);
  if (is_scheduled && may_go_on && !end.was_stopped && end.cleaned) CHAMBER_CHECK(block_scheduled_runs(cluster, ""));
  return concluded;
}

Result<std::string> describe_attached_run(const PlanRun& asked, const AttachedPlatform& platform, Progress& progress) {
  const language::Plan plan = CHAMBER_TRY(adapted_run(asked, platform, progress)).plan;
  const TeamPlatform team = platform.team();
  std::string text;
  for (const FoundComponent* const found : tested_by(team, plan)) {
    for (std::size_t i = 0; i < found->pods.size(); ++i)
      text +=
          fmt::format("pod    {}-{} is {}/{}\n", found->component, i, found->pods[i].name_space, found->pods[i].name);
  }
  for (const language::LoadEntry& load : plan.load) {
    text += fmt::format("load   {} at {} for {}\n", *load.name(),
                        document::to_text(*(load.up_to ? *load.up_to : load.rate)), human(*plan.duration));
  }
  for (const language::FaultEntry& fault : plan.faults)
    text += fmt::format("fault  at {}: {}: {}\n", human(*fault.at), fault.name(), harm_of(fault));
  return text;
}

}  // namespace chamber
