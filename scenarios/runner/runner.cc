#include "scenarios/runner/runner.h"

#include <fmt/ranges.h>
#include <sys/resource.h>

#include <algorithm>
#include <atomic>
#include <cmath>
#include <map>
#include <optional>
#include <ranges>
#include <thread>

#include "fixtures/broken/breakages.h"
#include "fixtures/platform/acts.h"
#include "fixtures/platform/commands/command_run.h"
#include "fixtures/platform/examination.h"
#include "fixtures/platform/free_space_watch.h"
#include "fixtures/platform/operator/operator.h"
#include "harness/base/eventually.h"
#include "harness/base/not_run.h"
#include "harness/cell/target_list.h"
#include "harness/history/events.h"
#include "harness/history/reader.h"
#include "harness/history/recorder.h"
#include "harness/load/jitter.h"
#include "harness/load/load_end.h"
#include "harness/load/open_loop.h"
#include "harness/load/session.h"
#include "harness/load/starvation_watch.h"
#include "harness/net/wire/switch.h"
#include "scenarios/language/load_steps.h"
#include "scenarios/language/steps/commands.h"
#include "scenarios/language/steps/step_list.h"
#include "scenarios/runner/alert_watch.h"
#include "scenarios/runner/broken_parts.h"
#include "scenarios/runner/cell_fit.h"
#include "scenarios/runner/checks_of.h"
#include "scenarios/runner/clock_watch.h"
#include "scenarios/runner/disk_watch.h"
#include "scenarios/runner/events/event_watch.h"
#include "scenarios/runner/fault_schedule.h"
#include "scenarios/runner/nodes/crash_watch.h"
#include "scenarios/runner/nodes/final_examination.h"
#include "scenarios/runner/resources/resource_watch.h"
#include "scenarios/runner/role_watch.h"
#include "scenarios/runner/secret_watch.h"
#include "scenarios/runner/state_watch.h"
#include "scenarios/runner/steps/command_rounds.h"
#include "scenarios/words/saved_budgets.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

constexpr Duration kPrepare = std::chrono::seconds(30);
// How long the final reads may make no progress.
constexpr Duration kFinish = std::chrono::seconds(60);
// For a load whose servers are all down: enough to record that they do not answer.
constexpr Duration kFinishWithoutServer = std::chrono::seconds(2);
constexpr Duration kFinishOfDeadLoad = std::chrono::seconds(5);
constexpr Duration kClockJump = std::chrono::seconds(5);
constexpr Duration kLiveEvery = std::chrono::seconds(1);

double process_cpu_seconds() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  const auto of = [](const timeval& time) {
    return static_cast<double>(time.tv_sec) + 1e-6 * static_cast<double>(time.tv_usec);
  };
  return of(usage.ru_utime) + of(usage.ru_stime);
}

// A load entry with the workload behind it.
struct Part {
  const language::LoadEntry* entry = nullptr;
  std::unique_ptr<load::Workload> workload;
  std::unique_ptr<load::OpenLoop> loop;
  Result<load::LoadSummary> summary = fail(ErrorKind::kHarness, "not run");
  bool is_dead = false;  // it failed through its whole tail
  std::unique_ptr<std::atomic<Instant>> last_wait = std::make_unique<std::atomic<Instant>>();  // that a fault has seen
};

Result<Part> make_part(const language::LoadEntry& entry, const BrokenParts& broken, Platform& platform) {
  WorkloadRequest request{.kind = *entry.workload, .name = *entry.name(), .parameters = entry.parameters};
  if (const auto found = broken.find(component_named_by(request.kind)); found != broken.end())
    request.breakage = found->second;
  Part part;
  part.entry = &entry;
  part.workload = CHAMBER_TRY(platform.make_workload(request));
  return part;
}

// Does the same for every part at once; the first error counts.
Result<void> side_by_side(std::vector<Part>& parts, const std::function<Result<void>(Part&)>& work) {
  std::vector<Result<void>> outcomes(parts.size());
  {
    std::vector<std::jthread> threads;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      threads.emplace_back([&, i] { outcomes[i] = work(parts[i]); });
    }
  }
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (!outcomes[i]) return std::move(outcomes[i]).context(*parts[i].entry->name());
  }
  return {};
}

load::LoadOptions options_of(const language::LoadEntry& entry, const language::Plan& plan) {
  load::LoadOptions options;
  options.steps = load_steps(entry, *plan.duration);
  options.tail_most = kLongestTail;
  options.seed = Random(*plan.seed).fork(*entry.name()).next();
  options.operation_timeout = *entry.timeout;
  options.probes.every = load::probe_interval(entry.rate->per_second());
  // A login takes several round trips more than a request.
  options.probes.timeout =
      *entry.timeout + std::clamp<Duration>(*entry.timeout, std::chrono::seconds(1), std::chrono::seconds(2));
  options.probes.request_timeout = *entry.timeout;
  options.workers_most = static_cast<std::uint32_t>(**entry.clients);
  return options;
}

WorkloadOutcome outcome_of(const Part& part) {
  const load::LoadCounts& counts = part.summary->counts;
  return {*part.entry->name(), counts.ok, counts.fail, counts.unknown, counts.dropped};
}

class Run {
 public:
  explicit Run(const RunRequest& request) : request_(request), plan_(request.plan), under_load_(request) {
    under_load_.stop = ending_.get_token();
  }

  // A command that a cell cannot emulate is chamber's limit, and no failure of the platform.
  Result<RunOutcome> run() {
    Result<RunOutcome> outcome = run_and_judge();
    take_refusal();
    if (!refusal_ || request_.stop.stop_requested()) return outcome;
    if (outcome && std::ranges::contains(outcome->verdict.results, Judgement::kFail, &CheckResult::judgement))
      return outcome;
    return fail_not_run("a cell cannot run a command of {}: {}", *plan_.name, printable(refusal_->why, 600));
  }

 private:
  Result<RunOutcome> run_and_judge() {
    const std::stop_callback on_stop(request_.stop, [this] { ending_.request_stop(); });
    broken_ = CHAMBER_TRY(broken_parts(plan_));
    CHAMBER_CHECK(require_cell_fits(request_, broken_));
    if (language::has_commands(plan_)) steps_ = CHAMBER_TRY(Steps::start(under_load_));
    for (const language::LoadEntry& entry : plan_.load) {
      parts_.push_back(CHAMBER_TRY(make_part(entry, broken_, request_.platform)));
    }
    CHAMBER_CHECK(side_by_side(parts_, [this](Part& part) {
      return part.workload->prepare(request_.stop, Deadline::in(kPrepare)).context("preparing");
    }));
    // What the bring-up wrote has been on the disks for long where the system is in use.
    if (Disks* const disks = request_.platform.substrate().disks()) CHAMBER_CHECK(disks->settle());
    recorder_ = CHAMBER_TRY(Recorder::create(request_.history_file));
    request_.progress(kClockStarts, "");
    if (steps_) steps_->record_into(*recorder_);
    record_components_of_loads(plan_, *recorder_);
    healing_time_ = longest_healing_time(request_.platform.components());
    budgets_before_ = request_.platform.budgets();
    const Result<void> hurt = hurt_under_load();
    crashes_.reset();
    CHAMBER_CHECK(hurt);
    const std::string stopped = request_.guard == nullptr ? "" : request_.guard->why_stopped();
    if (!stopped.empty()) recorder_->event(StoppedEarly{stopped});
    if (steps_) steps_->stop_recording();
    take_refusal();
    if (refusal_) {
      recorder_->event(CommandRefused{printable(refusal_->why, 300)}, std::max(refusal_->at, recorder_->origin()));
    }
    CHAMBER_CHECK(recorder_->close());
    if (request_.stop.stop_requested()) outcome_.incomplete = stopped.empty() ? "interrupted" : "stopped: " + stopped;
    // The checks still run on the history that was recorded before a stop condition.
    CHAMBER_CHECK(judge(stopped.empty() ? request_.stop : std::stop_token()));
    return std::move(outcome_);
  }

  void take_refusal() {
    AdministratorNode* const node = request_.platform.find<AdministratorNode>();
    if (node != nullptr && language::has_commands(plan_) && !refusal_) refusal_ = node->programs().take_first_refusal();
  }

  void note_pod_names() {
    std::vector<std::string> names;
    for (const NodeSpec& node : request_.platform.substrate().nodes()) {
      if (node.found && node.found->name != node.name && node.found->has_successors())
        names.push_back(fmt::format("{} is the pod {}", node.name, node.found->name));
    }
    if (!names.empty()) recorder_->event(RunRemark{fmt::format("Node {}.", fmt::join(names, ", "))});
  }

  // Pods are no processes that this one sees, and an attached platform runs on other machines.
  [[nodiscard]] load::StarvationWatchOptions where_servers_run() const {
    return {.servers_are_ours = request_.platform.substrate().pods() == nullptr,
            .servers_are_here = request_.guard == nullptr};
  }

  Result<void> hurt_under_load() {
    const ClockWatch clock(*recorder_);
    SecretWatch secrets([&substrate = request_.platform.substrate()] { return substrate.process_ids(); },
                        steps_ ? steps_->mark() : "",
                        [this](const std::string& secret) { return steps_ && steps_->passed_to_pod(secret); });
    note_pod_names();
    RoleWatch roles(request_.platform, *recorder_, plan_);
    DiskWatch disks(request_.platform.substrate(), *recorder_, plan_);
    const auto observers = CHAMBER_TRY(start_observers());
    AlertWatch alerts(request_.platform, *recorder_);  // an observer waits for earlier alerts to clear
    const FaultSchedule* schedule = nullptr;           // set before the load runs
    for (Part& part : parts_) {
      load::LoadOptions options = options_of(*part.entry, plan_);
      options.extension = [&schedule] { return schedule->load_extension(); };
      part.loop = std::make_unique<load::OpenLoop>(*part.workload, std::move(options), recorder_.get(), numbers_);
    }
    CHAMBER_CHECK(side_by_side(parts_, [](Part& part) { return part.loop->make_ready(); }));
    if (!parts_.empty()) {
      request_.progress("load", language::has_steps(plan_.faults)
                                    ? fmt::format("The load of {} runs until its steps have ended.", *plan_.name)
                                    : fmt::format("The load of {} runs for {:g} s.", *plan_.name,
                                                  std::round(seconds(*plan_.duration))));
    }
    roles.board().watch_loads([this](const std::string& name) {
      Part& part = *std::ranges::find_if(parts_, [&](const Part& one) { return *one.entry->name() == name; });
      const load::LoadProgress seen = part.loop->progress();
      if (seen.longest_wait > Duration::zero()) *part.last_wait = now();
      return std::max(part.last_wait->load(), seen.last_failure);
    });
    const double cpu_before = process_cpu_seconds();
    const Duration in_receivers_before = cpu_in_receivers();
    FootprintWatch footprint;
    load::StarvationWatch starvation(*recorder_, where_servers_run());
    std::jthread resources;  // the processes of somebody else's platform cannot be seen
    if (request_.guard == nullptr)
      resources = watch_resources(request_.platform.substrate(), *recorder_, *plan_.duration);
    std::jthread states;  // and it gets no request that its owner has not agreed to
    if (request_.guard == nullptr) states = watch_states(request_.platform, *recorder_, [this] { return progress(); });
    // A node's recovery can outlast the load.
    const std::jthread events = watch_named_events(request_.platform.substrate(), *recorder_);
    const Instant begin = now();
    FaultSchedule faults(under_load_, *recorder_, roles, begin, healing_time_, steps_.get(),
                         [this] { ending_.request_stop(); });
    schedule = &faults;
    Acts acts(request_.platform, broken_, begin + *plan_.duration / 3);
    const std::jthread jump = jump_clock_amid(begin + *plan_.duration / 3);
    std::jthread live([&](const std::stop_token& stop) { show(faults, begin, stop); });
    const Result<void> loaded = side_by_side(parts_, [this, begin, &faults](Part& part) -> Result<void> {
      const auto index = static_cast<std::size_t>(&part - parts_.data());
      // After a stop the load ends at once.
      static_cast<void>(sleep_until(begin + load::load_offset(index, parts_.size(), part.entry->rate->per_second()),
                                    under_load_.stop));
      part.summary = part.loop->run(under_load_.stop);
      part.is_dead = now() - begin > *plan_.duration + faults.load_extension() + kLongestTail - std::chrono::seconds(1);
      if (!part.summary) return std::unexpected(part.summary.error());
      return {};
    });
    outcome_.load_length = now() - begin;
    outcome_.harness_cpu_seconds = process_cpu_seconds() - cpu_before;
    outcome_.receivers_cpu_seconds = seconds(cpu_in_receivers() - in_receivers_before);
    load::announce_load_end();
    auto fault_outcomes = faults.finish();
    CHAMBER_CHECK(acts.finish());
    live.request_stop();
    live.join();
    resources = {};
    states = {};
    outcome_.latest_wake = starvation.stop();
    outcome_.footprint = footprint.stop();
    outcome_.exposed = secrets.finish();
    outcome_.secret_looks = secrets.looks();
    CHAMBER_CHECK(loaded);
    outcome_.faults = CHAMBER_TRY(std::move(fault_outcomes));
    if (steps_) CHAMBER_CHECK(steps_->finish());
    for (const Part& part : parts_) outcome_.workloads.push_back(outcome_of(part));
    if (!sleep_until(now() + *plan_.settle, request_.stop)) return {};
    disks.finish();
    alerts.finish();
    if (const std::string step = faults.ended_at_step(); !step.empty()) return end_after(step);
    return examine_and_read(faults, observers);
  }

  Result<void> examine_and_read(const FaultSchedule& faults, const std::vector<std::unique_ptr<Observer>>& observers) {
    // The waits for a service that stays down do not add up, nor do those for the nodes after a runbook.
    const bool is_down = std::ranges::any_of(parts_, &Part::is_dead);
    if (is_down || language::has_steps(plan_.faults))
      last_wait_ends_ = faults.recovery_deadline().value_or(now() + kFinish);
    examination_ = record_final_examination(request_, *recorder_, at_most_until_deadline(healing_time_),
                                            faults.given_up(), steps_ ? steps_->removed() : std::set<std::string>());
    if (request_.stop.stop_requested()) return {};
    if (!is_down) last_wait_ends_.reset();
    for (const auto& observer : observers) observer->examined(examination_.healthy_nodes);
    request_.progress("final", "running the final reads");
    CHAMBER_CHECK(read_at_last());
    for (const auto& observer : observers) CHAMBER_CHECK(observer->finish());
    return crashes_ ? crashes_->finish() : Result<void>();
  }

  // Nobody has waited for a recovery, so the nodes are not examined.
  Result<void> end_after(const std::string& step) {
    outcome_.incomplete = fmt::format("the step {} failed", document::quote(step));
    recorder_->event(StoppedEarly{outcome_.incomplete});
    last_wait_ends_ = now();
    request_.progress("final", "trying the final reads once");
    CHAMBER_CHECK(read_at_last());
    return crashes_ ? crashes_->finish() : Result<void>();
  }

  [[nodiscard]] Duration at_most_until_deadline(Duration patience) const {
    return last_wait_ends_ ? std::min(patience, std::max(*last_wait_ends_ - now(), kFinishOfDeadLoad)) : patience;
  }

  Result<std::vector<std::unique_ptr<Observer>>> start_observers() {
    std::vector<std::unique_ptr<Observer>> observers;
    const ObserverRequest request{plan_, request_.platform, *recorder_, under_load_.stop, request_.progress};
    for (const Definition& definition : request_.platform.definitions()) {
      // A partial run begins with servers that may be down.
      if (request_.platform.component_of(definition.spec.name) == nullptr || plan_.resumes_at) continue;
      for (const StartObserver& start : definition.observers) {
        if (auto observer = CHAMBER_TRY(start(request))) observers.push_back(std::move(observer));
      }
    }
    for (const language::CheckEntry& check : plan_.checks) {
      if (check.kind == language::kCommandCheck)
        observers.push_back(CHAMBER_TRY(start_command_rounds(request, check, *steps_)));
    }
    // Somebody else's platform has no logs here, and its pods may restart for reasons of its own.
    if (request_.guard == nullptr)
      crashes_ = watch_crashes({plan_, request_.platform, *recorder_, request_.stop, request_.progress});
    return observers;
  }

  [[nodiscard]] Duration patience_with(const Part& part) const {
    if (std::ranges::contains(examination_.loads_without_server, *part.entry->name())) return kFinishWithoutServer;
    return part.is_dead && request_.hurries_dead_load ? kFinishOfDeadLoad : at_most_until_deadline(kFinish);
  }

  Result<void> read_at_last() {
    return side_by_side(parts_, [this](Part& part) -> Result<void> {
      load::Session session(recorder_.get(), part.workload->name(), numbers_);
      const auto finished = part.workload->finish(session, request_.stop, Deadline::in(patience_with(part)));
      // Without its last look the checks have no end to judge by, and say so themselves.
      if (!finished) recorder_->event(FreeNote{part.workload->name(), finished.error().message()});
      return {};
    });
  }

  [[nodiscard]] std::vector<load::LoadProgress> progress() const {
    return parts_ | std::views::transform([](const Part& part) { return part.loop->progress(); }) |
           std::ranges::to<std::vector>();
  }

  void show(const FaultSchedule& faults, Instant begin, const std::stop_token& stop) {
    if (!request_.live) return;
    while (sleep_until(now() + kLiveEvery, stop)) {
      LiveView view{.at = now() - begin,
                    .of = *plan_.duration + faults.expected_extension(),
                    .faults = faults.under_way(),
                    .workloads = {}};
      for (const Part& part : parts_) view.workloads.push_back({*part.entry->name(), part.loop->progress()});
      request_.live(view);
    }
  }

  Result<void> judge(const std::stop_token& stop) {
    const History history = CHAMBER_TRY(load_history(request_.history_file));
    // The settings of a pod that did not come back cannot be read any more.
    Result<NamedBudgets> live = request_.platform.budgets();
    if (!live) live = budgets_before_;
    const auto budgets = with_derived_budgets(request_.platform.definitions(), plan_, CHAMBER_TRY(std::move(live)));
    CHAMBER_CHECK(save_budgets(budgets, request_.history_file.parent_path()));
    const std::vector<Check> checks = CHAMBER_TRY(checks_of(plan_, budgets, stop));
    request_.progress("check", fmt::format("{} checks", checks.size()));
    outcome_.verdict = run_checks(history, checks);
    std::map<std::string, Duration> warm_ups;  // the longest that a latency check gives each load
    for (const language::CheckEntry& check : plan_.checks) {
      if (const auto warm_up = CHAMBER_TRY(check.parameters.maybe<Duration>("warm_up")))
        warm_ups[*check.subject] = std::max(warm_ups[*check.subject], *warm_up);
    }
    outcome_.services = service_outside_faults(history, warm_ups);
    return {};
  }

  std::jthread jump_clock_amid(Instant at) const {
    if (!breaks_harness(plan_, "clock_jumps")) return {};
    return std::jthread([at](const std::stop_token& stop) {
      if (sleep_until(at, stop)) jump_clock(kClockJump);
    });
  }

  const RunRequest& request_;
  const language::Plan& plan_;
  std::stop_source ending_;  // by a stop, or by a failed entry of `steps`
  RunRequest under_load_;    // with its token
  BrokenParts broken_;
  std::vector<Part> parts_;
  load::ProcessNumbers numbers_;
  std::unique_ptr<Recorder> recorder_;
  std::unique_ptr<Steps> steps_;  // null when the plan has no commands
  std::optional<MachinePrograms::Refusal> refusal_;
  std::unique_ptr<Observer> crashes_;
  Duration healing_time_{};
  std::optional<Instant> last_wait_ends_;
  Result<NamedBudgets> budgets_before_;
  FinalExamination examination_;
  RunOutcome outcome_;
};

}  // namespace

Result<RunOutcome> run_plan(const RunRequest& request) {
  RunOutcome outcome;
  const auto run = [&](const std::stop_token& stop) -> Result<void> {
    RunRequest watched = request;
    watched.stop = stop;
    outcome = CHAMBER_TRY(Run(watched).run());
    return {};
  };
  const std::filesystem::path directory = request.history_file.parent_path();
  CHAMBER_CHECK(unless_disk_is_full(request.platform.substrate(), {directory}, request.stop, run));
  return outcome;
}

}  // namespace chamber
