// The page as a whole and its first screen; the other sections are in html_*.cc.
#include <algorithm>
#include <array>
#include <ranges>

#include "reports/answer/answer.h"
#include "reports/answer/observations.h"
#include "reports/answer/symptoms.h"
#include "reports/assets.h"
#include "reports/evidence/violation.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/format/html_page.h"
#include "reports/run/html_parts.h"
#include "reports/run/render.h"
#include "reports/run/sections.h"
#include "reports/tested/tested.h"

namespace chamber {
namespace html {

namespace {

std::string facts(const Report& report) {
  std::uint64_t operations = 0;
  std::uint64_t failed = 0;
  std::uint64_t unknown = 0;
  for (const WorkloadTimeline& workload : report.timeline.workloads) {
    operations += workload.operations();
    failed += workload.fail;
    unknown += workload.unknown;
  }
  const RunRecord& record = report.record;
  std::string out = "<dl class=\"facts\">\n";
  const std::string outcomes =
      failed + unknown == 0 ? "all ok" : fmt::format("{} fail, {} unknown", count_text(failed), count_text(unknown));
  out += fact("Operations", count_text(operations), operations == 0 ? "none" : outcomes);
  std::array<std::size_t, 2> ran{};  // faults, then steps
  std::array<std::size_t, 2> proven{};
  for (const auto& [fault, span] : std::views::zip(report.faults, report.timeline.faults)) {
    ran.at(fault.is_step ? 1 : 0) += fault.has_run ? 1 : 0;
    proven.at(fault.is_step ? 1 : 0) += fault.has_run && span.proved.value_or(false) ? 1 : 0;
  }
  const auto share = [&](std::size_t i) { return proven.at(i) == ran.at(i) ? "all" : count_text(proven.at(i)); };
  out += fact("Faults", count_text(ran[0]), ran[0] == 0 ? "none" : share(0) + " proven");
  if (ran[1] > 0) out += fact("Steps", count_text(ran[1]), share(1) + " succeeded");
  out += fact("Bring-up", seconds_text(record.bring_up.total_s), plural(record.bring_up.tasks.size(), "task"));
  out += fact("Run", seconds_text(record.duration_s), record.substrate + " substrate");
  out += fact("Seed", std::to_string(record.seed), "repeats the run");
  return out + "</dl>\n";
}

// The script draws the whole run into it, and marks the operations of a violation of data.
std::string overview_chart(const Report& report) {
  const WorkloadTimeline* const workload = leading_workload(report);
  if (workload == nullptr) return "";
  std::vector<double> marks;
  if (const std::vector<Symptom> symptoms = symptoms_of(report.verdict);
      !symptoms.empty() && symptoms.front().is_of_data()) {
    for (const Bar& bar : violation_bars(*symptoms.front().check)) marks.push_back(seconds(bar.start));
  }
  return fmt::format(
      "<section class=\"card overview\"><div id=\"overview\" data-index=\"{}\" "
      "data-violation=\"[{:.3f}]\"></div></section>\n",
      workload - report.timeline.workloads.data(), fmt::join(marks, ","));
}

}  // namespace
}  // namespace html

std::string render_verdict_html(const Verdict& verdict, const std::string& title) {
  Document document;
  add_answer(document, "", title, verdict.overall, answer_of(verdict));
  document.chart(html::checks(verdict, {}) + "<footer>Times are seconds since the start of the history.</footer>\n");
  return html::page(html::plain_page(fmt::format("{}: {} – chamber", title, to_string(verdict.overall)),
                                     html::header({"check"}, title, "") + to_html(document)));
}

std::string render_html(const Report& report) {
  const RunRecord& record = report.record;
  Document document;
  add_first_screen(document, report);
  document.chart(html::overview_chart(report) + html::facts(report) + html::changes_section(report) +
                 html::failure(report));
  add_outages(document, report);
  add_errors(document, report.errors);
  what_was_tested(record).add_to(document);
  document.chart(html::checks(report.verdict, report.timeline) +
                 html::charts(report.timeline, report.commands, report.resources) +
                 html::alert_rule_section(report.alert_rules, report.timeline) + html::steps(report.commands));
  add_faults(document, report);
  add_environment(document, report);
  document.chart(html::bring_up(record.bring_up));
  add_clean_up(document, record);
  document.chart(
      fmt::format("<footer>Times are seconds since {}.</footer>\n", escape_markup(report.timeline.origin_wall)));
  const std::string about = record.scenario.about.empty() ? "" : "Scenario: " + record.scenario.about;
  html::Page page = html::plain_page(
      fmt::format("{}: {} – chamber", record.scenario.name, to_string(conclude(report).judgement)),
      html::header({record.started, "run " + record.run}, record.scenario.name, about) + to_html(document));
  page.script = kReportScript;
  page.script_sha256 = kReportScriptSha256;
  page.data = html::chart_data(report.timeline, report.commands, report.resources);
  return html::page(page);
}

}  // namespace chamber
