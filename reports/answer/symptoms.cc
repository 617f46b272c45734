#include "reports/answer/symptoms.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "harness/base/utf8.h"
#include "reports/format/figures.h"
#include "reports/run/needs_person.h"

namespace chamber {
namespace {

constexpr std::string_view kWouldFail = "would fail: ";

struct Wording {
  std::string_view check;
  Symptom::Kind kind;
  std::string_view text;  // {0} is the check's subject, {1} its summary
  const char* cause = "";
  const char* next = "";
};

constexpr const char* kEarlyAck = "A write is acknowledged before it is on disk and on the node that takes over.";
constexpr const char* kCheckDurability = "Check the replication and fsync settings, and anything that buffers writes.";
constexpr const char* kLaggingCopy = "Reads go to a replica or a cache that lags behind.";
constexpr const char* kReadFromPrimary = "Send reads that must be current to the primary or leader.";
constexpr const char* kCachedCredential = "A node caches credentials, or an issue or a revocation was lost.";
constexpr const char* kStuckClient = "A node did not rejoin, or clients keep connections to a server that is gone.";
constexpr const char* kCheckRejoin = "Read the server logs after the fault, and check the clients' timeouts.";
constexpr const char* kWeakIsolation = "The transactions run at too weak an isolation level, or a commit was lost.";
constexpr const char* kCheckIsolation = "Check the isolation level of the transactions in the evidence.";
constexpr const char* kCheckErrors = "Read the first failure of each error class in the report, then the server logs.";
constexpr const char* kCheckLatency =
    "Compare the report's latency chart with the faults, and check the servers' CPU and disks.";

const Wording* wording_of(const CheckResult& check) {
  using K = Symptom::Kind;
  static constexpr auto kWordings = std::to_array<Wording>({
      {"no_lost_acks", K::kWrongData, "The data of {0} does not match its acknowledged writes: {1}"},
      {"set_full", K::kWrongData, "The data of {0} does not match its acknowledged writes: {1}"},
      {"lost_since", K::kLost, "{0} lost more data than its limit allows: {1}", "",
       "Back up or replicate more often, and check that the last backup is complete."},
      {"no_stale_reads", K::kStale, "{0} returned stale data: {1}", kLaggingCopy, kReadFromPrimary},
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
      {"no split brain", K::kSafety, "Two primaries accepted writes at the same time",
       "The old primary was not demoted or fenced before the promotion.", "Check its Patroni log and its watchdog."},
      {"no_secret_leaked", K::kSafety, "A secret appeared in a log, a file or a command line", "",
       "The evidence names the secret and the place. Do not publish this run's directory."},
      {kLeftAsFound, K::kSafety, "The platform was not left as it was found", "",
       "Repair the node that the first line names."},
      {kFaultsInjected, K::kOther, "A fault could not be injected: {1}", "", "Remove that cause and run again."},
      {"refused", K::kSafety, "{0} was served while it had to be refused: {1}"},
      {"upheld", K::kSafety, "{0} found a violation: {1}"},
      {"outage", K::kDowntime, "{0} was down for too long: {1}"},
      {"service restored", K::kDowntime, "{0} did not work again by the end of the run: {1}", kStuckClient,
       kCheckRejoin},
      {"served_again", K::kDowntime, "{0} did not come back in time: {1}", kStuckClient, kCheckRejoin},
      {"recovery", K::kDowntime, "{0} did not recover in time: {1}", "", kCheckRejoin},
      {"availability", K::kSlow, "Too many requests of {0} failed: {1}", "", kCheckErrors},
      {"errors", K::kSlow, "{0} returned errors that the scenario forbids: {1}", "", kCheckErrors},
      {"latency", K::kSlow, "{0} was too slow: {1}", "", kCheckLatency},
      {"throughput", K::kSlow, "{0} served too few requests: {1}", "", kCheckLatency},
      {"capacity", K::kSlow, "{0} did not sustain the required rate: {1}", "", kCheckLatency},
      {"roles_changed", K::kOther, "The failover did not happen as required: {1}",
       "No standby could take over, or the fault ended before it was detected.",
       "Read the standbys' logs, and compare the fault's `for` with the failover timeouts."},
      {"roles_kept", K::kOther, "A role was lost although it had to stay: {1}"},
      {"nodes recovered", K::kOther, "Not every node recovered: {1}", "", "Read the log of the node in the evidence."},
      {"alerted", K::kOther, "The alerts did not match the faults: {1}", "", "Check the alert rules in the evidence."},
      {"disk_use", K::kOther, "{0} used too much disk space: {1}"},
  });
  const auto* const found =
      std::ranges::find_if(kWordings, [&](const Wording& wording) { return is_check_of_kind(check, wording.check); });
  return found == kWordings.end() ? nullptr : found;
}

// The numbers before `word`, added up.
std::uint64_t counted_in(std::string_view summary, std::string_view word) {
  std::uint64_t sum = 0;
  for (std::size_t at = summary.find(word, 1); at != std::string_view::npos; at = summary.find(word, at + 1)) {
    const std::size_t begin = summary.find_last_not_of("0123456789", at - 1) + 1;
    std::uint64_t number = 0;
    std::from_chars(summary.data() + begin, summary.data() + at, number);
    sum += number;
  }
  return sum;
}

std::vector<Symptom> write_symptoms(const CheckResult& check) {
  std::vector<Symptom> symptoms;
  if (!is_check_of_kind(check, "no_lost_acks") && !is_check_of_kind(check, "set_full")) return symptoms;
  const auto add = [&](std::string_view word, std::string_view noun, Symptom symptom) {
    const std::uint64_t number = counted_in(check.summary, word);
    symptom.text = fmt::format("{} of {} {} {}.", plural(number, noun), subject_of_check(check),
                               number == 1 ? "was" : "were", symptom.text);
    if (number > 0) symptoms.push_back(std::move(symptom));
  };
  const bool more_often = std::ranges::any_of(check.evidence, [](const std::string& line) {
    return line.starts_with("present ") && counted_in(line, " times") > 2;
  });
  add(" lost,", "acknowledged write", {&check, Symptom::Kind::kLost, "lost", kEarlyAck, kCheckDurability});
  add(" duplicated;", "write",
      {&check, Symptom::Kind::kDuplicated, more_often ? "applied twice or more" : "applied twice",
       "A retry. A client or a proxy repeated a write that had been committed, but whose answer was lost.",
       "Make the write idempotent, for example with a unique key, or do not retry it when its outcome is unknown."});
  add(" invented,", "value",
      {&check, Symptom::Kind::kWrongData, "stored although the write had failed or was never sent",
       "The client reports a timeout or a lost connection as a definite failure.",
       "Treat the outcome of such a write as unknown."});
  return symptoms;
}

// The part of a summary, or of the evidence, that says what went wrong.
std::string gist_of(const CheckResult& check, Symptom::Kind kind) {
  std::string_view summary = check.summary;
  if (summary.starts_with(kWouldFail)) summary.remove_prefix(kWouldFail.size());
  for (const std::string& line : check.evidence) {
    if (line.starts_with("broken at ")) return line;
  }
  if (kind == Symptom::Kind::kStale) {
    summary = summary.starts_with("0 of ") ? summary.substr(summary.rfind(';') + 1)
                                           : summary.substr(0, summary.find(", p99"));
    if (summary.starts_with(' ')) summary.remove_prefix(1);
  }
  return std::string(summary);
}

std::string symptom_text(const CheckResult& check, const Wording& wording) {
  if (check.budget && !check.budget->kept() && std::isfinite(check.budget->observed)) {
    const BudgetText budget = budget_text(*check.budget);
    const std::string subject = subject_of_check(check);
    if (wording.check == "outage") {
      const char* const who = check.check.ends_with(" writes")  ? "Writes of {} were"
                              : check.check.ends_with(" reads") ? "Reads of {} were"
                                                                : "{} was";
      return fmt::format("{} down for {}{}{}, and {} is allowed.", fmt::format(fmt::runtime(who), subject),
                         check.summary.find("not back") == std::string::npos ? "" : "at least ", budget.observed,
                         check.budget->name.ends_with(" in total") ? " in total" : "", budget.limit);
    }
    if (wording.check == "recovery" && check.summary.starts_with("recovered ")) {
      return fmt::format("{} took {} to recover after the fault, and {} is allowed.", subject, budget.observed,
                         budget.limit);
    }
  }
  return as_sentence(fmt::format(fmt::runtime(wording.text), subject_of_check(check), gist_of(check, wording.kind)));
}

std::vector<Symptom> symptoms_where(const Verdict& verdict, bool (*wanted)(const CheckResult&)) {
  std::vector<Symptom> all;
  for (const CheckResult& check : verdict.results) {
    if (!wanted(check)) continue;
    if (const std::vector<Symptom> writes = write_symptoms(check); !writes.empty()) {
      all.insert(all.end(), writes.begin(), writes.end());
    } else if (const Wording* const wording = wording_of(check)) {
      all.push_back({&check, wording->kind, symptom_text(check, *wording), wording->cause, wording->next});
    } else {
      all.push_back({&check, Symptom::Kind::kOther,
                     as_sentence(fmt::format("The check \"{}\" failed: {}", check.check, check.summary))});
    }
  }
  std::ranges::stable_sort(all, {}, &Symptom::kind);
  return all;
}

}  // namespace

std::vector<Symptom> symptoms_of(const Verdict& verdict) {
  return symptoms_where(verdict, [](const CheckResult& check) { return check.judgement == Judgement::kFail; });
}

std::vector<Symptom> tolerated_symptoms_of(const Verdict& verdict) {
  return symptoms_where(verdict, [](const CheckResult& check) {
    return !check.not_enforced.empty() && check.summary.starts_with(kWouldFail);
  });
}

bool is_check_of_kind(const CheckResult& check, std::string_view kind) {
  return check.check.starts_with(kind) && (check.check.size() == kind.size() || check.check[kind.size()] == ' ');
}

bool is_check_of_data(const CheckResult& check) {
  const Wording* const wording = wording_of(check);
  return wording != nullptr && wording->kind <= Symptom::Kind::kWrongData;
}

std::string subject_of_check(const CheckResult& check) {
  const Wording* const wording = wording_of(check);
  if (wording == nullptr || check.check.size() <= wording->check.size() + 1) return "the workload";
  const std::string rest = check.check.substr(wording->check.size() + 1);
  return rest.substr(0, rest.find(' '));
}

std::string as_sentence(std::string_view text) {
  const std::string sentence = utf8::shortened(text, 260);
  return sentence.ends_with('.') || sentence.ends_with("…") ? sentence : sentence + ".";
}

}  // namespace chamber
