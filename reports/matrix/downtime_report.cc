#include "reports/matrix/downtime_report.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "harness/base/utf8.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/gate/regression.h"

namespace chamber {
namespace {

using matrix::DowntimeSummary;
using matrix::VariantSummary;

constexpr std::size_t kMostDowntimeRows = 30;
constexpr const char* kDotLegend = "o a run, 2 to 9 or # several, ? inconclusive, > never ended, | the limit";

std::string variant_name(const VariantSummary& variant) {
  return variant.label.empty() ? "all runs" : variant.label;
}

std::string runs_cell(const VariantSummary& variant) {
  std::vector<std::string> notes;
  if (variant.inconclusive > 0) notes.push_back(fmt::format("{} inconclusive", variant.inconclusive));
  if (variant.never_ended > 0) notes.push_back(fmt::format("{} never ended", variant.never_ended));
  if (variant.without_figure > 0) notes.push_back(fmt::format("{} not measured", variant.without_figure));
  const std::size_t all = variant.runs.size() + variant.without_figure;
  return notes.empty() ? std::to_string(all) : fmt::format("{} ({})", all, fmt::join(notes, ", "));
}

std::string lower_bound_reason(const VariantSummary& variant) {
  for (const matrix::MeasuredRun& run : variant.runs) {
    if (!run.downtime.at_least_because.empty()) return run.downtime.at_least_because;
  }
  return "";
}

std::string loss_count_cell(const VariantSummary& variant) {
  std::map<std::string, std::uint64_t> uncounted;
  for (const matrix::MeasuredRun& run : variant.runs) {
    if (run.downtime.lost_writes) continue;
    const LossState state = run.downtime.data_loss.value_or(LossState::kNotChecked);
    ++uncounted[state == LossState::kRolledBack   ? "rolled back"
                : state == LossState::kLost       ? "lost, not counted"
                : state == LossState::kNotChecked ? "not checked"
                                                  : "unknown"];
  }
  if (variant.loss_checked == 0 && uncounted.size() < 2)
    return uncounted.empty() ? "not checked" : uncounted.begin()->first;
  std::vector<std::string> notes;
  for (const auto& [why, runs] : uncounted) notes.push_back(plural(runs, "run") + " " + why);
  if (variant.loss_checked == 0) return fmt::format("{}", fmt::join(notes, ", "));
  return count_text(variant.lost_writes) + (notes.empty() ? "" : fmt::format(" ({})", fmt::join(notes, ", ")));
}

std::string loss_cell(const VariantSummary& variant) {
  std::optional<double> longest_s;
  bool is_bound = false;
  for (const matrix::MeasuredRun& run : variant.runs) {
    is_bound = is_bound || run.downtime.loss_is_lower_bound();
    for (const Loss& loss : run.downtime.losses) longest_s = std::max(longest_s.value_or(0), loss.length_s);
  }
  return loss_count_cell(variant) +
         (longest_s ? fmt::format("; RPO {}{}", is_bound ? "≥ " : "", seconds_text(*longest_s)) : "");
}

// The limit gets a column of its own, so that it hides no run and each run is on its true side.
std::string dot_line(const VariantSummary& variant, double end_s, std::size_t width) {
  const auto column = [&](double time) {
    return std::min(width - 3, static_cast<std::size_t>(time / end_s * static_cast<double>(width - 2)));
  };
  std::string line(width, '.');
  std::vector<int> counts(width);
  if (variant.limit_s && *variant.limit_s <= end_s) line[column(*variant.limit_s) + 1] = '|';
  for (const matrix::MeasuredRun& run : variant.runs) {
    std::size_t at = column(run.downtime.seconds) + 1;
    if (line[at] == '|') at = run.downtime.seconds > *variant.limit_s ? at + 1 : at - 1;
    const int count = ++counts[at];
    if (!run.downtime.ended) {
      line[at] = '>';
    } else if (line[at] != '>' && line[at] != '?') {
      line[at] = run.inconclusive ? '?' : count == 1 ? 'o' : count > 9 ? '#' : static_cast<char>('0' + count);
    }
  }
  return line;
}

// Indented, which also makes it a code block in Markdown. Empty if there is no spread to show.
std::string dot_plot(const DowntimeSummary& summary) {
  constexpr std::size_t kPlotColumns = 60;
  const auto has_spread = [](const VariantSummary& one) { return one.runs.size() > 1 && one.worst_s > 0; };
  if (std::ranges::none_of(summary.variants, has_spread)) return "";
  const double end_s = downtime_view::axis(summary).end_s();
  std::string out = "\n";
  for (const VariantSummary& variant : summary.variants)
    out += fmt::format("    {}  {}\n", dot_line(variant, end_s, kPlotColumns), escape_terminal(variant_name(variant)));
  return out + fmt::format("    0{:>{}g} s\n    {}\n\n", end_s, kPlotColumns - 3, kDotLegend);
}

std::string downtime_as_text(const matrix::MatrixResult& result, std::string (*render)(const Document&)) {
  const auto [shown, rest] = downtime_view::selected(result, kMostDowntimeRows);
  std::string out;
  for (const DowntimeSummary& summary : shown) {
    Document table;
    table.heading("", downtime_view::title(summary));
    downtime_view::add_table(table, summary);
    Document sentences;
    sentences.list(downtime_view::sentences(summary));
    out += render(table) + dot_plot(summary) + render(sentences);
  }
  return rest.empty() ? out : fmt::format("{}\n{}\n", out, rest);
}

}  // namespace

namespace downtime_view {

Cells cells(const VariantSummary& variant) {
  if (variant.runs.empty()) return {variant_name(variant), runs_cell(variant), "–", "–", "–", "–", "–"};
  // A figure is a lower bound if an outage that never ended could move it.
  const auto figure = [&](double time, bool may_move) { return (may_move ? "≥ " : "") + quantity_text(time, "s"); };
  const bool is_open = variant.never_ended > 0 || !lower_bound_reason(variant).empty();
  const bool best_is_open = std::ranges::none_of(variant.runs, [&](const matrix::MeasuredRun& run) {
    return !run.downtime.is_lower_bound() && run.downtime.seconds <= variant.best_s;
  });
  std::string middle = figure(variant.median_s, is_open);
  if (variant.interval)
    middle += fmt::format(" ({} to {})", figure(variant.interval->least, false), figure(variant.interval->most, false));
  return {variant_name(variant),
          runs_cell(variant),
          middle,
          figure(variant.best_s, best_is_open),
          figure(variant.worst_s, is_open),
          loss_cell(variant),
          variant.limit_s
              ? fmt::format("{} of {} ({})", variant.met_limit, variant.runs.size(), figure(*variant.limit_s, false))
              : "no limit"};
}

bool has_repeats(const DowntimeSummary& summary) {
  return std::ranges::any_of(summary.variants, [](const VariantSummary& one) { return one.runs.size() > 1; });
}

void add_table(Document& document, const DowntimeSummary& summary) {
  const auto shown = [is_whole = has_repeats(summary)](const auto& row) {
    constexpr int kMedian = 2;  // Best and Worst follow it
    std::vector<Lines> kept;
    for (const auto& cell : row) kept.emplace_back(std::string(cell));
    if (is_whole) return kept;
    kept.erase(kept.begin() + kMedian + 1, kept.begin() + kMedian + 3);
    if (row[kMedian] == kColumns[kMedian]) kept[kMedian] = "Downtime";
    return kept;
  };
  document.table(shown(kColumns));
  for (const VariantSummary& variant : summary.variants) document.row(shown(cells(variant)));
}

Selection selected(const matrix::MatrixResult& result, std::size_t most_rows) {
  Selection selection;
  std::size_t room = result.is_measurement ? SIZE_MAX : most_rows;
  std::size_t omitted = 0;
  for (DowntimeSummary& summary : matrix::summarize_downtime(result)) {
    const std::size_t rows = std::min(room, summary.variants.size());
    omitted += summary.variants.size() - rows;
    room -= rows;
    summary.variants.resize(rows);
    if (rows > 0) selection.shown.push_back(std::move(summary));
  }
  if (omitted > 0) selection.rest = fmt::format("result.json has {} of downtime.", plural(omitted, "more row"));
  return selection;
}

std::string title(const DowntimeSummary& summary) {
  return fmt::format("Downtime of {} in {}", summary.workload, summary.scenario);
}

std::vector<std::string> sentences(const DowntimeSummary& summary) {
  std::vector<std::string> lines;
  for (const VariantSummary& variant : summary.variants) {
    if (const std::string because = lower_bound_reason(variant); !because.empty())
      lines.push_back(fmt::format("The figures of {} are lower bounds, because {}.", variant_name(variant), because));
    std::vector<std::string> parts;
    for (DowntimePart part : variant.parts) {
      std::ranges::replace(part.phase, '_', ' ');
      parts.push_back(fmt::format("{} {}", part.phase, seconds_text(part.seconds)));
    }
    if (parts.empty()) continue;
    lines.push_back(fmt::format("The downtime{}{} consisted of {}{}.", variant.label.empty() ? "" : " of ",
                                variant.label, fmt::join(parts, ", "),
                                variant.runs.size() > 1 ? " (the median of each part)" : ""));
  }
  for (const VariantSummary& variant : summary.variants) {
    if (!variant.comparison) continue;
    lines.push_back(fmt::format("{} compared with {}: {}, {}.", variant.label, summary.variants.front().label,
                                to_string(variant.comparison->change), comparison_text(*variant.comparison, "s")));
  }
  if (std::ranges::count_if(summary.variants, [](const VariantSummary& one) { return one.comparison.has_value(); }) >
      1) {
    lines.push_back(
        fmt::format("The tests are corrected for their number: among identical variants, any one is called "
                    "better or worse in at most {:g} % of measurements.",
                    200 * kChance));
  }
  if (std::ranges::any_of(summary.variants, &VariantSummary::on_other_machines))
    lines.push_back(fmt::format("The variants did not run on the same machines. {}", kMachinesAdvice));
  if (std::ranges::any_of(summary.variants, [](const VariantSummary& one) { return one.never_ended > 0; }))
    lines.emplace_back("An outage that never ended counts until the end of the load. Raise `duration` to see its end.");
  return lines;
}

TimeAxis axis(const DowntimeSummary& summary) {
  double longest_s = 0;
  for (const VariantSummary& variant : summary.variants)
    longest_s = std::max({longest_s, variant.worst_s, variant.limit_s.value_or(0)});
  return axis_up_to(longest_s);
}

TimeAxis axis_up_to(double longest_s) {
  constexpr double kMostSteps = 8;
  const double top = std::max(0.1, longest_s);
  const double decade = std::pow(10, std::floor(std::log10(top / kMostSteps)));
  double step = 10 * decade;
  for (const double factor : {5, 2}) {
    if (top / (factor * decade) < kMostSteps) step = factor * decade;
  }
  return {step, static_cast<int>(top / step) + 1};
}

}  // namespace downtime_view

std::string downtime_for_terminal(const matrix::MatrixResult& result) {
  return downtime_as_text(result, [](const Document& part) { return to_terminal(part, {.width = SIZE_MAX}); });
}

std::string downtime_markdown(const matrix::MatrixResult& result) {
  return downtime_as_text(result, [](const Document& part) { return "\n" + to_markdown(part); });
}

}  // namespace chamber
