#include "reports/answer/data_loss.h"

#include <fmt/chrono.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "chaos/fault.h"
#include "harness/base/warning_topics.h"
#include "harness/cell/found.h"
#include "harness/check/safety/key_record.h"
#include "reports/answer/observations.h"
#include "reports/format/figures.h"
#include "reports/logs/log_line.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

// Whether the node, role or setting is the workload's, or one that it needs. A team's service may need any.
bool can_affect(std::string_view name, const std::string& workload) {
  const auto* const component = language::standard_vocabulary().component(workload.substr(0, workload.find('.')));
  if (component == nullptr || component->declaration) return true;
  const auto has_it = [&](const std::string& own) { return name.contains(own); };
  return has_it(component->name) || std::ranges::any_of(component->needs, has_it);
}

// What can discard a write that is not safe yet, from the first lost write until a read missed it, or else until soon
// after the last.
struct LossTriggers {
  bool crash = false;
  bool power_loss = false;
  bool failover = false;
  std::vector<std::string> events = {};  // the faults and the failovers
};

LossTriggers triggers_of(const Report& report, const Symptom& loss) {
  constexpr double kSoonS = 60;
  const std::string workload = subject_of_check(*loss.check);
  const double from_s = seconds(loss.violation->from.value_or(Duration::zero()));
  const Duration last_write = loss.violation->until.value_or(Duration::max());
  const std::vector<Bar>& story = loss.violation->operations;
  const bool was_missed = !story.empty() && story.back().start > last_write;  // so that operation is a read
  const double until_s =
      was_missed ? seconds(story.back().end.value_or(story.back().start)) : seconds(last_write) + kSoonS;
  LossTriggers found;
  for (const FaultSpan& fault : report.timeline.faults) {
    if (fault.end_s.value_or(from_s) < from_s || fault.start_s > until_s || !can_affect(fault.name, workload)) continue;
    const language::FaultEffects effects = effects_of(fault.kind);
    found.events.push_back(fmt::format("{} at {:.1f} s", fault.name, fault.start_s));
    found.crash = found.crash || effects.ends_processes;
    found.power_loss = found.power_loss || effects.loses_unsynced_data;
  }
  std::map<std::string, std::string> holders;
  for (const RoleSpan& span : report.timeline.roles) {
    if (span.holder.empty() || !is_leading_role(span.role) || !can_affect(span.role, workload)) continue;
    const std::string before = std::exchange(holders[span.role], span.holder);
    if (before.empty() || before == span.holder || span.start_s < from_s || span.start_s > until_s) continue;
    found.failover = true;
    found.events.push_back("a change of " + span.role);
  }
  return found;
}

// The stack's own setting, where one explains the loss.
LossAdvice durability_advice(const PlanValues::Postgres& postgres, const LossTriggers& triggers) {
  struct Unsafe {
    const char* path;
    const char* value;
    const char* safe;
    bool explains;
  };
  const std::string& commit = postgres.synchronous_commit;
  // A loss of power often brings a failover too, which is then not the cause.
  for (const Unsafe& unsafe :
       {Unsafe{"stack.postgres.fsync", "false", "true", !postgres.fsync && triggers.power_loss},
        Unsafe{"stack.postgres.synchronous_commit", "off", "on", commit == "off" && triggers.power_loss},
        Unsafe{"stack.postgres.replication", "asynchronous", "synchronous",
               postgres.replication == "asynchronous" && triggers.failover},
        Unsafe{"stack.postgres.synchronous_commit", "off", "on",
               commit == "off" && (triggers.failover || triggers.crash)},
        Unsafe{"stack.postgres.synchronous_commit", "local", "on", commit == "local" && triggers.failover}}) {
    if (!unsafe.explains) continue;
    return {fmt::format("{} is {}, so PostgreSQL acknowledges a commit before it is safe.", unsafe.path, unsafe.value),
            fmt::format("Set {} to {} and run again.", unsafe.path, unsafe.safe),
            {fmt::format("{}={}", unsafe.path, unsafe.safe)}};
  }
  // With one standby, the operator has no wrong one to promote.
  if (triggers.failover && postgres.manager == "cloudnative-pg" && !postgres.failover_quorum.value_or(true) &&
      postgres.nodes != 2 && postgres.replication == "strict") {
    return {
        "stack.postgres.failover_quorum is false, so CloudNativePG can promote a standby that lacks commits which "
        "another standby confirmed.",
        "Set stack.postgres.failover_quorum to true and run again. Writes then stay down until enough standbys are "
        "back.",
        {"stack.postgres.failover_quorum=true"}};
  }
  return {};
}

// The first warning about a team's manifests that says how a failover loses this workload's data.
std::string failover_warning(const RunRecord& record, const std::string& workload) {
  if (!record.platform) return "";
  for (const RunRecord::Platform::Fact& warning : record.platform->remarks) {
    const Affected affected = Affected::read(warning.affects);
    if (affected.harm == Harm::kDataLoss && can_affect(affected.component, workload) && warning.topic == kOnFailover)
      return as_sentence(fmt::format("There is a warning about {}: {}", warning.seen_in, warning.text));
  }
  return "";
}

}  // namespace

std::string measured_loss_sentences(const DataLoss& loss) {
  if (loss.losses.empty()) return "";
  std::string text = fmt::format("{} lost {}.", loss.subject, losses_text(loss.losses));
  if (std::ranges::any_of(loss.losses, &Loss::at_least))
    text += " That is a lower bound: chamber held replication back for that long, and a longer lag would lose more.";
  const Violation* const lost = loss.checks.front()->violation(ViolationClass::kLost);
  if (lost == nullptr || std::ranges::any_of(loss.losses, &Loss::is_restore)) return text;
  std::uint64_t measured = 0;
  for (const Loss& one : loss.losses) measured += one.count;
  if (lost->count == measured) return text;
  return fmt::format("{} The checks count {}, because they {}.", text, count_text(lost->count),
                     lost->count < measured ? "leave out the lost writes that a later one had overwritten"
                                            : "look at each key by itself");
}

std::string wrong_object_sentences(const WorkloadTimeline& workload) {
  std::string text;
  for (const ErrorCount& error : workload.errors) {
    if (error.error != kDeniedObject && error.error != "torn object") continue;
    const std::string first = fmt::format("{:.1f} s", error.first_s);
    const std::string last = fmt::format("{:.1f} s", error.last_s);
    add_sentence(text, fmt::format("{} of {} got {}, {}.", plural(error.count, "read"), workload.name,
                                   error.error == kDeniedObject ? "\"not found\" for an acknowledged object"
                                                                : "an object that was cut short or mixed",
                                   first == last ? "at " + first : fmt::format("from {} to {}", first, last)));
  }
  return text;
}

std::string loss_details(const Symptom& loss, bool is_counted) {
  const CheckResult& check = *loss.check;
  const Violation& lost = *loss.violation;
  const bool has_total = check.is("no_lost_acks") && check.rolled_back_by.empty();
  const std::string workload = subject_of_check(check);
  const std::string all = plural(check.operations, "acknowledged write");
  const bool is_one = lost.count == 1;
  std::string text = has_total ? fmt::format("{} lost {} of {}", workload, count_text(lost.count), all)
                               : fmt::format("{} lost {}", workload, plural(lost.count, "acknowledged write"));
  if (lost.from && lost.until) {
    text += ",";
    if (is_counted) {
      text = fmt::format("Of the {} of {}, the lost {}", has_total ? all : "writes", workload,
                         is_one ? "one was" : "ones were");
    }
    text += is_one ? fmt::format(" sent at {:.1f} s", seconds(*lost.from))
                   : fmt::format(" sent from {:.1f} s to {:.1f} s", seconds(*lost.from), seconds(*lost.until));
  }
  if (!check.not_enforced.empty()) return text + as_sentence(". That does not fail the run: " + check.not_enforced);
  if (lost.excused > 0 && !check.remark.empty()) text += "; " + check.remark;
  return text + ".";
}

std::string other_clients_warning(const Report& report, const Symptom& loss) {
  if (report.record.substrate != "attached") return "";
  const Violation& lost = *loss.violation;
  const std::optional<LogStamp> origin = log_stamp(report.timeline.origin_wall);
  if (!origin || !lost.from || !lost.until) return "What other clients wrote during this run may be gone too.";
  const auto utc = [](double unix_s) { return fmt::gmtime(static_cast<std::time_t>(unix_s)); };
  return fmt::format("What other clients wrote from about {:%F %T} to {:%T} UTC may be gone too.",
                     utc(origin->unix_s + seconds(*lost.from)), utc(std::ceil(origin->unix_s + seconds(*lost.until))));
}

LossAdvice loss_advice(const Report& report, const Symptom& loss) {
  const LossTriggers triggers = triggers_of(report, loss);
  const std::string workload = subject_of_check(*loss.check);
  LossAdvice advice;
  // A built-in operator is recorded as a platform, but it follows the stack's settings.
  const std::string file = report.record.platform ? report.record.platform->file : "";
  if (file.empty() || file == RunRecord::Platform::file_of_built_in(report.plan.postgres.manager))
    advice = durability_advice(report.plan.postgres, triggers);
  if (advice.overrides.empty() || !can_affect(advice.overrides.front(), workload))
    advice = {triggers.failover ? failover_warning(report.record, workload) : ""};
  std::string evidence;
  if (!triggers.events.empty())
    evidence = as_sentence(fmt::format("During or soon after the lost writes: {}", fmt::join(triggers.events, ", ")));
  if (loss.violation->after_unknown_write == loss.violation->count)
    add_sentence(evidence, "Each of these keys also had a write that got no answer.");
  add_sentence(evidence, std::exchange(advice.evidence, ""));
  advice.evidence = std::move(evidence);
  return advice;
}

}  // namespace chamber
