#include "reports/matrix/impact_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "reports/matrix/case_names.h"

namespace chamber {
namespace {

std::vector<std::string> lines_or(const std::vector<std::string>& lines, const char* otherwise) {
  return lines.empty() ? std::vector<std::string>{otherwise} : lines;
}

std::string impact_title(const matrix::CaseResult& test, const std::vector<std::size_t>& axes) {
  if (test.values.empty()) return test.id;
  std::vector<std::string> values;
  for (const std::size_t axis : axes) {
    if (axis + 1 < test.values.size()) values.push_back(test.values[axis]);  // the last is the scenario
  }
  return values.empty() ? test.values.back() : fmt::format("{} ({})", test.values.back(), fmt::join(values, ", "));
}

}  // namespace

std::vector<ImpactRow> impact_rows(const matrix::MatrixResult& result) {
  const std::vector<std::size_t> axes = varying_axes(result.cases);
  std::vector<ImpactRow> rows;
  bool has_platform = false;
  for (const matrix::CaseResult& test : result.cases) {
    const matrix::Attempt* const attempt = test.telling();
    if (attempt == nullptr || !attempt->facts.impact) continue;
    const matrix::Impact& impact = *attempt->facts.impact;
    has_platform = has_platform || impact.has_platform;
    rows.push_back(
        {.test = &test,
         .title = impact_title(test, axes),
         .columns = {lines_or(impact.faults, "no fault"), impact.clients, lines_or(impact.downtime, "not measured"),
                     lines_or(impact.data_lost, "not checked"), impact.fixes}});
  }
  if (!has_platform) return {};
  const auto rank = [](const ImpactRow& row) {
    return std::pair(row.test->status != matrix::Status::kFailed, row.test->status == matrix::Status::kPassed);
  };
  std::ranges::stable_sort(rows, {}, rank);
  return rows;
}

}  // namespace chamber
