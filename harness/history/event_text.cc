#include "harness/history/event_text.h"

#include <fmt/ranges.h>

#include <optional>

#include "harness/history/events.h"

namespace chamber {
namespace {

std::string fault_detail(const Event& event) {
  if (const auto* const proof = event.as<FaultProved>()) return proof->measured;
  if (const auto* const disproof = event.as<FaultNotProved>()) {
    if (!disproof->may_be_done) return disproof->why;
    return (disproof->has_failed ? "the step failed: " : "outcome unknown: ") + disproof->why;
  }
  const auto* const end = event.as<FaultEnd>();
  if (end == nullptr) return "";
  if (end->not_recovered) return "not recovered: " + *end->not_recovered;
  return end->not_undone ? "not undone: " + *end->not_undone : end->remark;
}

std::optional<EventText> text_in_lane(const Event& event) {
  if (const FaultId* const fault = fault_of(event)) return {{fault->name, fault_detail(event)}};
  if (const auto* const change = event.as<RoleChange>()) return {{change->role, comma_list(change->holders)}};
  if (const auto* const alert = event.as<AlertChange>()) {
    std::vector<std::string> targets = alert->about;
    for (std::string& target : targets) target = alert_target_text(target);
    return {{"alert " + alert->name, comma_list(targets)}};
  }
  if (const auto* const start = event.as<LoadStart>()) return {{start->workload, start->schedule}};
  if (const auto* const end = event.as<LoadEnd>())
    return {{end->workload, end->dropped == 0 ? "" : fmt::format("{} could not be started in time", end->dropped)}};
  return std::nullopt;
}

EventText examination_text(const NodeExamined& one) {
  constexpr std::array kFindings{"healthy node ", "unhealthy node ", "could not examine ", "removed node "};
  return {kFindings.at(static_cast<std::size_t>(one.health)) + one.node, one.seen};
}

std::string client_limit_text(const ClientLimit& limit) {
  if (limit.key.empty()) return served_clients_text(limit);
  return fmt::format("{} ({}'s {} is {})", served_clients_text(limit), limit.server, limit.key, limit.value);
}

EventText text_of_mark(const Event& event) {
  constexpr std::chrono::milliseconds kUnit(1);
  if (const auto* const one = event.as<ServersStopped>()) return {"no server for " + one->workload, one->fault};
  if (const auto* const one = event.as<InjectedDelay>()) {
    return {"injected delay for " + one->workload,
            fmt::format("{} ms per round trip for {} ms", one->round_trip / kUnit, one->length / kUnit)};
  }
  if (const auto* const one = event.as<DroppedApiPackets>())
    return {"dropped Kubernetes API packets of " + one->node, std::to_string(one->count)};
  if (const auto* const one = event.as<EventSeen>())
    return {"event seen", fmt::format("{} {:.1f} ms after {}", one->effect, 1000 * seconds(one->delay), one->event)};
  if (const auto* const one = event.as<EventMissed>())
    return {"event missed", one->trigger + (one->has_come ? " came, but " : " did not come ") + one->rest};
  if (const auto* const one = event.as<NotServed>()) return {"not served", one->why};
  if (const auto* const one = event.as<Intervention>()) return {"chamber helped " + one->component, one->why};
  if (const auto* const one = event.as<KeySharesEntered>()) return {"chamber entered key shares", one->node};
  if (const auto* const one = event.as<StartRetried>()) return {"chamber started a server again", one->node};
  if (const auto* const one = event.as<GuaranteeSeen>())
    return {one->by, one->guarantee.empty() ? one->seen : one->guarantee + ": " + one->seen};
  if (const auto* const one = event.as<OwnFinalReads>())
    return {one->workload,
            "not independently verified: the final reads came from the driver process that ran the load"};
  if (const auto* const one = event.as<ServersGone>()) return {"no server left for " + one->workload};
  if (const auto* const one = event.as<ClientLimit>()) return {"many clients", client_limit_text(*one)};
  if (const auto* const one = event.as<UnansweredPoll>())
    return {"unanswered poll of " + one->role, one->silent.empty() ? "answered again" : comma_list(one->silent)};
  if (const auto* const one = event.as<NodeExamined>()) return examination_text(*one);
  if (const auto* const one = event.as<NodeRestarted>()) return {"restart " + one->node, one->what};
  if (const auto* const one = event.as<AlertsReadable>())
    return {one->is_readable ? "alerts readable" : "alerts unreadable"};
  if (const auto* const one = event.as<StepClaim>())
    return {one->is_false ? "false claim of a step" : "unverified claim of a step", one->why};
  if (const auto* const one = event.as<UnitChange>())
    return {(one->is_start ? "systemctl started a unit of " : "systemctl stopped a unit of ") + one->node, one->unit};
  if (const auto* const one = event.as<SkippedSteps>()) return {"skipped steps", comma_list(one->steps)};
  if (const auto* const one = event.as<EndedAtStep>()) return {"ended at the step", one->step};
  if (const auto* const one = event.as<LostLogin>()) return {"lost the login to " + one->component, one->why};
  if (const auto* const one = event.as<CommandRefused>()) return {"chamber refused a command", one->why};
  if (const auto* const one = event.as<Starvation>()) return {"starved " + one->who, one->measured.value_or("begins")};
  if (const auto* const one = event.as<ServersBusy>())
    return {"busy servers", fmt::format("{:.3g} threads per CPU for {} ms", one->threads_per_cpu, one->length / kUnit)};
  if (const auto* const one = event.as<CpuSteal>()) return {"CPU steal", fmt::format("{:.0f} %", one->share * 100)};
  if (const auto* const one = event.as<ClockJump>())
    return {"clock", fmt::format("the run's clock moved by {:.3f} s against the machine's", seconds(one->moved))};
  if (const auto* const one = event.as<PhaseReached>()) return {one->phase, "done"};
  if (const auto* const one = event.as<StoppedEarly>()) return {"stopped early", one->why};
  if (const auto* const one = event.as<RunRemark>()) return {"remark", one->text};
  if (const auto* const one = event.as<FreeNote>()) return {one->subject, one->detail};
  return {};
}

}  // namespace

std::string comma_list(const std::vector<std::string>& names) {
  return fmt::format("{}", fmt::join(names, ", "));
}

std::string served_clients_text(const ClientLimit& limit) {
  const char* const were = limit.in_transaction ? "had a transaction open" : "were connected";
  if (limit.next == ClientLimit::Next::kNotTried)
    return fmt::format("at least {} clients {} at once", limit.clients, were);
  return fmt::format("{} clients {} at once, and the next {}", limit.clients, were,
                     limit.next == ClientLimit::Next::kRefused ? "was refused" : "had to wait");
}

std::string alert_target_text(const std::string& about) {
  return about.empty() ? "the platform" : about;
}

EventText event_text(const Event& event) {
  std::optional<EventText> text = text_in_lane(event);
  return text ? *std::move(text) : text_of_mark(event);
}

std::string event_detail(const Event& event) {
  return event_text(event).detail;
}

std::string timeline_mark(const Event& event) {
  const auto [subject, detail] = text_of_mark(event);
  const auto* const guarantee = event.as<GuaranteeSeen>();
  if (guarantee != nullptr && guarantee->result != Judgement::kInconclusive)
    return guarantee->result == Judgement::kFail ? "broken: " + detail : "";
  const auto* const examined = event.as<NodeExamined>();
  if (examined != nullptr && examined->health == NodeExamined::Health::kHealthy) return "";
  return detail.empty() ? subject : subject + (event.is<PhaseReached>() ? " " : ": ") + detail;
}

}  // namespace chamber
