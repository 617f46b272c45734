// The table of checks with budgets and evidence.
#include <algorithm>
#include <cmath>
#include <span>

#include "harness/base/text.h"
#include "reports/evidence/outage_spans.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/run/html_parts.h"

namespace chamber::html {
namespace {

// A bar from zero, with a tick at the limit. Percentages of the width, so that no script has to place them.
std::string budget_cell(const Budget& budget, bool is_lower_bound) {
  // What never ended is observed as infinite; it fills the bar.
  const double greatest = std::max({budget.limit, std::isfinite(budget.observed) ? budget.observed : 0, 1e-12});
  const double full = greatest * (budget.upper ? 1.12 : 1.0);
  const auto share = [&](double value) {
    return std::isfinite(value) ? std::clamp(value / full * 100, 0.0, 100.0) : 100;
  };
  const BudgetText text = budget_text(budget, is_lower_bound);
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
      const std::string cell(text::trim(line.substr(from, to - from), " "));
      const char* const tag = from == 1 || &line == rows.data() ? "th" : "td";
      out += fmt::format("<{0}{1}>{2}</{0}>", tag, cell.ends_with('!') ? " class=\"wrong\"" : "", escape_markup(cell));
      from = to + 1;
    }
    out += "</tr>";
  }
  return out + "</table>";
}

std::string evidence(const CheckResult& result) {
  if (result.evidence.empty()) return "";
  // What went wrong is not hidden behind a click.
  std::string out =
      fmt::format("<details{}><summary>Evidence</summary>\n", result.judgement == Judgement::kPass ? "" : " open");
  out += "<ul class=\"evidence\">\n";
  for (auto line = result.evidence.begin(); line != result.evidence.end();) {
    const auto end = std::find_if_not(line, result.evidence.end(), is_table_row);
    out += fmt::format("<li>{}</li>\n", end == line ? escape_markup(*line) : evidence_table({line, end}));
    line = std::max(end, line + 1);
  }
  return out + "</ul>\n</details>";
}

}  // namespace

std::string check_row(const CheckResult& result, const Timeline& timeline) {
  const std::string drawn = drawing(result, timeline.faults);
  const bool enforced = result.not_enforced.empty();
  const Judgement style = enforced ? result.judgement : Judgement::kInconclusive;
  const std::string reason = enforced ? "" : fmt::format("<p>Reason: {}</p>", escape_markup(result.not_enforced));
  return fmt::format(
      "<tr><td class=\"judgement {}\">{} {}</td><td class=\"what\"><b>{}</b><p>{}</p>{}{}</td>"
      "<td class=\"budget\">{}</td></tr>\n{}",
      to_string(style), icon(style), enforced ? to_string(style) : "not enforced", escape_markup(result.check),
      escape_markup(result.summary), reason, evidence(result),
      result.budget ? budget_cell(*result.budget, observed_lower_bound(timeline, result)) : "",
      drawn.empty() ? "" : fmt::format("<tr><td colspan=\"3\">{}</td></tr>\n", drawn));
}

std::string checks(const Verdict& verdict, const Timeline& timeline) {
  std::string out = "<h2 id=\"checks\">Checks: " + checks_text(verdict) +
                    "</h2>\n<div class=\"card\"><table class=\"checks\">\n<thead><tr>"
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
  for (const CheckResult* result : results) out += check_row(*result, timeline);
  if (results.empty()) out += "<tr><td colspan=\"3\">No checks ran.</td></tr>\n";
  return out + "</tbody></table></div>\n";
}

}  // namespace chamber::html
