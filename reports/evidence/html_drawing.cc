// A violation as its operations on a time axis, below the faults of that time.
#include <algorithm>
#include <cmath>
#include <map>

#include "reports/evidence/violation.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/run/html_parts.h"

namespace chamber::html {
namespace {

constexpr int kDrawingRow = 36;

struct DrawnPeriod {
  double from_s = 0;
  double until_s = 0;

  // In percent of the width. The left is for the names of the rows.
  [[nodiscard]] double percent(double at_s) const {
    return 10 + 89 * std::clamp((at_s - from_s) / (until_s - from_s), 0.0, 1.0);
  }
  [[nodiscard]] double distance_s(const FaultSpan& fault) const {
    return std::max({0.0, fault.start_s - until_s, from_s - fault.end_s.value_or(from_s)});
  }
};

DrawnPeriod period_of_bars(const std::vector<Bar>& bars) {
  DrawnPeriod period{seconds(bars.front().start), seconds(bars.front().start)};
  for (const Bar& bar : bars) {
    period.from_s = std::min(period.from_s, seconds(bar.start));
    period.until_s = std::max(period.until_s, seconds(bar.end.value_or(bar.start)));
  }
  return period;
}

std::vector<FaultSpan> nearest_faults(std::vector<FaultSpan> faults, const DrawnPeriod& period) {
  std::ranges::stable_sort(faults, {}, [&](const FaultSpan& fault) { return period.distance_s(fault); });
  faults.resize(std::min<std::size_t>(faults.size(), 3));
  std::ranges::stable_sort(faults, {}, &FaultSpan::start_s);
  return faults;
}

// Takes in the start of a fault unless that would squeeze the operations together.
DrawnPeriod widened_period(const DrawnPeriod& bars, const std::vector<FaultSpan>& faults) {
  const double reach_s = 2 * (bars.until_s - bars.from_s);
  DrawnPeriod period = bars;
  for (const FaultSpan& fault : faults) {
    if (fault.start_s < bars.from_s - reach_s || fault.start_s > bars.until_s + reach_s) continue;
    period = {std::min(period.from_s, fault.start_s), std::max(period.until_s, fault.start_s)};
  }
  const double margin_s = std::max(1e-4, (period.until_s - period.from_s) / 20);
  return {period.from_s - margin_s, period.until_s + margin_s};
}

std::string drawn_row(int row, const std::string& name) {
  return fmt::format(
      "<text class=\"process\" x=\"0\" y=\"{0}\">{1}</text><line class=\"line\" x1=\"10%\" x2=\"99%\" y1=\"{2}\" "
      "y2=\"{2}\"/>\n",
      row * kDrawingRow + 30, name, row * kDrawingRow + 26);
}

std::string drawn_bar(int row, double left, double right, const std::string& style, const std::string& label) {
  const bool ends_right = left > 55;
  return fmt::format(
      "<rect class=\"{}\" x=\"{:.2f}%\" y=\"{}\" width=\"{:.2f}%\" height=\"12\" rx=\"2\"/>"
      "<text x=\"{:.2f}%\" y=\"{}\" text-anchor=\"{}\">{}</text>\n",
      style, left, row * kDrawingRow + 20, std::max(0.4, right - left), ends_right ? right : left,
      row * kDrawingRow + 15, ends_right ? "end" : "start", escape_markup(label));
}

std::string drawn_fault(int row, const FaultSpan& fault, const DrawnPeriod& period) {
  const bool outside = period.distance_s(fault) > 0;
  const char* const side = fault.start_s > period.until_s ? "later: " : "earlier: ";
  return drawn_row(row, "fault") +
         drawn_bar(row, period.percent(fault.start_s), period.percent(fault.end_s.value_or(period.until_s)),
                   outside ? "elsewhere" : "injected",
                   fmt::format("{}{}, {} to {}", outside ? side : "", fault.name, clock_text(fault.start_s),
                               fault.end_s ? clock_text(*fault.end_s) : "the end"));
}

std::string drawn_operation(int row, const Bar& bar, const DrawnPeriod& period, bool is_ordered) {
  const char* const unranked = is_ordered ? "stuck" : "quoted";
  return fmt::format(
      "<g><title>{}: {} to {}</title>{}</g>", escape_markup(bar.outcome), clock_text(seconds(bar.start)),
      bar.end ? clock_text(seconds(*bar.end)) : "never",
      drawn_bar(row, period.percent(seconds(bar.start)), period.percent(bar.end ? seconds(*bar.end) : period.until_s),
                fmt::format("{}{}", bar.rank ? "placed" : unranked, bar.end ? "" : " open"),
                bar.rank ? fmt::format("{}. {}", *bar.rank + 1, bar.label) : bar.label));
}

std::string drawn_axis(int rows, const DrawnPeriod& period) {
  const double span_s = period.until_s - period.from_s;
  double step = 1e-4;
  for (int i = 0; step * 8 < span_s; ++i) step *= i % 3 == 1 ? 2.5 : 2;
  const int decimals = std::max(0, static_cast<int>(std::ceil(-std::log10(step) - 0.01)));
  std::string out;
  for (int i = 0; i < 8; ++i) {
    const double at_s = (std::ceil(period.from_s / step) + i) * step;
    if (period.percent(at_s) > 96) break;
    out += fmt::format(
        "<line class=\"grid\" x1=\"{0:.2f}%\" x2=\"{0:.2f}%\" y1=\"0\" y2=\"{1}\"/>"
        "<text class=\"process\" x=\"{0:.2f}%\" y=\"{2}\" text-anchor=\"middle\">{3:.{4}f} s</text>\n",
        period.percent(at_s), rows * kDrawingRow + 4, rows * kDrawingRow + 18, at_s, decimals);
  }
  return out;
}

}  // namespace

std::string drawing(const CheckResult& check, const std::vector<FaultSpan>& all_faults) {
  const std::vector<Bar> bars = violation_bars(check);
  if (bars.empty()) return "";
  const bool is_ordered = !check.drawing.empty();
  const std::vector<FaultSpan> shown = nearest_faults(all_faults, period_of_bars(bars));
  const DrawnPeriod period = widened_period(period_of_bars(bars), shown);
  std::string body;
  int rows = 0;
  for (const FaultSpan& fault : shown) body += drawn_fault(rows++, fault, period);
  std::map<std::uint32_t, int> row_of_process;
  for (const Bar& bar : bars) {
    // Quoted operations have long labels, so each gets a row.
    if (!is_ordered || !row_of_process.contains(bar.process)) {
      row_of_process[bar.process] = rows;
      body += drawn_row(rows++, fmt::format("process {}", bar.process));
    }
    body += drawn_operation(row_of_process.at(bar.process), bar, period, is_ordered);
  }
  return fmt::format(
      "<div class=\"drawing\"><p class=\"small soft\">{}</p>\n"
      "<svg role=\"img\" aria-label=\"The operations of the violation over time\" height=\"{}\">\n{}{}</svg></div>\n",
      is_ordered ? "Operations of each client over time. Green ones are numbered in the longest valid order found. Red "
                   "ones do not fit into that order. Dashed ones got no response."
                 : "The first operations of the evidence, each from its request to its answer.",
      rows * kDrawingRow + 24, drawn_axis(rows, period), body);
}

}  // namespace chamber::html
