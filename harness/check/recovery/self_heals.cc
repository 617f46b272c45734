#include "harness/check/recovery/self_heals.h"

#include <fmt/format.h>

#include <vector>

#include "harness/check/service/outage.h"
#include "harness/history/events.h"

namespace chamber {

std::string shortening_help(const History& history, const std::string& workload, const Outage& outage) {
  for (const auto& [at, help] : history.all<Intervention>()) {
    if (at <= outage.to && (at >= outage.from || workload.starts_with(help.component + "."))) return help.why;
  }
  return "";
}

CheckResult check_self_heals(const History& history, const std::string& workload) {
  const OutageOptions options{.workload = workload};
  CheckResult result;
  result.check = {kSelfHeals, workload};
  result.operations = load_in_order(operations_of(history, workload)).size();
  if (result.operations < options.least_operations) {
    result.summary = fmt::format("{} operations are too few to judge", result.operations);
    return result;
  }
  const std::vector<Outage> outages = find_outages(history, options);
  result.judgement = Judgement::kPass;
  result.summary = outages.empty() ? "no outage had to end" : "every outage ended without chamber's help";
  const auto* const shares = history.first<KeySharesEntered>();
  if (!outages.empty() && shares != nullptr && shares->is_planned)
    result.summary = "every outage ended by itself, or with the key shares of a planned operation";
  for (const Outage& outage : outages) {
    const std::string help = shortening_help(history, workload, outage);
    if (help.empty() && outage.end == Outage::End::kRecovered) continue;
    result.summary =
        help.empty() ? fmt::format("an outage had lasted {} when the load ended", human(outage.length())) : help;
    result.evidence.push_back(fmt::format("down from {} to {}", history.when(outage.from), history.when(outage.to)));
    add_downtime(result, history, outage);
    const bool is_too_short = help.empty() && outage.length() < kLastingFor;
    result.judgement = is_too_short ? Judgement::kInconclusive : Judgement::kFail;
    result.undecided = is_too_short ? Undecided::kTooShort : Undecided::kOther;
    if (!is_too_short) break;
  }
  return result;
}

}  // namespace chamber
