#include "reports/evidence/operator_work.h"

#include <fmt/format.h>

#include <map>
#include <set>

#include "harness/history/events.h"
#include "harness/history/history.h"
#include "reports/answer/observations.h"

namespace chamber {
namespace {

std::string occasion_of_shares(const KeySharesEntered& shares) {
  if (!shares.unsealer.empty()) return ", which " + shares.unsealer + " had not done by then";
  if (shares.was_needed) return " once it had seen that clients were not served without them";
  return shares.is_planned ? ", as an operator would in a planned operation"
                           : ". Without people, a node that has restarted stays sealed";
}

}  // namespace

OperatorWork operator_work(const History& history) {
  OperatorWork work;
  std::map<std::string, std::set<std::string>> unsealed;  // by occasion
  for (const auto& [at, shares] : history.all<KeySharesEntered>()) {
    unsealed[occasion_of_shares(shares)].insert(shares.node);
    if (shares.was_needed && shares.unsealer.empty()) work.has_stayed_sealed = history.first<NotServed>() == nullptr;
  }
  for (const auto& [occasion, nodes] : unsealed) {
    add_sentence(work.text, fmt::format("chamber entered the key shares on {}{}.",
                                        spoken_list({nodes.begin(), nodes.end()}), occasion));
  }
  std::set<std::string> started;
  for (const auto& [at, start] : history.all<StartRetried>()) started.insert(start.node);
  if (started.empty()) return work;
  add_sentence(work.text, fmt::format("{} exited during the start, and chamber kept starting Vault there. The systemd "
                                      "unit of Vault's package gives up after three starts in a minute.",
                                      spoken_list({started.begin(), started.end()})));
  return work;
}

}  // namespace chamber
