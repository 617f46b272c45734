#include "reports/answer/symptoms.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

#include "harness/base/utf8.h"
#include "harness/check/linearizability/linearizable.h"
#include "harness/check/recovery/no_crash.h"
#include "harness/check/replicas/replicas_agree.h"
#include "reports/format/figures.h"
#include "reports/run/needs_person.h"

namespace chamber {
namespace {

struct Wording {
  std::string_view check;
  ViolationClass kind;
  std::string_view text;  // {0} is the check's subject, {1} what it found
  const char* cause = "";
  const char* next = "";
};

constexpr const char* kLaggingCopy = "Reads go to a replica or a cache that lags behind.";
constexpr const char* kFindLaggingCopy = "Find the node that answered in the evidence, and check where it reads from.";
constexpr const char* kCachedCredential = "A node caches credentials, or an issue or a revocation was lost.";
constexpr const char* kStuckClient = "A node did not rejoin, or clients keep connections to a server that is gone.";
constexpr const char* kCheckRejoin = "Read the server logs after the fault, and check the clients' timeouts.";
constexpr const char* kWeakIsolation = "The transactions run at too weak an isolation level, or a commit was lost.";
constexpr const char* kCheckIsolation = "Check the isolation level of the transactions in the evidence.";
constexpr const char* kCheckErrors = "Read the first failure of each error class in the report, then the server logs.";
constexpr const char* kCheckLatency =
    "Compare the report's latency chart with the faults, and check the servers' CPU and disks.";

const Wording* wording_of(const CheckResult& check) {
  using K = ViolationClass;
  static constexpr auto kWordings = std::to_array<Wording>({
      {"no_lost_acks", K::kLost, "The data of {0} does not match its acknowledged writes: {1}"},
      {"set_full", K::kLost, "The data of {0} does not match its acknowledged writes: {1}"},
      {"lost_since", K::kLost, "{0} lost more data than its limit allows: {1}", "",
       "Back up or replicate more often, and check that the last backup is complete."},
      {"no_stale_reads", K::kStale, "{0} returned stale data: {1}", kLaggingCopy, kFindLaggingCopy},
      {"staleness", K::kStale, "{0} returned data that was too old: {1}", kLaggingCopy,
       "Check the replication lag, or the interval at which the copy is refreshed."},
      {"monotonic_reads", K::kStale, "A client of {0} read older data than it had read before",
       "Its reads alternate between replicas with different lag.", "Keep each client on one replica."},
      {"linearizable", K::kWrongData, "{0} returned a value that contradicts its acknowledged writes",
       "An acknowledged write was lost, or a replica or a cache answered with an old value.",
       "Find the node that answered in the evidence, and check how it stores and replicates writes."},
      {"valid_reads", K::kWrongData, "{0} returned corrupt, repeated or reordered values: {1}"},
      {"isolation", K::kWrongData, "Transactions of {0} were not isolated: {1}", kWeakIsolation, kCheckIsolation},
      {"bank", K::kWrongData, "The balances of {0} do not add up: {1}", kWeakIsolation, kCheckIsolation},
      {"credentials_live", K::kWrongData, "{0} refused valid credentials or accepted revoked ones: {1}",
       kCachedCredential},
      {"tokens_valid", K::kWrongData, "{0} refused valid tokens or accepted revoked ones: {1}", kCachedCredential},
      {"audit_complete", K::kWrongData, "The audit log does not match the requests: {1}"},
      {kReplicasAgree, K::kStale, "The nodes of {0} disagree: {1}",
       "A node missed a change, or still serves what it had cached before, and its health check does not notice.",
       "Read how that node caught up in its log. Until this is fixed, do not send reads to it."},
      {kNoServerCrashed, K::kUnhealthy, "A server crashed on {1}", "",
       "Read that node's log at the time in the evidence, and report a stack trace to the server's maintainers."},
      {"no split brain", K::kUnsafe, "Two primaries accepted writes at the same time",
       "The old primary was not demoted or fenced before the promotion.", "Check its Patroni log and its watchdog."},
      {"no_secret_leaked", K::kUnsafe, "A secret appeared in a log, a file or a command line", "",
       "The evidence names the secret and the place. Do not publish this run's directory."},
      {kLeftAsFound, K::kUnsafe, "The platform was not left as it was found", "",
       "Repair the node that the first line names."},
      {kFaultsInjected, K::kOther, "A fault could not be injected: {1}", "", "Remove that cause and run again."},
      {"refused", K::kUnsafe, "{0} was served while it had to be refused: {1}"},
      {"upheld", K::kUnsafe, "{0} found a violation: {1}"},
      {"outage", K::kDown, "{0} was down for too long: {1}"},
      {"service restored", K::kDown, "{0} did not work again by the end of the run: {1}", kStuckClient, kCheckRejoin},
      {"served_again", K::kDown, "{0} did not come back in time: {1}", kStuckClient, kCheckRejoin},
      {"recovery", K::kDown, "{0} did not recover in time: {1}", "", kCheckRejoin},
      {"availability", K::kErrors, "Too many requests of {0} failed: {1}", "", kCheckErrors},
      {"errors", K::kErrors, "{0} returned errors that the scenario forbids: {1}", "", kCheckErrors},
      {"latency", K::kSlow, "{0} was too slow: {1}", "", kCheckLatency},
      {"throughput", K::kSlow, "{0} served too few requests: {1}", "", kCheckLatency},
      {"capacity", K::kSlow, "{0} did not sustain the required rate: {1}", "", kCheckLatency},
      {"roles_changed", K::kOther, "The failover did not happen as required: {1}",
       "No standby could take over, or the fault ended before it was detected.",
       "Read the standbys' logs, and compare the fault's `for` with the failover timeouts."},
      {"roles_kept", K::kOther, "A role was lost although it had to stay: {1}"},
      {"nodes recovered", K::kUnhealthy, "Not every node recovered: {1}", "",
       "Read the log of the node in the evidence."},
      {"alerted", K::kOther, "The alerts did not match the faults: {1}", "", "Check the alert rules in the evidence."},
      {"replication_lag", K::kOther, "A replica of {0} fell too far behind: {1}",
       "The replica received or applied the log more slowly than the leader wrote it.",
       "Compare the report's lag chart with the faults, and read that replica's log."},
      {"disk_use", K::kOther, "{0} used too much disk space: {1}"},
  });
  const auto* const found =
      std::ranges::find_if(kWordings, [&](const Wording& wording) { return is_check_of_kind(check, wording.check); });
  return found == kWordings.end() ? nullptr : found;
}

// Lost, duplicated and invented writes read the same whichever check counted them.
bool counts_writes(const Violation* found) {
  return found != nullptr && found->type <= ViolationClass::kInvented;
}

Symptom write_symptom(const CheckResult& check, const Violation& found) {
  const auto symptom = [&](std::string_view noun, std::string_view fate, const char* cause, const char* next) {
    return Symptom{&check,
                   &found,
                   found.type,
                   fmt::format("{} of {} {} {}.", plural(found.count, noun), subject_of_check(check),
                               found.count == 1 ? "was" : "were", fate),
                   cause,
                   next};
  };
  if (found.type == ViolationClass::kLost) return symptom("acknowledged write", "lost", "", "");
  if (found.type == ViolationClass::kDuplicated) {
    return symptom(
        "write", found.detail.empty() ? "applied twice" : found.detail,
        "A retry. A client or a proxy repeated a write that had been committed, but whose answer was lost.",
        "Make the write idempotent, for example with a unique key, or do not retry it when its outcome is unknown.");
  }
  return symptom("value", "stored although the write had failed or was never sent",
                 "The client reports a timeout or a lost connection as a definite failure.",
                 "Treat the outcome of such a write as unknown.");
}

// Empty unless the check limits a downtime.
std::string missed_limit_text(const CheckResult& check, const Violation& found) {
  const std::string subject = subject_of_check(check);
  if (check.kind() == "recovery" && found.ongoing) return subject + " had not recovered when the load ended.";
  if (!check.budget || check.budget->kept() || !std::isfinite(check.budget->observed)) return "";
  const BudgetText budget = budget_text(*check.budget);
  if (check.kind() == "recovery")
    return fmt::format("{} took {} to recover after the fault, and {} is allowed.", subject, budget.observed,
                       budget.limit);
  if (check.kind() != "outage") return "";
  const char* const who = check.check.ends_with(" writes")  ? "Writes of {} were"
                          : check.check.ends_with(" reads") ? "Reads of {} were"
                                                            : "{} was";
  return fmt::format("{} down for {}{}{}, and {} is allowed.", fmt::format(fmt::runtime(who), subject),
                     found.ongoing ? "at least " : "", budget.observed,
                     check.budget->name.ends_with(" in total") ? " in total" : "", budget.limit);
}

std::string finding_text(const CheckResult& check, const Violation* found) {
  if (found == nullptr) return check.summary;
  if (!found->detail.empty()) return found->detail;
  const bool counts_reads = found->type == ViolationClass::kStale && !is_check_of_kind(check, "set_full");
  return counts_reads ? plural(found->count, "read") + " missed an earlier write" : check.summary;
}

Symptom symptom_of(const CheckResult& check, const Violation* found) {
  if (counts_writes(found) && !is_check_of_kind(check, "lost_since")) return write_symptom(check, *found);
  const Wording* const wording = wording_of(check);
  const std::string finding = finding_text(check, found);
  if (wording == nullptr) {
    return {&check, found, ViolationClass::kOther,
            as_sentence(fmt::format("The check \"{}\" failed: {}", check.check, finding))};
  }
  const ViolationClass kind = found == nullptr ? wording->kind : found->type;
  const std::string subject = subject_of_check(check);
  if (wording->check == "service restored" && kind != ViolationClass::kDown) {
    const bool is_slow = kind == ViolationClass::kSlow;
    return {&check,
            found,
            kind,
            as_sentence(
                fmt::format("{} {}: {}", subject, is_slow ? "stayed slow" : "was still failing at the end", finding)),
            "",
            is_slow ? kCheckLatency : kCheckErrors};
  }
  std::string text = found == nullptr ? "" : missed_limit_text(check, *found);
  if (text.empty()) text = as_sentence(fmt::format(fmt::runtime(wording->text), subject, finding));
  return {&check, found, kind, text, wording->cause, wording->next};
}

// Of the checks that counted the same writes, the one with the highest count stays.
std::vector<Symptom> gravest_first(std::vector<Symptom> all) {
  std::ranges::stable_sort(all, {}, [](const Symptom& one) {
    const bool counted = counts_writes(one.violation);
    return std::tuple(one.kind, UINT64_MAX - (counted ? one.violation->count : 0),
                      counted && !is_check_of_kind(*one.check, "no_lost_acks"));
  });
  std::set<std::pair<ViolationClass, std::string>> seen;
  std::erase_if(all, [&](const Symptom& one) {
    return counts_writes(one.violation) && !seen.emplace(one.kind, one.check->subject()).second;
  });
  return all;
}

std::vector<Symptom> symptoms_where(const Verdict& verdict, bool (*wanted)(const CheckResult&)) {
  std::vector<Symptom> all;
  for (const CheckResult& check : verdict.results) {
    if (!wanted(check)) continue;
    if (check.violations.empty()) all.push_back(symptom_of(check, nullptr));
    for (const Violation& found : check.violations) {
      const bool is_excused = found.excused > 0 && found.excused >= found.count;
      if (check.would_fail || !is_excused) all.push_back(symptom_of(check, &found));
    }
  }
  return gravest_first(std::move(all));
}

}  // namespace

std::vector<Symptom> symptoms_of(const Verdict& verdict) {
  return symptoms_where(verdict, [](const CheckResult& check) { return check.judgement == Judgement::kFail; });
}

std::vector<Symptom> tolerated_symptoms_of(const Verdict& verdict) {
  return symptoms_where(verdict, [](const CheckResult& check) { return check.would_fail; });
}

std::vector<Symptom> degradations_of(const Verdict& verdict) {
  return symptoms_where(verdict, [](const CheckResult& check) {
    return check.judgement == Judgement::kPass && !check.would_fail && !check.violations.empty() &&
           !is_check_of_data(check);
  });
}

std::vector<Symptom> losses_of(const Verdict& verdict) {
  std::vector<Symptom> all;
  for (const CheckResult& check : verdict.results) {
    const Violation* const lost = check.violation(ViolationClass::kLost);
    if (lost != nullptr && check.undecided != Undecided::kClockJumped) all.push_back(write_symptom(check, *lost));
  }
  return gravest_first(std::move(all));
}

bool is_check_of_kind(const CheckResult& check, std::string_view kind) {
  std::string own = check.kind();
  if (model_from(own)) return kind == "linearizable";
  if (own == "list-append" || own == "rw-register") return kind == "isolation";
  std::ranges::replace(own, '-', '_');
  return own == kind;
}

bool is_check_of_data(const CheckResult& check) {
  const Wording* const wording = wording_of(check);
  return wording != nullptr && wording->kind <= ViolationClass::kWrongData && wording->check != kReplicasAgree;
}

std::string subject_of_check(const CheckResult& check) {
  const std::string subject = check.subject();
  return subject.empty() ? "the workload" : subject;
}

std::string as_sentence(std::string_view text) {
  const std::string sentence = utf8::shortened(text, 260);
  return sentence.ends_with('.') || sentence.ends_with('?') || sentence.ends_with("…") ? sentence : sentence + ".";
}

}  // namespace chamber
