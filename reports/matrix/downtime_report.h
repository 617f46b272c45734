// The table and the plot of downtime in a matrix's reports. Each is empty when no case measured any.
#pragma once

#include <array>

#include "matrix/measure/summary.h"
#include "reports/format/document.h"

namespace chamber {

[[nodiscard]] std::string downtime_for_terminal(const matrix::MatrixResult& result);
[[nodiscard]] std::string downtime_markdown(const matrix::MatrixResult& result);
void add_downtime_charts(Document& document, const matrix::MatrixResult& result);

// What the three share.
namespace downtime_view {

inline constexpr std::array<std::string_view, 7> kColumns = {"Variant", "Runs",        "Median (95 % interval)", "Best",
                                                             "Worst",   "Lost writes", "Met the limit"};
using Cells = std::array<std::string, kColumns.size()>;
[[nodiscard]] Cells cells(const matrix::VariantSummary& variant);
// A row for each variant. Where no variant has two runs, one column replaces median, best and worst.
void add_table(Document& document, const matrix::DowntimeSummary& summary);
[[nodiscard]] bool has_repeats(const matrix::DowntimeSummary& summary);

struct Selection {
  std::vector<matrix::DowntimeSummary> shown;
  std::string rest;  // a sentence about what did not fit, or about the loss that fails a measurement
};
// A measurement is always shown whole.
[[nodiscard]] Selection selected(const matrix::MatrixResult& result, std::size_t most_rows);

[[nodiscard]] std::string title(const matrix::DowntimeSummary& summary);
// The parts of each variant, then the comparisons.
[[nodiscard]] std::vector<std::string> sentences(const matrix::DowntimeSummary& summary);

// From 0, in round steps.
struct TimeAxis {
  double step_s = 1;
  int steps = 1;

  [[nodiscard]] double end_s() const { return step_s * steps; }
};
[[nodiscard]] TimeAxis axis_up_to(double longest_s);
[[nodiscard]] TimeAxis axis(const matrix::DowntimeSummary& summary);

}  // namespace downtime_view

}  // namespace chamber
