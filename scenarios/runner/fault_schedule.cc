#include "scenarios/runner/fault_schedule.h"

#include <algorithm>
#include <map>

#include "chaos/fault.h"
#include "fixtures/platform/examination.h"
#include "harness/base/eventually.h"
#include "harness/cell/target_list.h"
#include "harness/history/event_text.h"
#include "harness/history/events.h"
#include "scenarios/language/events/trigger.h"
#include "scenarios/language/steps/commands.h"
#include "scenarios/language/steps/step_list.h"
#include "scenarios/runner/steps/steps.h"
#include "scenarios/words/shared_hosts.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;

constexpr Duration kRecovery = std::chrono::seconds(60);
// A fault that had to wait until others are whole again lasts at least so long, or is skipped.
constexpr Duration kLeastHarm = std::chrono::seconds(1);
// So long one that is done in a moment may be late.
constexpr Duration kPatience = std::chrono::seconds(15);
constexpr Duration kLook = milliseconds(200);
// Asking the servers for a role takes time, so that starts this long before `after` is over.
constexpr Duration kResolvedAhead = milliseconds(200);
// A fault that gets its nodes more than this after its event and `after` has missed the moment.
constexpr Duration kEventMoment = std::chrono::seconds(1);
// A guard admits a fault at most so long before its start.
constexpr Duration kAdmittedAhead = std::chrono::seconds(5);

std::string component_of_entry(const language::FaultEntry& fault) {
  return component_named_by(fault.target ? targets_in(**fault.target).front() : *fault.kind);
}

// After a `crash` the supervisor restarts the program, so chamber only watches.
Result<void> await_supervisors(const RunRequest& request, const std::vector<std::string>& nodes, Instant latest) {
  const Wait wait{"the crashed nodes to work again", Deadline::in(latest - now()), request.stop, kLook, kLook};
  return eventually(wait, [&]() -> Result<void> {
    for (const std::string& node : nodes) {
      Component* const component = request.platform.component_of(component_named_by(node));
      if (component != nullptr) CHAMBER_TRY(component->examine(node, Deadline::in(std::chrono::seconds(5))));
    }
    return {};
  });
}

std::optional<NodeStates::Tolerance> tolerance_of(const language::Plan& plan) {
  if (!*plan.within_tolerance) return std::nullopt;
  NodeStates::Tolerance tolerance;
  for (const language::ResolvedComponent& component : plan.stack.components)
    tolerance[component.name] = *component.tolerates;
  return tolerance;
}

}  // namespace

Random fault_random(const language::Plan& plan, std::size_t index) {
  return Random(plan.seed.value).fork(fmt::format("fault {}", index));
}

FaultSchedule::FaultSchedule(const RunRequest& request, Recorder& recorder, RoleWatch& roles, Instant begin,
                             Duration healing_time, Steps* steps, std::function<void()> end_run)
    : request_(request),
      recorder_(recorder),
      roles_(roles),
      begin_(begin),
      healing_time_(healing_time),
      sequence_(request, recorder, std::move(end_run)),
      attendant_(request.plan, request.platform.find<AttendedService>(), recorder, roles.board(), healing_time),
      states_(request.platform.substrate(), tolerance_of(request.plan), std::bind_front(&FaultSchedule::recover, this)),
      context_{request,
               recorder,
               states_,
               roles.board(),
               std::bind_front(&FaultSchedule::time_of, this),
               std::bind_front(&FaultSchedule::tell, this),
               std::bind_front(&FaultSchedule::show, this),
               std::bind_front(&FaultSchedule::note_end, this),
               steps} {
  outcomes_.resize(request.plan.faults.size());
  ends_.resize(request.plan.faults.size());
  late_.resize(request.plan.faults.size());
  starter_ = std::jthread([this] { start_each(); });
  if (language::has_steps(request.plan.faults)) step_starter_ = std::jthread([this] { start_steps(); });
}

// A node that a command has stopped is the runbook's to start, and the final examination judges it.
Result<void> FaultSchedule::recover(const std::string& node, const std::stop_token& cancelled) const {
  HeldProcesses& processes = request_.platform.substrate().processes();
  const int stops = processes.stops_by_command(node);
  const auto is_runbooks = [&] {
    return (context_.steps != nullptr && context_.steps->removed().contains(node)) ||
           !processes.stopped_by_command(node).empty() || processes.stops_by_command(node) != stops;
  };
  if (is_runbooks()) return {};
  std::stop_source given_up;
  const std::stop_callback on_cancel(cancelled, [&given_up] { given_up.request_stop(); });
  std::jthread watch;
  if (context_.steps != nullptr) {
    watch = std::jthread([&](const std::stop_token& done) {
      while (!is_runbooks() && sleep_until(now() + kLook, done)) continue;
      given_up.request_stop();
    });
  }
  Result<void> recovered =
      request_.platform.recover(node, {given_up.get_token(), Deadline::in(std::max(kRecovery, healing_time_))});
  return is_runbooks() ? Result<void>() : recovered;
}

void FaultSchedule::start_steps() {
  const auto start = [this](std::size_t index) -> std::function<void()> {
    if (request_.plan.faults[index].step) starts_at(index, now());
    return [this, index, work = work_for(index)] {
      ends_[index] = work();
      sequence_.ended(index, false);  // unless it has said otherwise
    };
  };
  const auto await_nodes = [this] {
    Platform& platform = request_.platform;
    if (context_.steps != nullptr) context_.steps->recover_restarted(Deadline(recovery_deadline().value_or(now())));
    const ExaminationOptions options{
        .patience = std::max(recovery_deadline().value_or(now()) - now(), Duration()),
        .given_up = given_up(),
        .stop = request_.stop,
        .removed = context_.steps == nullptr ? std::set<std::string>() : context_.steps->removed()};
    request_.progress("step",
                      fmt::format("The steps have ended. The nodes get {} to recover.", human(options.patience)));
    // The final examination records what it finds.
    static_cast<void>(examine_nodes(platform.substrate(), platform.components(), options).ok());
  };
  if (request_.plan.resumes_at && context_.steps != nullptr) {
    for (const auto& [name, nodes] : context_.steps->remembered_nodes()) {
      if (language::fault_named(request_.plan.faults, name) == nullptr)
        context_.board.post(EventBoard::Kind::kStartOf, name, nodes);
    }
  }
  sequence_.run(time_of(*request_.plan.faults.front().at), {start, await_nodes});
}

void FaultSchedule::starts_at(std::size_t index, Instant start) {
  const Duration late = start - time_of(*request_.plan.faults[index].at);
  const std::lock_guard lock(clock_mutex_);
  late_[index] = latest_late_ = late;
}

Instant FaultSchedule::time_for(const language::FaultEntry& entry, Duration since_begin) const {
  const Instant planned = time_of(since_begin);
  const std::lock_guard lock(clock_mutex_);
  return planned + late_[static_cast<std::size_t>(&entry - request_.plan.faults.data())];
}

void FaultSchedule::note_end(std::size_t index, bool has_worked) {
  std::unique_lock lock(clock_mutex_);
  last_removal_ = now();
  lock.unlock();
  sequence_.ended(index, has_worked);
}

std::optional<Instant> FaultSchedule::recovery_deadline() const {
  const std::lock_guard lock(clock_mutex_);
  if (!last_removal_) return std::nullopt;
  return *last_removal_ + std::max(kRecovery, healing_time_);
}

Duration FaultSchedule::load_extension() const {
  if (!language::has_steps(request_.plan.faults)) return postponed();
  // The load's clients take their turns ahead of time, and leave when there is none.
  const Instant end = sequence_.load_end().value_or(now() + std::chrono::hours(1));
  return std::max(postponed(), end - begin_ - *request_.plan.duration);
}

Duration FaultSchedule::expected_extension() const {
  if (!language::has_steps(request_.plan.faults) || sequence_.load_end()) return load_extension();
  const Duration least = std::max(postponed(), now() + language::kLoadAfterSteps - begin_ - *request_.plan.duration);
  const std::lock_guard lock(clock_mutex_);
  return std::max(least, latest_late_);
}

// A thread for each fault from its time on, so that a long schedule takes no more than what is on at once.
void FaultSchedule::start_each() {
  const auto& faults = request_.plan.faults;
  std::vector<std::size_t> order;
  for (std::size_t i = 0; i < faults.size(); ++i) {
    if (!faults[i].follows_steps()) order.push_back(i);
  }
  std::ranges::stable_sort(order, {}, [&](std::size_t index) { return *faults[index].at; });
  // A guard takes its time, so the clock stops for it. A random schedule keeps its length instead.
  const bool stops_for_guard = request_.guard != nullptr && !*request_.plan.within_tolerance;
  Admitted admitted;
  std::map<std::size_t, std::function<Result<void>()>> due;  // by index
  for (std::size_t i = 0; i < order.size(); ++i) {
    const std::size_t index = order[i];
    if (!sleep_until(time_of(*faults[index].at), request_.stop)) break;
    running_.remove_if([](const Running& running) { return running.ended.load(); });
    // All faults of this moment listen before the first of them can cause an event.
    for (std::size_t j = i + due.size(); j < order.size() && *faults[order[j]].at == *faults[index].at; ++j)
      due[order[j]] = work_for(order[j]);
    std::function<Result<void>()> work = std::move(due.extract(index).mapped());
    if (stops_for_guard) {
      if (!admitted.contains(index)) stop_clock_for([&] { admit_ahead(std::span(order).subspan(i), admitted); });
      if (request_.stop.stop_requested()) break;
      // The wait for a later fault must not make this one last longer.
      InjectionContext context = context_;
      context.time_of = [begin = time_of({})](Duration since_begin) { return begin + since_begin; };
      work = [this, index, context, chosen = admitted.at(index)] { return inject(index, chosen, context); };
      admitted.erase(index);
    }
    Running& running = running_.emplace_back();
    running.index = index;
    running.thread = std::jthread([this, &running, work = std::move(work)] {
      ends_[running.index] = work();
      running.ended = true;
    });
    const language::FaultSpec* const spec = language::standard_vocabulary().fault(*faults[index].kind);
    if (spec != nullptr && spec->stops_clock) stop_clock_for([&running] { running.thread.join(); });
  }
  for (const auto& [index, chosen] : admitted) {
    if (chosen) request_.guard->release(faults[index]);
  }
}

void FaultSchedule::admit_ahead(std::span<const std::size_t> coming, Admitted& admitted) {
  const auto& faults = request_.plan.faults;
  // A fault can move the roles of its component, so the next target there is not known yet.
  std::set<std::string> busy;
  for (const Running& running : running_) busy.insert(component_of_entry(faults[running.index]));
  for (const std::size_t index : coming) {
    const language::FaultEntry& entry = faults[index];
    if (*entry.at > *faults[coming.front()].at + kAdmittedAhead) return;
    const bool is_free = busy.insert(component_of_entry(entry)).second;
    if (admitted.contains(index) || (!is_free && index != coming.front())) continue;
    admitted.emplace(index, admit(entry, choose(entry, index), std::max(latest_start(entry), now() + kPatience)));
  }
}

Result<FaultSchedule::Chosen> FaultSchedule::admit(const language::FaultEntry& entry, Result<Chosen> chosen,
                                                   Instant latest) const {
  if (chosen && request_.guard != nullptr) CHAMBER_CHECK(request_.guard->admit(entry, chosen->nodes, latest));
  return chosen;
}

void FaultSchedule::stop_clock_for(const std::function<void()>& work) {
  std::unique_lock lock(clock_mutex_);
  stopped_since_ = now();
  lock.unlock();
  work();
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
  step_starter_ = {};
  running_.clear();
  states_.stop_retries();
  for (const Result<void>& end : ends_) {
    if (!end) return std::unexpected(end.error());
  }
  // What was skipped, or had not begun when the run was stopped, is no fault of this run.
  std::erase_if(outcomes_, [](const FaultOutcome& outcome) { return outcome.name.empty(); });
  return outcomes_;
}

std::vector<std::string> FaultSchedule::under_way() const {
  const std::lock_guard lock(mutex_);
  return under_way_;
}

Result<FaultSchedule::Chosen> FaultSchedule::resolve(const language::FaultEntry& entry, std::size_t index,
                                                     const std::vector<std::string>& event_nodes) {
  Chosen chosen{.nodes = {}, .random = fault_random(request_.plan, index)};
  if (entry.target) {
    chosen.nodes = CHAMBER_TRY(resolve_target(**entry.target, target_context(context_, event_nodes), chosen.random));
    chosen.nodes = language::with_nodes_on_their_hosts(request_.plan, entry, std::move(chosen.nodes));
  }
  return chosen;
}

Instant FaultSchedule::latest_start(const language::FaultEntry& entry) const {
  if (entry.within) return time_for(entry, entry.latest_start());
  return time_for(entry, entry.length ? entry.end() - kLeastHarm : *entry.at + kPatience);
}

Result<FaultSchedule::Chosen> FaultSchedule::choose(const language::FaultEntry& entry, std::size_t index,
                                                    const FaultCue& cue) {
  // Otherwise it waits only for a fault that starts or ends at the same moment.
  const bool may_wait = *request_.plan.within_tolerance || entry.within;
  const Instant latest = may_wait ? latest_start(entry) : now() + kLeastHarm;
  const language::FaultSpec* const spec = language::standard_vocabulary().fault(*entry.kind);
  const language::FaultEffects effects = spec == nullptr ? language::FaultEffects() : spec->effects;
  while (true) {
    Result<Chosen> chosen = resolve(entry, index, cue.nodes());
    if (!chosen && !may_wait && language::relative_targets_of(entry).empty()) return chosen;
    if (cue.event && !sleep_until(cue.event->seen + entry.delay(), request_.stop))
      return fail(ErrorKind::kInterrupted, "the run was stopped");
    const Result<void> begun = chosen ? states_.begin(index, chosen->nodes, effects) : std::unexpected(chosen.error());
    if (begun) return chosen;
    if (now() >= latest || !sleep_until(now() + kLook, request_.stop)) return std::unexpected(begun.error());
  }
}

void FaultSchedule::post_recoveries(const language::FaultEntry& ended) {
  const std::lock_guard lock(mutex_);
  if (ended.as) {
    if (const auto removal = context_.board.first_since(begin_, EventBoard::Kind::kEndOf, **ended.as))
      recovering_[**ended.as] = removal->nodes;
  }
  std::erase_if(recovering_, [this](const auto& fault) {
    if (!states_.have_recovered(fault.second)) return false;
    context_.board.post(EventBoard::Kind::kRecoveryFrom, fault.first, fault.second);
    return true;
  });
}

void FaultSchedule::tell(const std::string& text) {
  const std::lock_guard lock(mutex_);
  request_.progress(text.starts_with(fmt::format("{} ", kStepKind)) ? "step" : "fault", text);
}

void FaultSchedule::show(const std::string& subject, bool is_on) {
  const std::lock_guard lock(mutex_);
  if (is_on) {
    under_way_.push_back(subject);
  } else {
    under_way_.erase(std::ranges::find(under_way_, subject));
  }
}

std::function<Result<void>()> FaultSchedule::work_for(std::size_t index) {
  const language::FaultEntry& entry = request_.plan.faults[index];
  if (!entry.when) return [this, &entry, index] { return carry_out(entry, index); };
  // A fault starts and ends only once, so there is no later such event to wait for.
  const Instant since = (*entry.when)->is_of_fault() ? begin_ : time_for(entry, *entry.at);
  EventListener listener(**entry.when, request_.platform.substrate(), context_.board, target_context(context_, {}),
                         fault_random(request_.plan, index).fork("when"), since);
  return [this, index, listener]() mutable { return await_event(index, listener); };
}

// One for each node that the event can come from, if the fault depends on that node.
std::vector<ActionRequest> FaultSchedule::candidates(std::size_t index) {
  const language::FaultEntry& entry = request_.plan.faults[index];
  std::set<std::vector<std::string>> sources;
  for (const language::RelativeTarget& target : language::relative_targets_of(entry)) {
    for (const NodeSpec& node : request_.platform.substrate().nodes()) {
      if (target.fault.empty() && node.component == target.component) sources.insert(std::vector{node.name});
    }
  }
  if (sources.empty()) sources.emplace();
  std::vector<ActionRequest> requests;
  for (const std::vector<std::string>& source : sources) {
    Result<Chosen> chosen = resolve(entry, index, source);
    if (!chosen) continue;  // the target may exist only after the event
    auto request =
        action_request(entry, chosen->nodes, target_context(context_, source), chosen->random, request_.stop);
    if (request) requests.push_back(std::move(*request));
  }
  return requests;
}

Result<void> FaultSchedule::await_event(std::size_t index, EventListener& listener) {
  const language::FaultEntry& entry = request_.plan.faults[index];
  const Instant listening_since = entry.within ? time_for(entry, *entry.at) : begin_;
  std::unique_ptr<PreparedFaults> prepared;
  if (effects_of(*entry.kind).on_links) {
    prepared = std::make_unique<PreparedFaults>(
        [this, index] { return candidates(index); },
        [this](const ActionRequest& action) { return make_fault_or_action(action, request_.platform); });
  }
  const Duration last = entry.latest_start() - entry.delay();
  const auto deadline = [&] {
    return entry.within ? time_for(entry, last) : sequence_.steps_end().value_or(now()) + kEventMoment;
  };
  FaultCue cue{listener.wait(deadline, request_.stop), prepared.get()};
  if (cue.event && !entry.within) starts_at(index, cue.event->seen);
  if (cue.event && cue.event->seen < listening_since)
    cue.event = Occurrence{cue.event->nodes, listening_since, listening_since};
  if (cue.event && sleep_until(cue.event->seen + entry.delay() - kResolvedAhead, request_.stop))
    return carry_out(entry, index, cue);
  if (request_.stop.stop_requested()) return {};
  EventMissed missed = listener.missed(entry.within ? last - *entry.at : now() - begin_);
  const std::string why = event_detail({{}, missed});
  missed.rest += " to start " + entry.name();
  recorder_.event(missed);
  return inject(index, fail(ErrorKind::kTimeout, "{}", why), context_);
}

Result<void> FaultSchedule::carry_out(const language::FaultEntry& entry, std::size_t index, const FaultCue& cue) {
  Result<Chosen> chosen = choose(entry, index, cue);
  if (!chosen && *request_.plan.within_tolerance && !entry.step) {
    recorder_.event(FreeNote{"skipped " + entry.name(), chosen.error().message()});
    tell(fmt::format("skipped {}: {}", entry.name(), chosen.error()));
    return {};
  }
  if (const Duration late = cue.event ? now() - cue.event->seen - entry.delay() : Duration();
      chosen && late > kEventMoment) {
    const std::string rest =
        fmt::format("{} had to wait {} for its target; use a target that exists at that moment, or add `after`",
                    entry.name(), human(late));
    const Event missed(now(), EventMissed{language::to_text(**entry.when), (*entry.when)->subject, rest, true});
    recorder_.record(missed);
    tell(event_detail(missed));
  }
  return inject(index, admit(entry, std::move(chosen), latest_start(entry)), context_, cue);
}

Result<void> FaultSchedule::inject(std::size_t index, Result<Chosen> admitted, const InjectionContext& context,
                                   const FaultCue& cue) {
  const language::FaultEntry& entry = request_.plan.faults[index];
  outcomes_[index].name =
      language::is_step(entry) ? fmt::format("{} {}", *entry.kind, language::step_name(entry)) : entry.name();
  outcomes_[index].by_exit_code = language::is_step(entry) && entry.parameters.find("proof") == nullptr;
  FaultInjection injection(context, index, cue);
  if (!admitted) {
    injection.not_done(admitted.error());
    return {};
  }
  roles_.fault_begins(entry, admitted->nodes);
  attendant_.fault_begins(entry);
  if (context.steps != nullptr) context.steps->fault_begins(index);
  Result<void> ended = injection.run(admitted->nodes, admitted->random, outcomes_[index]);
  roles_.fault_ends(entry);
  attendant_.fault_ends(entry);
  if (context.steps != nullptr) context.steps->fault_ended(index, admitted->nodes);
  // Attached runs have no events.
  const bool is_awaited = entry.as && *entry.kind == "crash" && request_.guard == nullptr;
  if (!is_awaited || await_supervisors(request_, admitted->nodes,
                                       entry.follows_steps() ? now() + kRecovery : time_of(*request_.plan.duration)))
    post_recoveries(entry);
  if (request_.guard != nullptr) request_.guard->release(entry);
  return ended;
}

}  // namespace chamber
