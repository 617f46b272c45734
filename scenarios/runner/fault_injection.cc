#include "scenarios/runner/fault_injection.h"

#include "chaos/fault.h"
#include "chaos/faults/start_failure.h"
#include "fixtures/platform/examination.h"
#include "harness/base/eventually.h"
#include "harness/base/text.h"
#include "harness/history/event_text.h"
#include "harness/history/events.h"
#include "scenarios/language/events/trigger.h"
#include "scenarios/language/invariant.h"
#include "scenarios/language/steps/commands.h"
#include "scenarios/runner/affected_loads.h"
#include "scenarios/runner/broken_parts.h"
#include "scenarios/runner/steps/steps.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

// Beyond the fault's own end, so that undoing it in time is what normally ends it.
constexpr Duration kTimeToLiveSlack = std::chrono::seconds(5);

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

// A fault without any effect, whose proof must fail.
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

TargetContext target_context(Platform& platform) {
  return {platform.substrate().nodes(), [&platform](std::string_view role) { return platform.resolve(role); }};
}

TargetContext target_context(const InjectionContext& context, const std::vector<std::string>& event_nodes) {
  return with_relative_targets(target_context(context.request.platform), context.board, event_nodes);
}

FaultId FaultInjection::id() const {
  return {subject_, *entry_.kind, nodes_, index_, language::is_step(entry_) ? language::step_name(entry_) : ""};
}

void FaultInjection::record_start(Instant at, bool was_prevented) {
  const language::FaultSpec* const spec = language::standard_vocabulary().fault(*entry_.kind);
  context_.recorder.event(FaultStart{id(), spec != nullptr && spec->only_observes, was_prevented}, at);
}

std::string FaultInjection::record(const Event& event) {
  context_.recorder.record(event);
  return event_detail(event);
}

FaultEnd FaultInjection::recover(const std::vector<std::string>& restarted) {
  FaultEnd end{id()};
  for (const auto& [node, problem] : context_.states.end(index_, restarted, request_.stop)) {
    end.down.push_back(node);
    end.not_recovered = fmt::format("{}{}: {}", end.not_recovered ? *end.not_recovered + "; " : "", node, problem);
  }
  return end;
}

void FaultInjection::not_done(const Error& why, Instant started, bool may_be_done) {
  if (language::is_step(entry_)) subject_ = fmt::format("{} {}", language::kStep, language::step_name(entry_));
  const bool has_failed = language::is_step(entry_) && why.kind() == ErrorKind::kUnavailable;
  record_start(started, is_of_servers(why));
  const std::string text = record({now(), FaultNotProved{id(), why.message(), may_be_done, has_failed}});
  tell(may_be_done ? text : "not done: " + text);
  context_.ended(index_, false);
  // It may have cancelled the recovery from an earlier fault.
  context_.recorder.event(recover({}));
}

void FaultInjection::not_completed(const Fault& fault, const Error& why, Instant started) {
  // A request may have been carried out despite a timeout, a closed connection or a server error.
  const bool may_be_done = why.kind() == ErrorKind::kTimeout || why.kind() == ErrorKind::kUnavailable ||
                           why.kind() == ErrorKind::kInterrupted;
  not_done(why, started, may_be_done);
  if (find_fault(*entry_.kind) != nullptr || request_.stop.stop_requested()) return;
  // A violation that an action saw before its error still counts.
  std::vector<CheckedGuarantee> broken = fault.findings();
  std::erase_if(broken, [](const CheckedGuarantee& finding) { return finding.held; });
  found(broken);
}

Result<ActionRequest> action_request(const language::FaultEntry& entry, const std::vector<std::string>& nodes,
                                     const TargetContext& targets, Random& random, const std::stop_token& stop) {
  const Duration length = entry.longest();
  ActionRequest action{
      .name = *entry.kind, .targets = nodes, .length = length, .stop = stop, .time_to_live = length + kTimeToLiveSlack};
  for (const auto& [name, value] : entry.parameters.all()) action.values[name] = std::visit(ToActionValue{}, *value);
  if (effects_of(action.name).on_links && action.values.contains("to")) {
    const std::string to = CHAMBER_TRY(action.get<std::string>("to"));
    action.others = CHAMBER_TRY(resolve_other_end(to, nodes, targets, random));
  }
  action.seed = random.next();
  return action;
}

Result<std::unique_ptr<Fault>> make_fault_or_action(const ActionRequest& action, Platform& platform) {
  const ActionDefinition* const fault = find_fault(action.name);
  return fault == nullptr ? platform.make_action(action) : fault->make(action, platform);
}

Result<std::unique_ptr<Fault>> FaultInjection::make(Random& random) {
  if (language::is_step(entry_)) {
    const std::string on = language::text_of(entry_.parameters, "on");
    // The same words name the same nodes, also where they leave a choice.
    if (entry_.target && on == **entry_.target) {
      on_ = nodes_;
    } else if (!on.empty()) {
      on_ = CHAMBER_TRY(resolve_target(on, target_context(context_, cue_.nodes()), random));
    }
    return context_.steps->make_step(index_, nodes_, on_);
  }
  const ActionRequest action =
      CHAMBER_TRY(action_request(entry_, nodes_, target_context(context_, cue_.nodes()), random, request_.stop));
  std::unique_ptr<Fault> prepared = cue_.prepared == nullptr ? nullptr : cue_.prepared->take(action);
  if (prepared) return prepared;
  return make_fault_or_action(action, request_.platform);
}

void FaultInjection::post(EventBoard::Kind kind) {
  if (!entry_.as) return;
  const std::vector<std::string>& nodes = entry_.target ? nodes_ : on_;
  context_.board.post(kind, **entry_.as, nodes);
  if (context_.steps != nullptr) context_.steps->remember_nodes(**entry_.as, nodes);
}

void FaultInjection::record_seen(const language::Trigger& trigger, const Occurrence& event, const char* effect) {
  const std::string what = fmt::format("{}{}{}", language::to_text(trigger), event.nodes.empty() ? "" : " on ",
                                       fmt::join(event.nodes, ", "));
  context_.tell(record({event.seen, EventSeen{now() - event.not_before, what, subject_ + " " + effect}}));
}

Result<void> FaultInjection::apply(Fault& fault, Random& random) {
  if (entry_.until) {
    until_.emplace(**entry_.until, request_.platform.substrate(), context_.board,
                   target_context(context_, cue_.nodes()), random.fork("until"));
    until_->find_nodes();  // before the fault moves a role
  }
  longest_ = entry_.longest();
  if (language::lasts_until_served(entry_))
    longest_ = std::min(longest_, longest_healing_time(request_.platform.components()) + language::kServedAfter);
  // Without `for`, apply() does all the work, which another fault may want to interrupt.
  if (!entry_.length) post(EventBoard::Kind::kStartOf);
  started_ = now();
  CHAMBER_CHECK(fault.apply());
  if (entry_.length) post(EventBoard::Kind::kStartOf);
  if (entry_.when && cue_.event) record_seen(**entry_.when, *cue_.event, "was applied");
  return {};
}

Instant FaultInjection::latest_end() const {
  return entry_.within || entry_.follows_steps() ? started_ + longest_
                                                 : context_.time_of(entry_.end() - entry_.longest() + longest_);
}

bool FaultInjection::wait_for_end(const std::optional<Occurrence>& event) {
  if (event) {
    if (!sleep_until(event->seen + (*entry_.until)->after.value_or(Duration::zero()), request_.stop)) return false;
    record_seen(**entry_.until, *event, "ended");
    return true;
  }
  if (!sleep_until(latest_end(), request_.stop)) return false;
  if (language::lasts_until_served(entry_)) {
    const std::string text =
        fmt::format("the service was not back after {}, when chamber ended \"{}\"", human(longest_), subject_);
    context_.recorder.event(NotServed{text});
    context_.recorder.event(Intervention{(*entry_.until)->subject, text});
    context_.tell(text);
  } else if (until_) {
    EventMissed missed = until_->missed(entry_.longest());
    missed.rest += " to end " + subject_;
    context_.tell(record({now(), missed}));
  }
  return true;
}

Result<void> FaultInjection::run(const std::vector<std::string>& nodes, Random& random, FaultOutcome& outcome) {
  nodes_ = nodes;
  outcome.time_to_live = entry_.longest() + kTimeToLiveSlack;
  auto made = make(random);
  if (!made) {
    not_done(made.error());
    // Nobody has the role now, or the like. Anything else is the harness's.
    return made.error().kind() == ErrorKind::kHarness ? std::unexpected(made.error()) : Result<void>();
  }
  if (breaks_harness(request_.plan, "faults_do_nothing")) made = std::make_unique<Harmless>(std::move(*made));
  Fault& fault = **made;
  outcome.resolved = fmt::format("{}", fmt::join(nodes_, ", "));
  subject_ = fault.describe();
  const Duration round_trip = CHAMBER_TRY(added_round_trip(entry_));

  context_.show(subject_, true);
  if (const Result<void> applied = apply(fault, random); !applied) {
    context_.show(subject_, false);
    not_completed(fault, applied.error(), started_);
    return {};
  }
  record_start(started_, false);
  outcome.proof = prove_and_wait(fault, round_trip);
  const std::map<std::string, std::uint64_t> dropped = fault.dropped_api_packets();
  const Instant undo_at = now();
  for (const auto& [node, count] : dropped) context_.recorder.event(DroppedApiPackets{node, count}, undo_at);
  context_.recorder.event(FaultUndo{id()}, undo_at);
  const Result<FaultEnd> undone = undo(fault, !outcome.proof.empty());
  const FaultEnd end = undone ? *undone : FaultEnd{.fault = id(), .not_undone = undone.error().message()};
  // When a team's own undo or a server's answer is the cause, the fault is not proven and the examination of the nodes
  // decides. On somebody else's platform a fault that may still be in place ends the run, as the harness's errors do.
  const bool goes_on = undone || undone.error().kind() == ErrorKind::kInput ||
                       (is_of_servers(undone.error()) && request_.guard == nullptr);
  if (!undone && goes_on) {
    context_.recorder.event(FaultNotProved{id(), undone.error().message()});
    outcome.proof.clear();
  }
  const std::string problem = record({now(), end});
  context_.show(subject_, false);
  found(fault.findings());
  for (const Event& figure : fault.figures()) context_.recorder.record(figure);
  if (!goes_on) return std::unexpected(undone.error().context("undoing " + subject_));
  if (!problem.empty()) tell(problem);
  return {};
}

std::string FaultInjection::prove_and_wait(Fault& fault, Duration round_trip) {
  const std::vector<NodeSpec>& all = request_.platform.substrate().nodes();
  // The event can come during the proof.
  std::optional<Occurrence> end_event;
  std::jthread listening;
  if (until_) {
    const auto deadline = [this] { return latest_end() - (*entry_.until)->after.value_or(Duration::zero()); };
    listening = std::jthread([this, deadline, &end_event] { end_event = until_->wait(deadline, request_.stop); });
  }
  const Duration applying = now() - started_;
  Result<std::string> proof = fault.prove(request_.stop);
  if (!proof && entry_.length && applying > entry_.longest())
    proof = std::move(proof).context(fmt::format("injecting it took {}, longer than its `for`", human(applying)));
  const Instant proven_at = now();
  context_.recorder.record(proof ? Event(now(), FaultProved{id(), *proof})
                                 : Event(now(), FaultNotProved{id(), proof.error().message()}));
  if (proof && stops_nodes(entry_)) {
    for (const std::string& load : loads_that_need(request_.plan, all, nodes_))
      context_.recorder.event(ServersStopped{load, subject_});
  }
  tell(proof ? *proof : "not proven: " + proof.error().message());
  if (!proof && entry_.step) context_.ended(index_, false);
  if (listening.joinable()) listening.join();
  const bool has_lasted = wait_for_end(end_event);  // a stop ends the fault now
  if (!proof) return "";
  if (round_trip > Duration::zero()) {
    const Duration length = now() - proven_at;
    for (const std::string& load : loads_that_connect_to(request_.plan, all, nodes_))
      context_.recorder.event(InjectedDelay{load, round_trip, length}, proven_at);
  }
  const Result<void> in_effect = has_lasted ? fault.verify_in_effect().context("it ended early") : Result<void>();
  if (in_effect) return *proof;
  tell("not proven: " + record({now(), FaultNotProved{id(), in_effect.error().message()}}));
  return "";
}

void FaultInjection::found(const std::vector<CheckedGuarantee>& findings) {
  for (const CheckedGuarantee& finding : findings) {
    context_.recorder.event(
        GuaranteeSeen{*entry_.kind, finding.held ? Judgement::kPass : Judgement::kFail, finding.seen, finding.promise});
    tell(fmt::format("{}: {}: {}", finding.held ? "held" : "BROKEN", finding.promise, text::first_line(finding.seen)));
  }
}

Result<FaultEnd> FaultInjection::undo(Fault& fault, bool is_proven) {
  const Result<void> undone = fault.undo();
  if (!undone && (!is_start_failure(undone.error()) || !is_of_servers(undone.error()))) {
    context_.ended(index_, false);
    context_.states.keep_affected(nodes_);
    if (const FaultEnd end = recover({}); end.not_recovered) tell(event_detail({{}, end}));
    return std::unexpected(undone.error());
  }
  // A failed step stops the run first, so that nothing starts on its end.
  if (!is_proven) context_.ended(index_, false);
  post(EventBoard::Kind::kEndOf);
  if (is_proven) context_.ended(index_, true);
  // A server that has not started yet still gets its time to recover.
  if (!undone) context_.recorder.event(FreeNote{"undoing " + subject_, undone.error().message()});
  // A node that does not come back is for the checks to judge, not the end of the run.
  FaultEnd end = recover(fault.restarted());
  if (end.not_recovered && !undone) *end.not_recovered += "; " + undone.error().message();
  return end;
}

}  // namespace chamber
