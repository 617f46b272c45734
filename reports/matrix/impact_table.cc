#include "reports/matrix/impact_table.h"

#include <algorithm>

namespace chamber {
namespace {

std::vector<std::string> lines_or(const std::vector<std::string>& lines, const char* otherwise) {
  return lines.empty() ? std::vector<std::string>{otherwise} : lines;
}

}  // namespace

std::vector<ImpactRow> impact_rows(const matrix::MatrixResult& result) {
  std::vector<ImpactRow> rows;
  for (const matrix::CaseResult& test : result.cases) {
    const matrix::Attempt* const attempt = test.telling();
    if (attempt == nullptr || !attempt->facts.impact) continue;
    const matrix::Impact& impact = *attempt->facts.impact;
    rows.push_back(
        {.test = &test,
         .scenario = test.values.empty() ? test.id : test.values.back(),
         .columns = {lines_or(impact.faults, "no fault"), impact.clients, lines_or(impact.downtime, "not measured"),
                     lines_or(impact.data_lost, "not checked"), impact.fixes}});
  }
  const auto rank = [](const ImpactRow& row) {
    return std::pair(row.test->status != matrix::Status::kFailed, row.test->status == matrix::Status::kPassed);
  };
  std::ranges::stable_sort(rows, {}, rank);
  return rows;
}

}  // namespace chamber
