// The page of a matrix: what it came to and why, as markup; the heat map and the list of cases are made by the script
// from the page's data, which keeps 10,000 cases small.
#include <algorithm>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "harness/base/utf8.h"
#include "reports/assets.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/format/html_page.h"
#include "reports/matrix/downtime_report.h"
#include "reports/matrix/impact_table.h"
#include "reports/matrix/matrix_report.h"
#include "reports/matrix/measured.h"
#include "reports/run/html_parts.h"

namespace chamber {
namespace {

using matrix::Attempt;
using matrix::CaseResult;
using matrix::MatrixResult;
using matrix::Status;
using nlohmann::json;

constexpr std::size_t kMostOnPage = 100;  // on the page; the list of cases has the rest
constexpr std::size_t kCasesOfGroup = 6;  // named with it
constexpr std::size_t kMostWhy = 160;     // bytes of one case's reason
constexpr int kMeasuredOnPage = 7;        // its place among the script's kinds

// As the verdict's classes know them.
std::string_view style_of(Status status) {
  switch (status) {
    case Status::kPassed:
      return "pass";
    case Status::kFailed:
    case Status::kError:
      return "fail";
    case Status::kInconclusive:
    case Status::kNotRun:
    case Status::kKnownDefect:
      break;
  }
  return "inconclusive";
}

double case_seconds(const MatrixResult& result) {
  double sum = 0;
  for (const CaseResult& test : result.cases) sum += test.seconds();
  return sum;
}

std::string figures(const MatrixResult& result) {
  std::string out = "<dl class=\"facts\">\n";
  out += html::fact("Cases", count_text(result.cases.size()), fmt::format("of {} axes", result.axes.size()));
  out += html::fact("Flakes", count_text(result.flakes()), "passed only on a retry");
  out +=
      html::fact("Wall time", seconds_text(result.wall_s),
                 result.jobs > 0 ? fmt::format("up to {} in parallel", result.jobs) : std::string("nothing was run"));
  out += html::fact("Case time", seconds_text(case_seconds(result)), "all attempts together");
  out += html::fact("Pairs of values",
                    fmt::format("{} of {}", count_text(result.pairs.covered), count_text(result.pairs.possible)),
                    "covered of those possible");
  return out + "</dl>\n";
}

std::string link_of(const CaseResult& test, const std::string& label) {
  const Attempt* const telling = test.telling();
  const std::string id = escape_markup(label);
  const std::string link = telling == nullptr ? "" : telling->link();
  if (link.empty()) return fmt::format("<code>{}</code>", id);
  return fmt::format("<a href=\"{}\"><code>{}</code></a>", escape_markup(link), id);
}

std::string group_html(const CauseGroup& group, const CaseNames& names) {
  std::string out =
      fmt::format("<li class=\"card cause\"><p class=\"{} state\">{} · {}</p><h3>{}</h3>", style_of(group.status),
                  to_string(group.status), plural(group.cases.size(), "case"), escape_markup(group.why));
  if (!group.evidence.empty()) {
    out += "<ul class=\"evidence\">";
    for (const std::string& line : group.evidence) out += fmt::format("<li>{}</li>", escape_markup(line));
    out += "</ul>";
  }
  out += "<p class=\"small soft\">";
  for (std::size_t i = 0; i < std::min(group.cases.size(), kCasesOfGroup); ++i) {
    out += (i > 0 ? ", " : "") + link_of(*group.cases[i], names.of(group.cases[i]->id));
  }
  if (group.cases.size() > kCasesOfGroup) {
    out += fmt::format(" and {} more", count_text(group.cases.size() - kCasesOfGroup));
  }
  return out + "</p></li>\n";
}

std::string causes(const std::vector<CauseGroup>& groups, const CaseNames& names) {
  if (groups.empty()) return "";
  std::string out = "<h2 id=\"causes\">Failures by cause</h2>\n<ul class=\"causes\">\n";
  for (std::size_t i = 0; i < std::min(groups.size(), kMostOnPage); ++i) out += group_html(groups[i], names);
  out += "</ul>\n";
  if (groups.size() > kMostOnPage) {
    out += fmt::format("<p class=\"soft\">{} more causes are in the list of cases.</p>\n",
                       count_text(groups.size() - kMostOnPage));
  }
  return out;
}

// What the script fills.
std::string places(const CaseNames& names) {
  const std::string shared = escape_markup(names.shared_text());
  return "<h2 id=\"map-head\">Cases</h2>\n" + (shared.empty() ? "" : "<p class=\"soft\">" + shared + "</p>\n") +
         "<noscript><p class=\"notice\">The map and the list of cases are drawn by this page's own "
         "script.</p></noscript>\n"
         "<form id=\"filters\" class=\"filters\" aria-label=\"Filters\" hidden></form>\n"
         "<p id=\"shown\" class=\"soft small\" role=\"status\"></p>\n"
         "<div class=\"scroll\" id=\"map\"></div>\n<ul class=\"legend\" id=\"map-legend\"></ul>\n"
         "<h3 id=\"list-head\" tabindex=\"-1\">Selected cases</h3>\n<div class=\"scroll\" "
         "id=\"list\"></div>\n";
}

// Texts that many cases share, once each.
class Texts {
 public:
  int index(const std::string& text) {
    const auto [found, fresh] = known_.emplace(text, static_cast<int>(all_.size()));
    if (fresh) all_.push_back(text);
    return found->second;
  }
  [[nodiscard]] const json& all() const { return all_; }

 private:
  std::map<std::string, int> known_;
  json all_ = json::array();
};

// {"axes": [{"name", "values"}], "texts": […], "cases": [[value of each axis…, status, attempts, seconds, id, name,
// why, link]]}; values, why and the usual link's beginning are numbers of texts.
std::string data_of(const MatrixResult& result, const CaseNames& names) {
  json axes = json::array();
  std::vector<Texts> values(result.axes.size());
  Texts texts;
  json cases = json::array();
  for (const CaseResult& test : result.cases) {
    json row = json::array();
    for (std::size_t i = 0; i < test.values.size(); ++i) row.push_back(values[i].index(test.values[i]));
    const Attempt* const telling = test.telling();
    row.push_back(is_only_measured(test) && !test.flaky() ? kMeasuredOnPage : static_cast<int>(test.status));
    row.push_back(test.attempts.size());
    row.push_back(std::round(test.seconds() * 10) / 10);
    row.push_back(test.id);
    row.push_back(names.of(test.id));
    row.push_back(texts.index(utf8::shortened(telling == nullptr ? test.why : telling->why, kMostWhy)));
    // The link is nearly always <base>cells/<id>/<number>/report.html: only the base is told.
    const std::string link = telling == nullptr ? "" : telling->link();
    const std::string usual = link.empty() ? "" : fmt::format("cells/{}/{}/report.html", test.id, telling->number);
    if (link.empty() || !link.ends_with(usual)) {
      row.push_back(link.empty() ? json(nullptr) : json(link));
    } else {
      row.push_back(texts.index(link.substr(0, link.size() - usual.size())));
      row.push_back(telling->number);
    }
    cases.push_back(std::move(row));
  }
  for (std::size_t i = 0; i < result.axes.size(); ++i) {
    axes.push_back({{"name", result.axes[i]}, {"values", values[i].all()}});
  }
  const json data = {{"axes", std::move(axes)}, {"texts", texts.all()}, {"cells", std::move(cases)}};
  return data.dump(-1, ' ', false, json::error_handler_t::replace);
}

}  // namespace

std::string render_matrix_html(const MatrixResult& result) {
  const CaseNames names(result);
  html::Page page{.title = fmt::format("{}: {} – chamber", escape_markup(result.matrix),
                                       is_only_measured(result) ? "measured" : result.verdict()),
                  .style = kMatrixStyle,
                  .style_sha256 = kMatrixStyleSha256,
                  .script = kMatrixScript,
                  .script_sha256 = kMatrixScriptSha256,
                  .skip = "map-head",
                  .skip_text = "Skip to the cases",
                  .body = html::header({result.started, "matrix, plan " + result.digest}, result.matrix, result.about),
                  .data = data_of(result, names)};
  Document document;
  add_matrix_verdict(document, result);
  if (result.is_measurement) document.chart(downtime_html(result));
  if (!result.is_measurement) add_impacts(document, result, SIZE_MAX);
  document.chart(figures(result) + causes(group_by_cause(result), names) + places(names));
  if (!result.is_measurement) document.chart(downtime_html(result));
  add_matrix_notes(document, result, names);
  page.body += to_html(document);
  page.body += fmt::format("<footer>On {} cores with {} of memory.</footer>\n", result.host.cpus,
                           bytes_text(static_cast<std::uint64_t>(result.host.memory_mib * 1024 * 1024)));
  return html::page(page);
}

}  // namespace chamber
