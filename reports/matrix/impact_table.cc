#include "reports/matrix/impact_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "reports/matrix/case_names.h"
#include "reports/matrix/measured.h"

namespace chamber {
namespace {

Lines lines_or(const std::vector<std::string>& lines, const char* otherwise) {
  return lines.empty() ? Lines(otherwise) : Lines().add(lines, Phrase::kPlain);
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

bool add_impacts(Document& document, const matrix::MatrixResult& result, std::size_t most_rows) {
  using matrix::Status;
  std::vector<const matrix::CaseResult*> cases;
  for (const matrix::CaseResult& test : result.cases) {
    if (test.telling() != nullptr && test.telling()->facts.impact) cases.push_back(&test);
  }
  if (std::ranges::none_of(cases, [](const auto* test) { return test->telling()->facts.impact->has_platform; }))
    return false;
  std::ranges::stable_sort(cases, {}, [](const auto* test) {
    return std::pair(test->status != Status::kFailed, test->status == Status::kPassed);
  });
  const std::vector<std::size_t> axes = varying_axes(result.cases);
  document.heading("impact", "What failures do to your platform");
  document.table({"Failure", "What clients saw", "Downtime", "Data lost", "What to change"});
  for (const matrix::CaseResult* const test : std::span(cases).first(std::min(cases.size(), most_rows))) {
    const matrix::Impact& impact = *test->telling()->facts.impact;
    Phrase title(fmt::format("{}: {}", status_label(*test), impact_title(*test, axes)),
                 test->status == Status::kPassed   ? Phrase::kPass
                 : test->status == Status::kFailed ? Phrase::kFail
                                                   : Phrase::kDoubt);
    title.link = test->telling()->link();
    Lines failure{title};
    failure.append_range(lines_or(impact.faults, "no fault"));
    document.row({failure, lines_or(impact.clients, ""), lines_or(impact.downtime, "not measured"),
                  lines_or(impact.data_lost, "not checked"), lines_or(impact.fixes, "")});
  }
  if (cases.size() > most_rows) document.text(fmt::format("{} more are in the report.", cases.size() - most_rows));
  return true;
}

}  // namespace chamber
