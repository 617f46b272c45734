#include "scenarios/runner/fault_schedule.h"

#include <algorithm>
#include <map>

#include "chaos/fault.h"
#include "chaos/faults/start_failure.h"
#include "chaos/target.h"
#include "harness/base/eventually.h"
#include "harness/base/side_by_side.h"
#include "harness/check/exemptions.h"
#include "harness/check/noise/injected_delay.h"
#include "harness/check/noise/no_server.h"
#include "harness/check/run_facts.h"
#include "scenarios/runner/affected_loads.h"
#include "scenarios/runner/broken_parts.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;

// Beyond the fault's own end, so that undoing it in time is what normally ends it.
constexpr Duration kTimeToLiveSlack = std::chrono::seconds(5);
constexpr Duration kRecovery = std::chrono::seconds(60);
// A fault that had to wait until others are whole again lasts at least so long, or is skipped.
constexpr Duration kLeastHarm = std::chrono::seconds(1);
// So long one that is done in a moment may be late.
constexpr Duration kPatience = std::chrono::seconds(15);
constexpr Duration kLook = milliseconds(200);

TargetContext target_context(Platform& platform) {
  return {platform.substrate().nodes(), [&platform](std::string_view role) { return platform.resolve(role); }};
}

HurtNodes hurt_nodes(const RunRequest& request) {
  std::map<std::string, std::int64_t> tolerates;
  for (const language::ResolvedComponent& component : request.plan.stack.components) {
    tolerates[component.name] = *component.tolerates;
  }
  std::map<std::string, std::string> component_of;
  for (const NodeSpec& node : request.platform.substrate().nodes()) component_of[node.name] = node.component;
  return {std::move(tolerates), std::move(component_of)};
}

// The language's values without the language.
struct ToActionValue {
  ActionValue operator()(bool value) const { return value; }
  ActionValue operator()(std::int64_t value) const { return value; }
  ActionValue operator()(double value) const { return value; }
  ActionValue operator()(Duration value) const { return value; }
  ActionValue operator()(const document::Rate& value) const { return value.per_second(); }
  ActionValue operator()(const document::Percentage& value) const { return value.fraction(); }
  ActionValue operator()(const document::ByteSize& value) const { return static_cast<std::int64_t>(value.bytes); }
  ActionValue operator()(const std::string& value) const { return value; }
  ActionValue operator()(const language::Budget& value) const { return value.fixed; }
};

bool is_of_servers(const Error& error) {
  return error.kind() == ErrorKind::kUnavailable || error.kind() == ErrorKind::kTimeout ||
         error.kind() == ErrorKind::kSystem;
}

// Claims to hurt and doesn't: its proof must fail.
class Harmless final : public Fault {
 public:
  explicit Harmless(std::unique_ptr<Fault> claimed) : claimed_(std::move(claimed)) {}
  [[nodiscard]] std::string describe() const override { return claimed_->describe(); }
  Result<void> apply() override { return {}; }
  Result<std::string> prove(const std::stop_token& stop) override { return claimed_->prove(stop); }
  Result<void> undo() override { return {}; }

 private:
  std::unique_ptr<Fault> claimed_;
};

}  // namespace

Random fault_random(const language::Plan& plan, std::size_t index) {
  return Random(plan.seed.value).fork(fmt::format("fault {}", index));
}

FaultSchedule::FaultSchedule(const RunRequest& request, Recorder& recorder, RoleWatch& roles, Instant begin,
                             Duration healing_time)
    : request_(request),
      recorder_(recorder),
      roles_(roles),
      begin_(begin),
      recovery_(std::max(kRecovery, healing_time)),
      hurt_(hurt_nodes(request)) {
  outcomes_.resize(request.plan.faults.size());
  ends_.resize(request.plan.faults.size());
  starter_ = std::jthread([this] { start_each(); });
}

// A thread for each fault from its time on, so that a long schedule takes no more than what is on at once.
void FaultSchedule::start_each() {
  const auto& faults = request_.plan.faults;
  std::vector<std::size_t> order(faults.size());
  for (std::size_t i = 0; i < order.size(); ++i) order[i] = i;
  std::stable_sort(order.begin(), order.end(),
                   [&](std::size_t a, std::size_t b) { return *faults[a].at < *faults[b].at; });
  for (const std::size_t index : order) {
    if (!sleep_until(time_of(*faults[index].at), request_.stop)) return;
    running_.remove_if([](const Running& running) { return running.ended.load(); });
    Running& running = running_.emplace_back();
    running.thread = std::jthread([this, index, &running] {
      ends_[index] = carry_out(request_.plan.faults[index], index);
      running.ended = true;
    });
    const language::FaultSpec* const spec = language::standard_vocabulary().fault(*faults[index].kind);
    if (spec != nullptr && spec->stops_clock) stop_clock_for(running.thread);
  }
}

void FaultSchedule::stop_clock_for(std::jthread& fault) {
  std::unique_lock lock(clock_mutex_);
  stopped_since_ = now();
  lock.unlock();
  fault.join();
  lock.lock();
  postponed_ += now() - *stopped_since_;
  stopped_since_.reset();
}

Duration FaultSchedule::postponed() const {
  const std::lock_guard lock(clock_mutex_);
  return postponed_ + (stopped_since_ ? now() - *stopped_since_ : Duration::zero());
}

Result<std::vector<FaultOutcome>> FaultSchedule::finish() {
  starter_.join();
  running_.clear();
  for (const Result<void>& end : ends_) {
    if (!end) return tl::unexpected(end.error());
  }
  // What was skipped, or had not begun when the run was stopped, is no fault of this run.
  std::erase_if(outcomes_, [](const FaultOutcome& outcome) { return outcome.name.empty(); });
  return outcomes_;
}

std::vector<std::string> FaultSchedule::under_way() const {
  const std::lock_guard lock(mutex_);
  return under_way_;
}

Result<FaultSchedule::Chosen> FaultSchedule::resolve(const language::FaultEntry& entry, std::size_t index) {
  Chosen chosen{.nodes = {}, .random = fault_random(request_.plan, index)};
  if (entry.target) {
    chosen.nodes = CHAMBER_TRY(resolve_target(**entry.target, target_context(request_.platform), chosen.random));
  }
  return chosen;
}

Instant FaultSchedule::latest_start(const language::FaultEntry& entry) const {
  return time_of(entry.length ? entry.end() - kLeastHarm : *entry.at + kPatience);
}

std::optional<FaultSchedule::Chosen> FaultSchedule::choose(const language::FaultEntry& entry, std::size_t index) {
  const Instant latest = latest_start(entry);
  while (true) {
    auto chosen = resolve(entry, index);
    if (!*request_.plan.within_tolerance) {
      if (chosen) return *std::move(chosen);
      outcomes_[index].name = entry.name();
      not_done(entry.name(), chosen.error());
      return std::nullopt;
    }
    const std::string why = chosen ? hurt_.enter(chosen->nodes) : chosen.error().message();
    if (why.empty()) return *std::move(chosen);
    if (now() < latest && sleep_until(now() + kLook, request_.stop)) continue;
    recorder_.event(EventKind::kNote, "skipped " + entry.name(), why);
    tell(fmt::format("skipped {}: {}", entry.name(), why));
    return std::nullopt;
  }
}

void FaultSchedule::tell(const std::string& text) {
  const std::lock_guard lock(mutex_);
  request_.progress("fault", text);
}

void FaultSchedule::not_done(const std::string& subject, const Error& why, Instant started, bool may_be_done) {
  const std::string text = fmt::format("{}: {}", may_be_done ? "outcome unknown" : "not done", why.message());
  recorder_.event(EventKind::kFaultStart, subject, "", started);
  recorder_.event(EventKind::kFaultNotProved, subject, may_be_done ? text : why.message());
  recorder_.event(EventKind::kFaultEnd, subject, "");
  tell(fmt::format("{}: {}", subject, text));
}

void FaultSchedule::not_completed(const language::FaultEntry& entry, const Fault& fault, const Error& why,
                                  Instant started) {
  // A request may have been carried out despite a timeout, a closed connection or a server error.
  const bool may_be_done = why.kind() == ErrorKind::kTimeout || why.kind() == ErrorKind::kUnavailable ||
                           why.kind() == ErrorKind::kInterrupted;
  not_done(fault.describe(), why, started, may_be_done);
  if (find_fault(*entry.kind) != nullptr || request_.stop.stop_requested()) return;
  // A violation that an action saw before its error still counts.
  std::vector<Finding> broken = fault.findings();
  std::erase_if(broken, [](const Finding& finding) { return finding.held; });
  found(entry, fault.describe(), broken);
}

Result<std::unique_ptr<Fault>> FaultSchedule::make(const language::FaultEntry& entry,
                                                   const std::vector<std::string>& nodes, Random& random) {
  const Duration length = entry.length ? **entry.length : Duration::zero();
  ActionRequest action{.name = *entry.kind,
                       .targets = nodes,
                       .length = length,
                       .stop = request_.stop,
                       .time_to_live = length + kTimeToLiveSlack};
  for (const auto& [name, value] : entry.parameters.all()) action.values[name] = std::visit(ToActionValue{}, *value);
  if (effects_of(action.name).on_links && action.values.contains("to")) {
    const std::string to = CHAMBER_TRY(action.get<std::string>("to"));
    action.others = CHAMBER_TRY(resolve_other_end(to, nodes, target_context(request_.platform), random));
  }
  action.seed = random.next();
  const ActionDefinition* const fault = find_fault(action.name);
  return fault == nullptr ? request_.platform.make_action(action) : fault->make(action, request_.platform);
}

Result<void> FaultSchedule::carry_out(const language::FaultEntry& entry, std::size_t index) {
  std::optional<Chosen> chosen = choose(entry, index);
  if (!chosen) return {};
  FaultOutcome& outcome = outcomes_[index];
  outcome.name = entry.name();
  outcome.time_to_live = entry.end() - *entry.at + kTimeToLiveSlack;
  SafetyGuard* const guard = request_.guard;
  if (guard == nullptr) return inject(entry, *chosen, outcome);
  if (const Result<void> admitted = guard->admit(entry, chosen->nodes, latest_start(entry)); !admitted) {
    hurt_.leave(chosen->nodes);
    not_done(entry.name(), admitted.error());
    return {};
  }
  Result<void> ended = inject(entry, *chosen, outcome);
  guard->release(entry);
  return ended;
}

Result<void> FaultSchedule::inject(const language::FaultEntry& entry, Chosen& chosen, FaultOutcome& outcome) {
  auto made = make(entry, chosen.nodes, chosen.random);
  if (!made) {
    hurt_.leave(chosen.nodes);
    // Nobody has the role now, or the like: it isn't done, and the run is told so. Anything else is the harness's.
    if (made.error().kind() == ErrorKind::kHarness) return tl::unexpected(made.error());
    not_done(entry.name(), made.error());
    return {};
  }
  if (breaks_harness(request_.plan, "faults_do_nothing")) made = std::make_unique<Harmless>(std::move(*made));
  outcome.resolved = fmt::format("{}", fmt::join(chosen.nodes, ", "));
  roles_.fault_begins(entry, chosen.nodes);
  Result<void> ended = hurt(entry, **made, chosen.nodes, outcome);
  roles_.fault_ends(entry);
  return ended;
}

Result<void> FaultSchedule::hurt(const language::FaultEntry& entry, Fault& fault, const std::vector<std::string>& nodes,
                                 FaultOutcome& outcome) {
  const std::string subject = fault.describe();
  const Duration round_trip = CHAMBER_TRY(added_round_trip(entry));
  const language::FaultSpec* const spec = language::standard_vocabulary().fault(*entry.kind);
  if (spec != nullptr && spec->only_observes) recorder_.event(EventKind::kNote, std::string(kOnlyObserves), subject);
  const Instant started = now();
  const Result<void> applied = fault.apply();
  if (!applied) {
    not_completed(entry, fault, applied.error(), started);
    hurt_.leave(nodes);
    return {};
  }
  recorder_.event(EventKind::kFaultStart, subject, "", started);
  {
    const std::lock_guard lock(mutex_);
    under_way_.push_back(subject);
  }
  const auto proof = fault.prove(request_.stop);
  const Instant proven_at = now();
  if (proof) outcome.proof = *proof;
  recorder_.event(proof ? EventKind::kFaultProved : EventKind::kFaultNotProved, subject,
                  proof ? *proof : proof.error().message());
  if (proof && stops_nodes(entry)) {
    for (const std::string& load : loads_that_need(request_.plan, request_.platform.substrate().nodes(), nodes)) {
      recorder_.event(EventKind::kNote, std::string(kNoServerFor) + load, subject);
    }
  }
  tell(fmt::format("{}: {}", subject, proof ? *proof : "not proven: " + proof.error().message()));
  static_cast<void>(sleep_until(time_of(entry.end()), request_.stop));  // a stop ends the fault now
  if (proof && round_trip > Duration::zero()) {
    const std::string detail = injected_delay_text(round_trip, now() - proven_at);
    for (const std::string& load : loads_that_connect_to(request_.plan, request_.platform.substrate().nodes(), nodes)) {
      recorder_.event(EventKind::kNote, std::string(kInjectedDelayFor) + load, detail, proven_at);
    }
  }
  recorder_.event(EventKind::kFaultUndo, subject, "");
  Result<std::string> undone = undo(fault);
  // When a team's own undo or a server's answer is the cause, the fault is not proven and the examination of the nodes
  // decides. On somebody else's platform a fault that may still be in place ends the run, as the harness's errors do.
  if (!undone &&
      (undone.error().kind() == ErrorKind::kInput || (is_of_servers(undone.error()) && request_.guard == nullptr))) {
    recorder_.event(EventKind::kFaultNotProved, subject, undone.error().message());
    outcome.proof.clear();
    undone = "not undone: " + undone.error().message();
  }
  recorder_.event(EventKind::kFaultEnd, subject, undone ? *undone : undone.error().message());
  {
    const std::lock_guard lock(mutex_);
    under_way_.erase(std::find(under_way_.begin(), under_way_.end(), subject));
  }
  found(entry, subject, fault.findings());
  if (!undone) return tl::unexpected(undone.error().context("undoing " + subject));
  if (*undone != kUndone) {
    // What doesn't do its work again stays hurt: nothing else of its component may be hurt beside it.
    tell(fmt::format("{}: {}", subject, *undone));
    return {};
  }
  hurt_.leave(nodes);
  return {};
}

void FaultSchedule::found(const language::FaultEntry& entry, const std::string& subject,
                          const std::vector<Finding>& findings) {
  for (const Finding& finding : findings) {
    recorder_.event(finding.held ? EventKind::kHeld : EventKind::kBroken, *entry.kind,
                    fmt::format("{}: {}", finding.promise, finding.seen));
    tell(fmt::format("{}: {}: {}: {}", subject, finding.held ? "held" : "BROKEN", finding.promise,
                     finding.seen.substr(0, finding.seen.find('\n'))));
  }
}

Result<std::string> FaultSchedule::undo(Fault& fault) {
  const Result<void> undone = fault.undo();
  const std::vector<std::string> nodes = fault.restarted();
  if (!undone && (!is_start_failure(undone.error()) || !is_of_servers(undone.error())))
    return tl::unexpected(undone.error());
  // A server that has not started yet still gets its time to recover.
  if (!undone) recorder_.event(EventKind::kNote, "undoing " + fault.describe(), undone.error().message());
  // All at once: one whose quorum is down with it can't do its work before the others do.
  std::vector<std::string> problems(nodes.size());
  std::vector<std::function<Result<void>()>> work;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    work.emplace_back([&, i]() -> Result<void> {
      if (request_.stop.stop_requested()) return {};
      const auto recovered = request_.platform.recover(nodes[i], {request_.stop, Deadline::in(recovery_)});
      if (!recovered && !request_.stop.stop_requested()) problems[i] = recovered.error().message();
      return {};
    });
  }
  CHAMBER_CHECK(side_by_side(work));
  std::vector<std::string> lost;
  const std::lock_guard lock(mutex_);
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    // A node that was started again and doesn't come back is for the checks to judge, not the end of the run.
    if (problems[i].empty()) continue;
    given_up_.insert(nodes[i]);
    lost.push_back(fmt::format("{}: {}", nodes[i], problems[i]));
  }
  if (lost.empty()) return std::string(kUndone);
  if (!undone) lost.push_back(undone.error().message());
  return fmt::format("{}{}", kNotRecovered, fmt::join(lost, "; "));
}

}  // namespace chamber
