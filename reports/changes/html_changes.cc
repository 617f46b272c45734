// The table "What changed" of a run's page.
#include <algorithm>

#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/run/html_parts.h"

namespace chamber::html {
namespace {

// The faults are bands behind the times at which the row's lines came.
std::string fault_bands(const Report& report) {
  constexpr std::size_t kMostBands = 20;
  const Changes& all = report.changes;
  if (report.faults.size() > kMostBands || all.until_s <= all.from_s) return "";
  const double scale = static_cast<double>(kChangeStripBins) / (all.until_s - all.from_s);
  std::string out;
  for (const NamedFault& fault : report.faults) {
    if (!fault.has_run) continue;
    out += fmt::format(R"(<rect class="band" x="{:.1f}" width="{:.1f}" height="10"/>)",
                       (fault.start_s - all.from_s) * scale,
                       std::max(0.3, (std::min(fault.end_s, all.until_s) - fault.start_s) * scale));
  }
  return out;
}

std::string change_strip(const ChangeRow& row, const std::string& bands) {
  std::string path;
  for (std::size_t bin = 0; bin < kChangeStripBins; ++bin) {
    const std::size_t begin = bin;
    while (bin < kChangeStripBins && row.strip[bin]) ++bin;
    if (bin > begin) path += fmt::format("M{} 2H{}V8H{}z", begin, bin, begin);
  }
  return fmt::format(
      R"(<svg class="strip" viewBox="0 0 {} 10" preserveAspectRatio="none" aria-hidden="true">{}<path d="{}"/></svg>)",
      kChangeStripBins, bands, path);
}

std::string change_row(const ChangeRow& row, const std::string& bands) {
  constexpr std::size_t kLongestShown = 600;
  std::string facts = escape_markup(nodes_text(row));
  if (row.patterns > 1) facts += fmt::format("; {} patterns with this ending", row.patterns);
  if (row.before > 0) facts += fmt::format("; {} before the first fault", count_text(row.before));
  const std::string message = quotable(row.message, kLongestShown);
  const std::string whole =
      row.example == message
          ? ""
          : fmt::format("<details><summary>Whole line</summary><code>{}</code></details>", escape_markup(row.example));
  return fmt::format(
      "<tr class=\"level-{0}\"><td><code>{1}</code><p class=\"soft\"><b>{0}</b> {2}</p>{3}</td><td "
      "class=\"number\">{4}×</td><td>{5}<p class=\"soft\">{6:.1f} s{7}</p><p class=\"soft\">{8}</p></td></tr>\n",
      to_string(row.level), escape_markup(message), facts, whole, count_text(row.count), change_strip(row, bands),
      row.first_s, row.count > 1 ? fmt::format(" to {:.1f} s", row.last_s) : "",
      row.during.empty() ? "" : "first " + escape_markup(row.during));
}

std::string change_table(std::span<const ChangeRow> rows, const std::string& bands) {
  std::string out =
      "<table class=\"changes\"><thead><tr><th scope=\"col\">Example</th><th scope=\"col\" class=\"number\">Count</th>"
      "<th scope=\"col\">When</th></tr></thead><tbody>\n";
  for (const ChangeRow& row : rows) out += change_row(row, bands);
  return out + "</tbody></table>\n";
}

}  // namespace

std::string changes_section(const Report& report) {
  constexpr std::size_t kOpenRows = 10;
  const Changes& all = report.changes;
  const std::span<const ChangeRow> rows = all.rows;
  const std::string bands = fault_bands(report);
  const bool has_fault = std::ranges::any_of(report.faults, &NamedFault::has_run);
  std::string out = fmt::format(
      "<h2 id=\"changes\">What changed</h2>\n<div class=\"card\"><p class=\"small soft\">{} log line, output or error "
      "{} new or far more frequent since the {}.</p>\n",
      rows.empty() ? "No" : "Each row is a kind of", rows.empty() ? "is" : "that is",
      has_fault                 ? "first fault"
      : report.requests.empty() ? "start of the load"
                                : "first failure");
  if (!rows.empty()) out += change_table(rows.first(std::min(rows.size(), kOpenRows)), bands);
  if (rows.size() > kOpenRows) {
    out += fmt::format("<details><summary>{}</summary>{}</details>\n", plural(rows.size() - kOpenRows, "more row"),
                       change_table(rows.subspan(kOpenRows), bands));
  }
  if (all.omitted > 0) out += fmt::format("<p class=\"small soft\">Not shown: {}.</p>\n", plural(all.omitted, "row"));
  for (const std::string& note : all.notes) out += fmt::format("<p class=\"small soft\">{}</p>\n", escape_markup(note));
  return out + "</div>\n";
}

}  // namespace chamber::html
