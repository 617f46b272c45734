#include <array>

#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/run/known_defects.h"
#include "reports/run/render.h"
#include "reports/run/stand_in.h"

namespace chamber {
namespace {

std::string_view sign(Judgement judgement) {
  constexpr std::array<std::string_view, 3> kSigns = {"✅ pass", "❌ fail", "❔ inconclusive"};
  return kSigns.at(static_cast<std::size_t>(judgement));
}

}  // namespace

std::string render_markdown(const Report& report) {
  const RunRecord& record = report.record;
  const Conclusion conclusion = conclude(report);
  std::string out =
      fmt::format("### {}{}: {}\n\n{}, seed {}, {}.\n", sign(conclusion.judgement),
                  known_defect_of(report).empty() ? "" : " (known defect)", escape_markdown(record.scenario.name),
                  checks_text(report.verdict), record.seed, seconds_text(record.duration_s));
  for (const std::string& reason : conclusion.reasons) out += fmt::format("\n**{}**\n", escape_markdown(reason));
  for (const DefectFinding& finding : defect_findings(report)) {
    out += fmt::format("\n> {}\n", escape_markdown(finding.text));
  }
  for (const std::string& component : stand_ins(record)) {
    const std::string source = source_of_stand_in(record, component);
    out += fmt::format("\n**Stand-in:** {} was not the real server{}.\n", escape_markdown(component),
                       source.empty() ? "" : ": " + escape_markdown(source));
  }
  if (!report.verdict.results.empty()) out += "\n| | Check | Observed | Budget |\n|---|---|---|---|\n";
  for (const CheckResult& result : report.verdict.results) {
    std::string observed = escape_markdown(result.summary);
    std::string limit;
    const bool enforced = result.not_enforced.empty();
    if (!enforced) observed += escape_markdown(" Reason: " + result.not_enforced);
    if (result.budget) {
      const BudgetText text = budget_text(*result.budget);
      limit = escape_markdown(fmt::format("{} ({})", text.limit, result.budget->source));
      if (enforced && result.judgement == Judgement::kPass) observed = escape_markdown(text.observed);
    }
    out += fmt::format("| {} | {} | {} | {} |\n", enforced ? sign(result.judgement) : "➖ not enforced",
                       escape_markdown(result.check), observed, limit);
  }
  // In a block of code, whose fence no line of the command may end.
  if (!record.command.empty() && record.command.find_first_of("`\n\r") == std::string::npos) {
    out += fmt::format("\n```\n{}\n```\n", escape_terminal(record.command));
  }
  return out;
}

}  // namespace chamber
