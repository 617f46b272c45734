#include <algorithm>

#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/matrix/downtime_report.h"

namespace chamber {
namespace {

// One row of dots for each variant, on a shared axis.
class DotChart {
 public:
  explicit DotChart(const matrix::DowntimeSummary& summary) : summary_(summary), axis_(downtime_view::axis(summary)) {}

  [[nodiscard]] std::string svg() const {
    const double bottom = kRow * static_cast<double>(summary_.variants.size());
    std::string out =
        fmt::format(R"(<svg class="dots" viewBox="0 0 {} {}" role="group" aria-label="The downtime of each run">)",
                    kSpan + 2 * kEdge, bottom + 22);
    for (int i = 0; i <= axis_.steps; ++i) {
      out +=
          fmt::format(R"(<path class="rule" d="M{0:.1f} 0V{1}"/><text class="time" x="{0:.1f}" y="{2}">{3:g} s</text>)",
                      x(i * axis_.step_s), bottom, bottom + 16, i * axis_.step_s);
    }
    for (std::size_t i = 0; i < summary_.variants.size(); ++i)
      out += row(summary_.variants[i], kRow * static_cast<double>(i));
    return out + "</svg>\n";
  }

 private:
  static constexpr double kSpan = 920;
  static constexpr double kEdge = 24;
  static constexpr double kRow = 66;
  static constexpr double kDot = 10;  // diameter

  [[nodiscard]] double x(double time_s) const { return kEdge + kSpan * time_s / axis_.end_s(); }

  [[nodiscard]] std::string row(const matrix::VariantSummary& variant, double top) const {
    const double middle = top + 42;
    std::string out =
        fmt::format(R"(<text x="{}" y="{}">{}</text>)", kEdge + 6, top + 16, escape_markup(variant.label));
    if (variant.runs.empty()) return out;
    if (variant.interval) {
      out += fmt::format(R"(<path class="interval" d="M{:.1f} {}H{:.1f}"/>)", x(variant.interval->least), middle,
                         x(variant.interval->most));
    }
    out += fmt::format(R"(<path class="median" d="M{:.1f} {}v36"/>)", x(variant.median_s), middle - 18);
    if (variant.limit_s)
      out += fmt::format(R"(<path class="allowed" d="M{:.1f} {}v44"/>)", x(*variant.limit_s), middle - 22);
    std::vector<matrix::MeasuredRun> runs = variant.runs;
    std::ranges::stable_sort(runs, {}, [](const matrix::MeasuredRun& run) { return run.downtime.seconds; });
    // A dot that would cover its neighbour moves to another lane.
    constexpr std::array kLanes{0.0, -kDot, kDot, -1.7 * kDot, 1.7 * kDot};
    std::vector<double> last(kLanes.size(), 0);
    for (const matrix::MeasuredRun& run : runs) {
      const double at = x(run.downtime.seconds);
      auto lane = std::ranges::find_if(last, [at](double taken) { return at - taken >= kDot; });
      if (lane == last.end()) lane = std::ranges::min_element(last);
      *lane = at;
      out += dot(run, at, middle + kLanes.at(static_cast<std::size_t>(lane - last.begin())));
    }
    return out + "\n";
  }

  static std::string dot(const matrix::MeasuredRun& run, double left, double height) {
    const Downtime& downtime = run.downtime;
    const char* const style = run.inconclusive                          ? "doubtful"
                              : downtime.limit_s && !downtime.met_limit ? "missed"
                                                                        : "met";
    const std::string shape = downtime.ended
                                  ? fmt::format(R"(<circle cx="{:.1f}" cy="{}" r="{}"/>)", left, height, kDot / 2)
                                  : fmt::format(R"(<path d="M{:.1f} {}l11 6l-11 6z"/>)", left, height - 6);
    const std::string mark = fmt::format(R"(<g class="{}"><title>{}{}: {}</title>{}</g>)", style,
                                         downtime.is_lower_bound() ? "at least " : "", seconds_text(downtime.seconds),
                                         escape_markup(run.id), shape);
    return run.link.empty() ? mark : fmt::format(R"(<a href="{}">{}</a>)", escape_markup(run.link), mark);
  }

  const matrix::DowntimeSummary& summary_;
  const downtime_view::TimeAxis axis_;
};

}  // namespace

void add_downtime_charts(Document& document, const matrix::MatrixResult& result) {
  constexpr std::size_t kMostCardRows = 150;
  const auto [shown, rest] = downtime_view::selected(result, kMostCardRows);
  if (shown.empty()) return;
  document.heading("downtime", "Downtime and data loss");
  const bool has_repeats = std::ranges::any_of(shown, downtime_view::has_repeats);
  document.text({{"Each dot is a run: red if it missed the limit, hollow if it was inconclusive, and a triangle if its "
                  "outage never ended. The dashed line is the limit.",
                  Phrase::kSoft},
                 {has_repeats ? "The solid line is the median, and the band is its interval." : "", Phrase::kSoft},
                 rest});
  for (const matrix::DowntimeSummary& summary : shown) {
    document.subheading(downtime_view::title(summary));
    downtime_view::add_table(document, summary);
    if (std::ranges::any_of(summary.variants, [](const auto& one) { return one.worst_s > 0; }))
      document.chart("<div class=\"scroll\">" + DotChart(summary).svg() + "</div>");
    document.text(Lines().add(downtime_view::sentences(summary), Phrase::kSoft));
  }
}

}  // namespace chamber
