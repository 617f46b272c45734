#include "harness/base/text.h"
#include "reports/evidence/outage_spans.h"
#include "reports/evidence/run_notes.h"
#include "reports/format/attachment.h"
#include "reports/format/figures.h"
#include "reports/format/junit_file.h"
#include "reports/run/known_defects.h"
#include "reports/run/render.h"
#include "reports/run/stand_in.h"

namespace chamber {
namespace {

// The report is attached to what did not pass.
JunitCase case_of_check(const Report& report, const CheckResult& result, const std::string& defect,
                        const std::filesystem::path& report_path) {
  std::string text = result.summary + "\n";
  if (result.budget) {
    const BudgetText budget = budget_text(*result.budget, observed_lower_bound(report.timeline, result));
    text += fmt::format("budget {}: observed {}, {} ({})\n", result.budget->name, budget.observed, budget.limit,
                        result.budget->source);
  }
  for (const std::string& line : result.evidence) text += line + "\n";
  const bool fails = result.judgement == Judgement::kFail;
  JunitCase one{report.record.scenario.name, result.check, seconds(result.took), {}, text};
  if (result.judgement != Judgement::kPass) {
    one.outcomes = {{fails ? "failure" : "error", std::string(to_string(result.judgement)),
                     fails && !defect.empty() ? "known defect: " + defect : result.summary, text}};
    one.output = attachment(report_path);
  } else if (!result.not_enforced.empty()) {
    one.outcomes = {{"skipped", "", fmt::format("not enforced ({}): {}", result.not_enforced, result.summary)}};
  }
  return one;
}

}  // namespace

std::string render_junit(const Report& report, const std::filesystem::path& report_path) {
  const RunRecord& record = report.record;
  const Conclusion conclusion = conclude(report);
  std::vector<CheckResult> results = report.verdict.results;
  const auto add_case = [&](const char* name, Judgement judgement, const std::vector<std::string>& lines) {
    CheckResult& added = results.emplace_back();
    added.check = name;
    added.judgement = judgement;
    added.summary = lines.front();
    added.evidence.assign(lines.begin() + 1, lines.end());
  };
  // A failure outside the checks must also fail the suite.
  if (!conclusion.reasons.empty() || results.empty()) {
    const bool fails = conclusion.judgement == Judgement::kFail && report.verdict.overall != Judgement::kFail;
    add_case("the run itself", fails ? Judgement::kFail : Judgement::kInconclusive,
             conclusion.reasons.empty() ? std::vector<std::string>{"No checks ran."} : conclusion.reasons);
  }
  // CI systems show a skipped case, but no properties.
  if (const std::string stand_in = stand_in_sentence(record); !stand_in.empty()) {
    add_case("real servers", Judgement::kPass, {stand_in});
    results.back().not_enforced = "a stand-in ran";
  }
  JunitSuite suite{record.scenario.name, record.started, record.duration_s};
  const std::string defect = known_defect_of(report);
  for (const CheckResult& result : results) suite.cases.push_back(case_of_check(report, result, defect, report_path));
  suite.properties = {{"run", record.run},
                      {"verdict", std::string(to_string(conclusion.judgement))},
                      {"seed", std::to_string(record.seed)},
                      {"stack", record.stack.profile},
                      {"substrate", record.substrate},
                      {"command", record.command}};
  for (const auto& engine : record.engines)
    suite.properties.emplace_back("engine", fmt::format("{}: {} {}", engine.component, engine.engine, engine.version));
  for (const DefectFinding& one : defect_findings(report)) suite.properties.emplace_back("known_defect", one.text);
  for (const std::string& note : run_notes(report)) suite.properties.emplace_back("note", note);
  if (std::ranges::none_of(suite.cases, &JunitCase::is_red)) suite.output = attachment(report_path);
  return to_xml(suite);
}

}  // namespace chamber
