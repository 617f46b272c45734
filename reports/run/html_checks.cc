// The table of checks with budgets and evidence, and the drawing of a violation.
#include <algorithm>
#include <cmath>
#include <map>
#include <span>

#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/run/html_parts.h"

namespace chamber::html {
namespace {

// A bar from zero, with a tick at the limit. Percentages of the width, so that no script has to place them.
std::string budget_cell(const Budget& budget) {
  // What never ended is observed as infinite; it fills the bar.
  const double greatest = std::max({budget.limit, std::isfinite(budget.observed) ? budget.observed : 0, 1e-12});
  const double full = greatest * (budget.upper ? 1.12 : 1.0);
  const auto share = [&](double value) {
    return std::isfinite(value) ? std::clamp(value / full * 100, 0.0, 100.0) : 100;
  };
  const BudgetText text = budget_text(budget);
  return fmt::format(
      "<span class=\"observed\">{}</span> <span class=\"soft small\">{}</span>\n"
      "<svg role=\"img\" aria-label=\"{}: observed {}, {}\"><rect class=\"track\" y=\"3\" width=\"100%\" height=\"6\" "
      "rx=\"3\"/><rect class=\"{}\" y=\"3\" width=\"{:.2f}%\" height=\"6\" rx=\"3\"/><line class=\"limit\" "
      "x1=\"{:.2f}%\" x2=\"{:.2f}%\" y1=\"0\" y2=\"12\"/></svg>\n<span class=\"soft small\">{}</span>",
      escape_markup(text.observed), escape_markup(text.limit), escape_markup(budget.name), escape_markup(text.observed),
      escape_markup(text.limit), budget.kept() ? "kept" : "broken", share(budget.observed), share(budget.limit),
      share(budget.limit), escape_markup(budget.source));
}

bool is_table_row(const std::string& line) {
  return line.starts_with("| ") && line.ends_with(" |");
}

// Of "| a | b |". The first row and the first column are heads; what ends in "!" is wrong.
std::string evidence_table(std::span<const std::string> rows) {
  std::string out = "<table>";
  for (const std::string& line : rows) {
    out += "<tr>";
    for (std::size_t from = 1; from < line.size();) {
      const std::size_t to = line.find('|', from);
      std::string cell = line.substr(from, to - from);
      cell.erase(cell.find_last_not_of(' ') + 1).erase(0, cell.find_first_not_of(' '));
      const char* const tag = from == 1 || &line == rows.data() ? "th" : "td";
      out += fmt::format("<{0}{1}>{2}</{0}>", tag, cell.ends_with('!') ? " class=\"wrong\"" : "", escape_markup(cell));
      from = to + 1;
    }
    out += "</tr>";
  }
  return out + "</table>";
}

std::string evidence(const CheckResult& result) {
  if (result.evidence.empty() && result.drawing.empty()) return "";
  // What went wrong is not hidden behind a click.
  std::string out =
      fmt::format("<details{}><summary>Evidence</summary>\n", result.judgement == Judgement::kPass ? "" : " open");
  if (!result.evidence.empty()) {
    out += "<ul class=\"evidence\">\n";
    for (auto line = result.evidence.begin(); line != result.evidence.end();) {
      const auto end = std::find_if_not(line, result.evidence.end(), is_table_row);
      out += fmt::format("<li>{}</li>\n", end == line ? escape_markup(*line) : evidence_table({line, end}));
      line = std::max(end, line + 1);
    }
    out += "</ul>\n";
  }
  return out + drawing(result.drawing) + "</details>";
}

// Where a drawing's time runs, in percent of its width; the left is for the names of processes.
class Scale {
 public:
  explicit Scale(const std::vector<Bar>& bars) {
    begin_ = bars.front().start;
    end_ = begin_;
    for (const Bar& bar : bars) {
      begin_ = std::min(begin_, bar.start);
      end_ = std::max(end_, bar.end.value_or(bar.start));
    }
    const Duration margin = std::max(Duration(1), (end_ - begin_) / 20);
    end_ += margin;
  }
  [[nodiscard]] double percent(Duration at) const {
    const double share = std::chrono::duration<double>(at - begin_) / std::chrono::duration<double>(end_ - begin_);
    return 12 + 87 * std::clamp(share, 0.0, 1.0);
  }

 private:
  Duration begin_{};
  Duration end_{};
};

}  // namespace

std::string check_row(const CheckResult& result) {
  const bool enforced = result.not_enforced.empty();
  const Judgement style = enforced ? result.judgement : Judgement::kInconclusive;
  const std::string reason = enforced ? "" : fmt::format("<p>Reason: {}</p>", escape_markup(result.not_enforced));
  return fmt::format(
      "<tr><td class=\"judgement {}\">{} {}</td><td class=\"what\"><b>{}</b><p>{}</p>{}{}</td>"
      "<td class=\"budget\">{}</td></tr>\n",
      to_string(style), icon(style), enforced ? to_string(style) : "not enforced", escape_markup(result.check),
      escape_markup(result.summary), reason, evidence(result), result.budget ? budget_cell(*result.budget) : "");
}

std::string checks(const Verdict& verdict) {
  std::string out =
      "<h2 id=\"checks\">Checks</h2>\n<div class=\"card\"><table class=\"checks\">\n<thead><tr>"
      "<th scope=\"col\">Result</th><th scope=\"col\">Check</th>"
      "<th scope=\"col\">Measured value and budget</th></tr></thead>\n<tbody>\n";
  // The worst first: that is what one opens the page for.
  std::vector<const CheckResult*> results;
  for (const CheckResult& result : verdict.results) results.push_back(&result);
  const auto weight = [](const CheckResult* result) {
    if (result->judgement != Judgement::kPass) return result->judgement == Judgement::kFail ? 0 : 1;
    return result->not_enforced.empty() ? 3 : 2;
  };
  std::stable_sort(results.begin(), results.end(),
                   [&](const CheckResult* a, const CheckResult* b) { return weight(a) < weight(b); });
  for (const CheckResult* result : results) out += check_row(*result);
  if (results.empty()) out += "<tr><td colspan=\"3\">No checks ran.</td></tr>\n";
  return out + "</tbody></table></div>\n";
}

std::string drawing(const std::vector<Bar>& bars) {
  if (bars.empty()) return "";
  constexpr int kRow = 40;
  const Scale scale(bars);
  std::map<std::uint32_t, int> rows;
  for (const Bar& bar : bars) rows.emplace(bar.process, 0);
  int next = 0;
  for (auto& [process, row_number] : rows) row_number = next++;
  std::string out = fmt::format(
      "<div class=\"drawing\"><p class=\"small soft\">Operations of each client over time. Green ones are numbered in "
      "the longest "
      "valid order found. Red ones do not fit into that order. Dashed ones got no response.</p>\n"
      "<svg role=\"img\" aria-label=\"Operations that have no valid order\" height=\"{}\">\n",
      next * kRow + 4);
  for (const auto& [process, row_number] : rows) {
    const int y = row_number * kRow;
    out += fmt::format(
        "<text class=\"process\" x=\"0\" y=\"{}\">process {}</text><line class=\"line\" x1=\"12%\" x2=\"100%\" "
        "y1=\"{}\" y2=\"{}\"/>\n",
        y + 32, process, y + 28, y + 28);
  }
  for (const Bar& bar : bars) {
    const int y = rows.at(bar.process) * kRow;
    const double left = scale.percent(bar.start);
    const double right = bar.end ? scale.percent(*bar.end) : 100;
    const std::string rank = bar.rank ? fmt::format("{}. ", *bar.rank + 1) : "";
    const std::string label = escape_markup(rank + bar.label);
    out += fmt::format(
        "<g><title>{}, {}: {} to {}</title><rect class=\"{}{}\" x=\"{:.2f}%\" y=\"{}\" width=\"{:.2f}%\" "
        "height=\"12\" rx=\"2\"/><text x=\"{:.2f}%\" y=\"{}\" text-anchor=\"{}\">{}</text></g>\n",
        label, escape_markup(bar.outcome), clock_text(seconds(bar.start)),
        bar.end ? clock_text(seconds(*bar.end)) : "never", bar.rank ? "placed" : "stuck", bar.end ? "" : " open", left,
        y + 22, std::max(0.4, right - left), left > 70 ? right : left, y + 16, left > 70 ? "end" : "start", label);
  }
  return out + "</svg></div>\n";
}

}  // namespace chamber::html
