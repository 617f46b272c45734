#include "reports/assess/postgres_findings.h"

#include <fmt/format.h>

#include <algorithm>

#include "harness/history/event_text.h"
#include "reports/answer/observations.h"

namespace chamber {

void add_client_limits(const std::vector<ClientLimit>& limits, FailureOutcome& outcome) {
  using Kind = AssessFinding::Kind;
  if (limits.empty()) return;
  outcome.client_limits = limits;
  std::erase_if(outcome.findings,
                [](const AssessFinding& one) { return one.kind == Kind::kOutage || one.kind == Kind::kNoAlert; });
  for (const ClientLimit& limit : limits) {
    AssessFinding& found =
        outcome.findings.emplace_back(Kind::kLimit, outcome.failure, outcome.about, static_cast<double>(limit.clients));
    add_sentence(found.text, fmt::format("Beside the load's, {}.", served_clients_text(limit)));
    if (limit.key.empty()) continue;
    found.cause.because = fmt::format("That is {}'s limit.", limit.server);
    const char* const separator = limit.server == "HAProxy" ? " " : limit.file.ends_with("ml") ? ": " : " = ";
    found.cause.keys = {{limit.key, std::to_string(limit.value), limit.file, static_cast<int>(limit.line), separator}};
  }
}

void add_stranded_patroni(const LogSearch& was_logged, FailureOutcome& outcome) {
  // AbstractEtcd.get_etcd_client() in Patroni's etcd.py logs it until an address of its file answers.
  if (outcome.failure != "postgres-etcd-member-lost" || !outcome.no_verdict.empty() || !was_logged({"waiting on etcd"}))
    return;
  auto found = std::ranges::find(outcome.findings, AssessFinding::Kind::kOutage, &AssessFinding::kind);
  if (found == outcome.findings.end())
    found = outcome.findings.insert(found, {AssessFinding::Kind::kOutage, outcome.failure, outcome.about});
  add_sentence(found->text, "The restarted node stayed down until the member was back.");
}

}  // namespace chamber
