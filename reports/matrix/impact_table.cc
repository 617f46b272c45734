#include "reports/matrix/impact_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace chamber {
namespace {

std::vector<std::string> lines_or(const std::vector<std::string>& lines, const char* otherwise) {
  return lines.empty() ? std::vector<std::string>{otherwise} : lines;
}

// Without the last axis, which is the scenario.
std::set<std::size_t> varying_axes(const std::vector<matrix::CaseResult>& cases) {
  std::set<std::size_t> axes;
  for (const matrix::CaseResult& test : cases) {
    const std::vector<std::string>& first = cases.front().values;
    for (std::size_t i = 0; i + 1 < std::min(first.size(), test.values.size()); ++i) {
      if (test.values[i] != first[i]) axes.insert(i);
    }
  }
  return axes;
}

std::string impact_title(const matrix::CaseResult& test, const std::set<std::size_t>& axes) {
  if (test.values.empty()) return test.id;
  std::vector<std::string> values;
  for (std::size_t i = 0; i < test.values.size(); ++i) {
    if (axes.contains(i)) values.push_back(test.values[i]);
  }
  return values.empty() ? test.values.back() : fmt::format("{} ({})", test.values.back(), fmt::join(values, ", "));
}

}  // namespace

std::vector<ImpactRow> impact_rows(const matrix::MatrixResult& result) {
  const std::set<std::size_t> axes = varying_axes(result.cases);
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
