#include "reports/matrix/measured.h"

#include <algorithm>
#include <string>
#include <vector>

#include "harness/check/kinds.h"
#include "harness/result/downtime.h"

namespace chamber {
namespace {

// The workload whose downtime the budget limits, as those of `outage` and `recovery` do. Empty for other budgets.
std::string workload_limited_by(const std::string& budget) {
  const CheckName name(budget);
  return name.kind->default_class == ViolationClass::kDown ? name.subject : "";
}

std::vector<std::string> limited_workloads(const matrix::Facts& facts) {
  std::vector<std::string> limited;
  for (const matrix::BudgetSeen& budget : facts.budgets) limited.push_back(workload_limited_by(budget.name));
  std::erase(limited, "");
  return limited;
}

bool lacks_downtime_limit(const Downtime& down, const std::vector<std::string>& limited) {
  return down.seconds > 0 && !down.limit_s && !std::ranges::contains(limited, down.workload);
}

}  // namespace

bool has_unlimited_outage(const Verdict& verdict, const Timeline& timeline) {
  std::vector<std::string> limited;
  for (const CheckResult& check : verdict.results) {
    if (check.budget) limited.push_back(workload_limited_by(check.budget->name));
  }
  return std::ranges::any_of(timeline.workloads, [&](const WorkloadTimeline& workload) {
    return lacks_downtime_limit(downtime(verdict, workload), limited);
  });
}

bool is_only_measured(const matrix::Attempt& attempt) {
  const std::vector<std::string> limited = limited_workloads(attempt.facts);
  return attempt.status == matrix::Status::kPassed &&
         std::ranges::any_of(attempt.facts.downtimes,
                             [&](const Downtime& down) { return lacks_downtime_limit(down, limited); });
}

bool is_only_measured(const matrix::CaseResult& test) {
  return test.telling() != nullptr && is_only_measured(*test.telling());
}

bool is_only_measured(const matrix::MatrixResult& result) {
  const auto is_measured = [](const matrix::CaseResult& test) { return is_only_measured(test); };
  const auto has_limit = [](const matrix::CaseResult& test) {
    return test.telling() != nullptr && !limited_workloads(test.telling()->facts).empty();
  };
  return result.exit_code() == 0 && (result.is_measurement || (std::ranges::any_of(result.cases, is_measured) &&
                                                               std::ranges::none_of(result.cases, has_limit)));
}

std::string_view status_label(const matrix::CaseResult& test) {
  return is_only_measured(test) ? "measured" : to_string(test.status);
}

}  // namespace chamber
