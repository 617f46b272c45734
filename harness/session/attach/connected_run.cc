#include "harness/session/attach/connected_run.h"

#include <thread>

#include "fixtures/registry/registry.h"
#include "fixtures/substrates/attach/consent.h"
#include "fixtures/substrates/attach/manifests.h"
#include "fixtures/substrates/attach/stop_query.h"
#include "harness/base/log.h"
#include "harness/base/not_run.h"
#include "harness/base/random.h"
#include "harness/base/secrets.h"
#include "harness/base/side_by_side.h"
#include "harness/session/attach/attach_fit.h"
#include "harness/session/attach/blast_radius.h"
#include "harness/session/attach/left_as_found.h"
#include "harness/session/attach/outage_watch.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/platform/platform_fit.h"
#include "harness/session/run_artifacts.h"
#include "harness/session/wire_format.h"
#include "reports/run/needs_person.h"

namespace chamber {
namespace {

constexpr Duration kConnectTime = std::chrono::seconds(60);
constexpr Duration kRemovalTime = attach::kCleanUpTime - std::chrono::seconds(15);
constexpr Duration kHealthyBeforeLoad = std::chrono::seconds(30);
constexpr Duration kSecondExamination = std::chrono::seconds(10);
// The waits for the admission of faults prolong the load.
constexpr Duration kBeyondRunLimit = std::chrono::seconds(30);
// Kubernetes kills the pod soon after it, and the result must be recorded before that.
constexpr Duration kExaminationAfterSignal = attach::kCleanUpTime - std::chrono::seconds(30);

void tell_progress(const ConnectedWork& work, const std::string& what, const std::string& text) {
  work.tell({{"event", "progress"}, {"what", what}, {"text", secrets().redact(text)}});
}

// Connected components with the substrate that they refer to.
struct Connections {
  std::unique_ptr<attach::AttachedSubstrate> substrate;
  std::unique_ptr<Platform> platform;

  static Result<Connections> open(const ConnectedWork& work, const std::vector<FoundComponent>& found,
                                  const std::stop_token& stop) {
    Connections made;
    made.substrate = CHAMBER_TRY(attach::AttachedSubstrate::open(*work.cluster.api, work.cluster.file, found, stop));
    made.platform = CHAMBER_TRY(Platform::connect(
        definitions(), {found, work.run_id, attach::kLoginsFolder, attach::kTokenFile}, *made.substrate));
    return made;
  }
};

// It finds the deployment again, because the run that wrote the data may be long gone.
Result<void> remove_item(const ConnectedWork& work, const std::vector<FoundComponent>& components,
                         const attach::TestData& item) {
  const auto found = std::ranges::find(components, item.service, &FoundComponent::service);
  if (found == components.end() || found->component != item.component) {
    return fail(ErrorKind::kInput,
                "{} was not found; if it is gone for good, remove the key {}.{} from the ConfigMap {}", item.service,
                item.run_id, item.component, attach::kDataRecord);
  }
  const Connections connections = CHAMBER_TRY(Connections::open(work, {*found}, {}));
  const std::size_t removed =
      CHAMBER_TRY(connections.platform->find<Connected>()->remove_data(item.run_id, {{}, Deadline::in(kRemovalTime)}));
  CHAMBER_CHECK(work.cluster.home().forget(item));
  tell_progress(work, "clean-up",
                fmt::format("removed {} items of the run {} from {}", removed, item.run_id, item.service));
  return {};
}

// It cannot be cancelled.
Result<void> remove_test_data(const ConnectedWork& work, const std::vector<attach::TestData>& items) {
  if (items.empty()) return {};
  std::vector<FoundComponent> components;
  const Wait wait{.what = "the API server",
                  .deadline = Deadline::in(kConnectTime),
                  .pause_first = std::chrono::milliseconds(500),
                  .pause_longest = std::chrono::seconds(2)};
  CHAMBER_CHECK(eventually(wait, [&]() -> Result<void> {
    components = CHAMBER_TRY(attach::find_components(*work.cluster.api, work.cluster.file, definitions()));
    return {};
  }));
  std::vector<std::function<Result<void>()>> removals;
  for (const attach::TestData& item : items)
    removals.emplace_back(
        [&] { return remove_item(work, components, item).context("removing test data from " + item.service); });
  return side_by_side(removals);
}

// Holds the Lease from acquire() until it is destroyed, and turns a cancellation into a stop request.
class Turn {
 public:
  explicit Turn(const ConnectedWork& work) : work_(work), lease_(lost_) {
    cancellation_ = std::jthread([this](const std::stop_token& ended) {
      while (!work_.is_cancelled() && sleep_until(now() + std::chrono::milliseconds(100), ended)) continue;
      stop_.request_stop();
    });
  }
  ~Turn() {
    lease_.end();
    if (!is_held_) return;
    if (const Result<void> released = work_.cluster.home().release_lease(work_.run_id); !released)
      log::warn("the next run will wait for the Lease to expire: {}", released.error());
  }
  Turn(const Turn&) = delete;
  Turn& operator=(const Turn&) = delete;

  Result<void> acquire(Deadline patience) {
    CHAMBER_CHECK(work_.cluster.home().acquire_lease(work_.run_id, patience, stop_.get_token()));
    is_held_ = true;
    return lease_.watch([this] { return work_.cluster.home().renew_lease(work_.run_id); });
  }
  [[nodiscard]] std::stop_source& stop() { return stop_; }
  // A stop condition: the Lease could not be renewed.
  [[nodiscard]] Result<void> check() const {
    if (!lost_.stop_requested()) return {};
    return fail(ErrorKind::kUnavailable, "{}", lease_.why_stopped());
  }

 private:
  const ConnectedWork& work_;
  std::stop_source stop_;
  std::stop_source lost_;
  StopConditions lease_;
  bool is_held_ = false;
  std::jthread cancellation_;
};

Result<void> check_switch(const AttachedCluster& cluster) {
  const std::string why = CHAMBER_TRY(cluster.home().stops()).all;
  if (why.empty()) return {};
  return fail(ErrorKind::kUnavailable, "{}; `chamber attach stop FILE --lift` allows runs again", why);
}

Result<void> check_consent(const AttachedPlatform& attached) {
  for (const auto& [name, given] : attached.survey.consent) {
    const attach::Consent consent = CHAMBER_TRY(
        attach::consent_of(CHAMBER_TRY(attach::read_namespace(*attached.cluster.api, name)), attached.cluster.file));
    if (consent.level < given)
      return fail(ErrorKind::kInput, "the namespace {} now consents only to {}", name, to_string(consent.level));
    for (const std::string& accepted : attached.survey.accepted.at(name)) {
      if (!consent.accepted.contains(accepted))
        return fail(ErrorKind::kInput, "the namespace {} no longer accepts the risk `{}`", name, accepted);
    }
  }
  return {};
}

// A refusal before the load has changed nothing, so a matrix counts it as not run.
Result<void> unless_not_run(Result<void> step) {
  if (step || step.error().kind() == ErrorKind::kInterrupted) return step;
  return fail_not_run("{}", step.error().message());
}

// The runner has then waited for the nodes already.
bool found_unhealthy_node(const Result<RunOutcome>& outcome) {
  return outcome && outcome->incomplete.empty() &&
         std::ranges::any_of(outcome->verdict.results, [](const CheckResult& result) {
           return result.check == "nodes recovered" && result.judgement == Judgement::kFail;
         });
}

CheckResult injection_failure(const std::string& why) {
  CheckResult result;
  result.check = kFaultsInjected;
  result.judgement = Judgement::kFail;
  result.summary = why;
  return result;
}

class Attachment {
 public:
  Attachment(const ConnectedWork& work, const ConnectedRun& run) : work_(work), run_(run), turn_(work) {}

  ConnectedEnd run() {
    ConnectedEnd end{.ran = unless_not_run(turn_.acquire(Deadline(now())))};
    if (end.ran) end.ran = connect_and_run(end);
    end.cleaned = remove_test_data(work_, data_);
    return end;
  }

 private:
  Result<void> connect_and_run(ConnectedEnd& end) {
    CHAMBER_CHECK(unless_not_run(check_switch(work_.cluster)));
    const AttachedPlatform attached = CHAMBER_TRY(AttachedPlatform::examine(work_.cluster));
    CHAMBER_CHECK(require_allowed(attached, run_.plan, PlanTimes::kAdapted));
    if (const Result<void> old = remove_test_data(work_, CHAMBER_TRY(work_.cluster.home().recorded())); !old)
      tell_progress(work_, "warning", old.error().message());
    const TeamPlatform team = attached.team();
    std::vector<FoundComponent> tested;
    for (const FoundComponent* const found : tested_by(team, run_.plan)) {
      tested.push_back(*found);
      end.notes.push_back({"the test data is removed, but traces stay in " +
                               find_definition(definitions(), found->component)->connection->traces,
                           found->service});
    }
    const Connections connections = CHAMBER_TRY(Connections::open(work_, tested, turn_.stop().get_token()));
    StopConditions conditions(turn_.stop());
    BlastRadius guard(attached, *connections.platform, *connections.substrate, conditions, turn_.stop().get_token());
    LeftAsFound health(attached, *connections.platform);
    Result<void> ran = unless_not_run(prepare(attached, connections, tested, conditions));
    if (ran) ran = unless_not_run(admit_plan(conditions, guard, health));
    if (ran) ran = load_and_examine(connections, conditions, guard, health);
    conditions.end();
    const std::string stopped = conditions.why_stopped();
    end.was_stopped = !stopped.empty() || injected_nothing_;
    std::ranges::copy(connections.substrate->agents().notes(), std::back_inserter(end.notes));
    if (ran) return {};
    // Without the causes: damage or a stop must not count as "not run".
    const std::string& why = ran.error().message();
    if (!damage_.empty()) return fail(ErrorKind::kHarness, "{} The run has no verdict: {}", damage_, why);
    if (!stopped.empty()) return fail(ErrorKind::kHarness, "stopped: {} ({})", stopped, why);
    return ran;
  }

  Result<void> prepare(const AttachedPlatform& attached, const Connections& connections,
                       const std::vector<FoundComponent>& tested, StopConditions& conditions) {
    CHAMBER_CHECK(conditions.watch([this] { return turn_.check(); }));
    CHAMBER_CHECK(conditions.watch([this] { return check_switch(work_.cluster); }));
    CHAMBER_CHECK(conditions.watch([&attached] { return check_consent(attached); }));
    CHAMBER_CHECK(conditions.watch([&connections] { return connections.substrate->agents().check(); }));
    for (const attach::StopQuery& query : work_.cluster.file.stop_when)
      CHAMBER_CHECK(conditions.watch([&query] { return attach::ask_stop_query(query); }, query.failing_for));
    const TaskContext task{turn_.stop().get_token(), Deadline::in(kConnectTime)};
    std::vector<attach::TestData> items;
    for (const FoundComponent& found : tested) {
      // Nothing is written with a login that cannot look for it afterwards.
      CHAMBER_TRY(dynamic_cast<Connected&>(*connections.platform->component_of(found.component))
                      .remove_data(work_.run_id, task)
                      .context("connecting to " + found.service));
      items.push_back({work_.run_id, found.component, found.service});
    }
    data_ = items;
    CHAMBER_CHECK(work_.cluster.home().record(data_));
    CHAMBER_CHECK(connections.platform->bring_up(kPhaseApplications, task.stop, task.deadline, {}));
    for (const FoundComponent& found : tested)
      tell_progress(work_, "connect", fmt::format("{}, as the run {}", found.service, work_.run_id));
    return {};
  }

  Result<void> admit_plan(StopConditions& conditions, BlastRadius& guard, LeftAsFound& health) {
    std::set<std::string> hit;
    for (const language::FaultEntry& fault : run_.plan.faults) hit.insert(component_hit_by(fault));
    CHAMBER_CHECK(health.examine_before(hit, {.patience = kHealthyBeforeLoad, .stop = turn_.stop().get_token()}));
    CHAMBER_CHECK(guard.prepare(run_.plan));
    CHAMBER_CHECK(conditions.watch([this, &guard] { return guard.check_protections(run_.plan); }));
    return conditions.watch([&guard] { return guard.check_other_nodes(); });
  }

  // However the load ends, the nodes are examined.
  Result<void> load_and_examine(const Connections& connections, StopConditions& conditions, BlastRadius& guard,
                                LeftAsFound& health) {
    Platform& platform = *connections.platform;
    const Duration healing_time = longest_healing_time(platform.components());
    Result<RunOutcome> loaded = load(platform, conditions, guard);
    if (loaded && !loaded->incomplete.empty()) tell_progress(work_, "load", loaded->incomplete);
    conditions.end();
    for (const NodeSpec& node : connections.substrate->nodes())
      connections.substrate->agents().end(node.name, {fault_agent::Kind::kNetwork, fault_agent::Kind::kProcesses});
    CheckResult left = examine(health, found_unhealthy_node(loaded) ? kSecondExamination : healing_time);
    if (left.judgement == Judgement::kFail) damage_ = left.summary;
    RunOutcome outcome = CHAMBER_TRY(std::move(loaded));
    injected_nothing_ = !run_.plan.faults.empty() && outcome.incomplete.empty() &&
                        std::ranges::all_of(outcome.faults, [](const FaultOutcome& one) { return one.proof.empty(); });
    if (const std::string why = guard.why_exhausted(); !why.empty()) {
      outcome.verdict.add(injection_failure(why), 0);
    } else if (injected_nothing_ && *run_.plan.within_tolerance) {
      outcome.verdict.add(injection_failure("no fault of the schedule took effect, so nothing was tested"), 0);
    }
    outcome.verdict.add(std::move(left), 0);
    return write_artifacts(
        {run_.folder, run_.name, run_.folder, run_.started, run_.command, run_.plan, outcome, platform});
  }

  // Only the end of this pod cuts it short.
  CheckResult examine(LeftAsFound& health, Duration patience) {
    tell_progress(work_, "nodes", "checking that the platform is as healthy as before");
    std::stop_source hurry;
    const std::jthread limit([&hurry](const std::stop_token& ended) {
      while (!interrupted() && sleep_until(now() + std::chrono::milliseconds(100), ended)) continue;
      if (sleep_until(now() + kExaminationAfterSignal, ended)) hurry.request_stop();
    });
    return health.examine_after(run_.name, {.patience = patience, .stop = hurry.get_token()});
  }

  Result<RunOutcome> load(Platform& platform, StopConditions& conditions, BlastRadius& guard) {
    OutageWatch outages = CHAMBER_TRY(OutageWatch::of(run_.plan, CHAMBER_TRY(platform.budgets())));
    const auto live = [&](const LiveView& view) {
      if (const Result<void> served = outages.look(view); !served) conditions.stop(served.error().message());
      if (std::min(view.at, view.of) > work_.cluster.file.limits.run + kBeyondRunLimit)
        conditions.stop("the waits for its faults made the load last longer than limits.run");
      work_.tell(live_json(view));
    };
    const RunRequest request{
        .plan = run_.plan,
        .platform = platform,
        .history_file = run_.folder / "history.bin",
        .stop = turn_.stop().get_token(),
        .progress = [this](const std::string& what, const std::string& text) { tell_progress(work_, what, text); },
        .live = live,
        .guard = &guard};
    return run_plan(request);
  }

  const ConnectedWork& work_;
  const ConnectedRun& run_;
  Turn turn_;
  std::vector<attach::TestData> data_;
  std::string damage_;  // who needs a person
  bool injected_nothing_ = false;
};

}  // namespace

std::string new_attached_run_id() {
  return "r" + random_hex(4);
}

ConnectedEnd run_connected(const ConnectedWork& work, const ConnectedRun& run) {
  return Attachment(work, run).run();
}

Result<void> reap_connected(const ConnectedWork& work) {
  Turn turn(work);
  CHAMBER_CHECK(turn.acquire(Deadline::in(attach::kCleanUpTime)));
  return remove_test_data(work, CHAMBER_TRY(work.cluster.home().recorded()));
}

}  // namespace chamber
