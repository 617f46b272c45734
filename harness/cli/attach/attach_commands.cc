#include "harness/cli/attach/attach_commands.h"

#include <algorithm>
#include <cstdio>

#include "fixtures/registry/registry.h"
#include "fixtures/substrates/attach/grants.h"
#include "fixtures/substrates/attach/manifests.h"
#include "harness/base/eventually.h"
#include "harness/session/attach/harness_job.h"
#include "harness/session/progress.h"

namespace chamber {
namespace {

Result<std::string> grants_text(const attach::AttachFile& file, const AttachOptions& options) {
  const attach::Script script = options.remove ? attach::Script::kRemove : attach::Script::kGrant;
  if (!options.component.empty()) return attach::component_grants(file, definitions(), options.component, script);
  if (options.remove) return attach::kubernetes_removal(file, definitions());
  attach::Testers testers{options.users, options.groups};
  if (testers.users.empty() && testers.groups.empty()) testers.groups = {"chamber-users"};
  return attach::kubernetes_grants(file, definitions(), testers);
}

// A run gives up its Lease after its faults have ended. One that is dead stops renewing it, and its faults end too.
Result<std::string> await_end_of_run(const attach::HomeObjects& home) {
  const std::string holder = CHAMBER_TRY(home.lease_holder());
  if (holder.empty()) return std::string("No run was under way.");
  const Wait wait{.what = holder + " to end",
                  .deadline = Deadline::in(2 * attach::kRunLeaseTime),
                  .pause_first = std::chrono::milliseconds(500),
                  .pause_longest = std::chrono::seconds(1)};
  const Result<void> ended = eventually(wait, [&]() -> Result<void> {
    if (CHAMBER_TRY(home.lease_holder()) != holder) return {};
    return fail(ErrorKind::kUnavailable, "it still has the Lease");
  });
  if (ended) return fmt::format("The run {} has ended.", holder);
  if (ended.error().kind() != ErrorKind::kTimeout) return std::unexpected(ended.error());
  return fmt::format(
      "The run {} has not confirmed its end. It is still cleaning up, or it is dead; then run `chamber reap --on "
      "FILE`.",
      holder);
}

Result<std::string> use_stop_switch(attach::AttachFile file, const AttachOptions& options) {
  const attach::HomeObjects home = CHAMBER_TRY(AttachedCluster::open(std::move(file))).home();
  const std::string why = fmt::format("`chamber attach stop` was used at {}{}{}", wall_time_utc(),
                                      options.reason.empty() ? "" : ": ", options.reason);
  CHAMBER_CHECK(home.change_stops([&](attach::Stops& stops) {
    stops = options.lift ? attach::Stops() : attach::Stops{why, stops.scheduled};
  }));
  if (options.lift) return std::string("Runs are allowed again.\n");
  std::fputs("Runs are blocked until `chamber attach stop FILE --lift`.\n", stderr);
  return CHAMBER_TRY(await_end_of_run(home)) + "\n";
}

Result<std::string> schedule_text(const attach::AttachFile& file, const AttachOptions& options) {
  const std::vector<std::string>& words = options.command;
  if (file.home.uid.empty())
    return fail(ErrorKind::kInput, "{0} has no home.uid; `chamber doctor --on {0}` prints it", file.name);
  if (words.front() != "chaos" && words.front() != "run")
    return fail(ErrorKind::kInput, "a schedule runs `chaos` or `run`, as in: -- chaos --for 20m");
  for (const std::string_view option : {"--on", "--in", "--out", "--runs", "--results"}) {
    if (std::ranges::any_of(words, [&](const std::string& word) { return word.substr(0, word.find('=')) == option; }))
      return fail(ErrorKind::kInput, "leave out {}; the CronJob uses this attach file, and writes to the claim",
                  option);
  }
  return attach::to_yaml(attach::scheduled_run(file, definitions(),
                                               {options.name, options.cron, options.time_zone, options.claim, words}));
}

Result<int> attach_verb(const AttachOptions& options, const std::string& verb) {
  attach::AttachFile file = CHAMBER_TRY(attach::read_attach_file(options.file, definitions()));
  const auto text = [&] {
    if (verb == "grants") return grants_text(file, options);
    return verb == "stop" ? use_stop_switch(std::move(file), options) : schedule_text(file, options);
  };
  std::fputs(CHAMBER_TRY(text()).c_str(), stdout);
  return 0;
}

Result<int> reap_cluster(const CommonOptions& options, const std::string& file) {
  const AttachedCluster cluster =
      CHAMBER_TRY(AttachedCluster::open(CHAMBER_TRY(attach::read_attach_file(file, definitions()))));
  Progress progress(options.json ? ProgressStyle::kQuiet : default_progress_style());
  const auto items = CHAMBER_TRY(reap_attached(cluster, [&](const nlohmann::json& event) { progress.event(event); }));
  nlohmann::json list = nlohmann::json::array();
  for (const attach::TestData& item : items) list.push_back({{"run", item.run_id}, {"removed", {item.service}}});
  if (options.json) std::puts(list.dump().c_str());
  if (!options.json && items.empty()) std::puts("nothing to clean up");
  return 0;
}

}  // namespace

int attach_command(const AttachOptions& options, const std::string& verb) {
  return finish(attach_verb(options, verb));
}

int reap_attached_command(const CommonOptions& options, const std::string& file) {
  return finish(reap_cluster(options, file));
}

}  // namespace chamber
