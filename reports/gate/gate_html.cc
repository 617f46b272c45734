// gate.html. Nothing on it is folded or drawn by a script, so that paper has all of it.
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "matrix/run/violations.h"
#include "reports/assets.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/format/html_page.h"
#include "reports/gate/gate_record.h"
#include "reports/matrix/matrix_report.h"
#include "reports/run/html_parts.h"

namespace chamber {
namespace {

template <typename Lines>
std::string record_list(const Lines& lines) {
  std::string items;
  for (const std::string& line : lines) items += fmt::format("<li>{}</li>", escape_markup(line));
  return items.empty() ? "" : "<ul class=\"lines\">" + items + "</ul>";
}

std::string record_section(std::string_view id, std::string_view title, const std::string& body) {
  if (body.empty()) return "";
  return fmt::format("<h2 id=\"{}\">{}</h2>\n<div class=\"card record\">{}</div>\n", id, title, body);
}

std::string record_mark(Judgement judgement, std::string_view word) {
  return fmt::format("<span class=\"{}\">{}&nbsp;{}</span>", to_string(judgement), html::icon(judgement), word);
}

std::string decision_box(const GateResult& result) {
  const auto count = [&](RuleVerdict verdict) {
    return static_cast<std::uint64_t>(std::ranges::count(result.rules, verdict, &RuleResult::verdict));
  };
  const Judgement judgement = result.pass ? Judgement::kPass : Judgement::kFail;
  std::string text = fmt::format("Rules met: {} of {}.", count(RuleVerdict::kPass), result.rules.size());
  if (count(RuleVerdict::kFail) > 0) text += fmt::format(" Not met: {}.", count(RuleVerdict::kFail));
  if (count(RuleVerdict::kWaived) > 0) text += fmt::format(" Not met, but waived: {}.", count(RuleVerdict::kWaived));
  if (!result.stand_ins.empty())
    text += fmt::format(" A stand-in replaced the real server of {}.", fmt::join(result.stand_ins, ", "));
  return fmt::format(
      "<section class=\"verdict {}\" id=\"decision\">{}<p class=\"word\">{}</p><p "
      "class=\"headline\">{}</p></section>\n",
      to_string(judgement), html::icon(judgement), result.pass ? "Passed" : "Failed", escape_markup(text));
}

std::string objectives_table(const Gate& gate, const Evidence& evidence) {
  std::string rows;
  for (const GateObjective& one : objectives_of(gate, evidence)) {
    const Judgement judgement = one.met.value_or(false) ? Judgement::kPass : Judgement::kFail;
    rows += fmt::format(
        "<tr><th scope=\"row\">{} of {}<p class=\"small soft\">{}, {}</p></th><td data-head=\"Objective\">{}</td><td "
        "data-head=\"Measured\"><b>{}</b></td><td data-head=\"Previous release\">{}</td><td>{}</td></tr>\n",
        one.kind, escape_markup(one.workload), escape_markup(one.scenario), plural(one.runs, "run"),
        one.objective.empty() ? "none stated" : escape_markup(one.objective), escape_markup(one.measured),
        one.previous.empty() ? "no figure" : escape_markup(one.previous),
        one.met ? record_mark(judgement, *one.met ? "met" : "not&nbsp;met") : "");
  }
  if (rows.empty()) return "<p>These results measure no RTO, RPO or availability objective.</p>";
  return "<table class=\"objectives\"><thead><tr><th scope=\"col\">Figure</th><th scope=\"col\">Objective</th><th "
         "scope=\"col\">Measured</th><th scope=\"col\">Previous release</th><th "
         "scope=\"col\">Result</th></tr></thead><tbody>\n" +
         rows +
         "</tbody></table><p class=\"small soft\">RTO is the longest time for which clients were not served. RPO is "
         "the "
         "stretch of acknowledged writes that was lost. Both are of the worst run. Availability is the share of "
         "requests that were served while no fault was injected.</p>";
}

std::string lost_writes_list(const Evidence& evidence) {
  std::vector<std::string> lines;
  std::map<LossState, std::uint64_t> counts;
  for (const matrix::CaseResult& test : evidence.cases) {
    for (const matrix::Attempt& attempt : test.attempts) {
      for (const Downtime& one : attempt.facts.downtimes) {
        ++counts[one.data_loss.value_or(LossState::kNotChecked)];
        const std::string count = one.lost_writes ? plural(*one.lost_writes, "acknowledged write") : "writes";
        if (!one.losses.empty()) {
          lines.push_back(fmt::format("{}: {} lost {}.", test.id, one.workload, losses_text(one.losses)));
        } else if (matrix::has_lost_writes(one)) {
          lines.push_back(fmt::format("{}: {} lost {}.", test.id, one.workload, count));
        } else if (one.data_loss == LossState::kRolledBack) {
          lines.push_back(fmt::format("{}: a restore was allowed to take back writes of {}.", test.id, one.workload));
        }
      }
      for (const std::string& loss : matrix::unaccepted_losses(attempt.facts))
        lines.push_back(fmt::format("{}: {}.", test.id, loss.substr(0, loss.find(';'))));
    }
  }
  return (lines.empty() ? "<p>No run recorded a lost write.</p>" : record_list(lines)) +
         fmt::format(
             "<p class=\"small soft\">Workloads, counted once for each run: {} verified without a loss, {} "
             "undecided, {} not checked for losses.</p>",
             count_text(counts[LossState::kNone]), count_text(counts[LossState::kUnknown]),
             count_text(counts[LossState::kNotChecked]));
}

std::string rules_table(const GateResult& result) {
  std::string rows;
  for (const RuleResult& rule : result.rules) {
    std::string mark = record_mark(Judgement::kPass, "met");
    if (rule.verdict == RuleVerdict::kFail) mark = record_mark(Judgement::kFail, "not&nbsp;met");
    if (rule.verdict == RuleVerdict::kWaived) mark = record_mark(Judgement::kInconclusive, "waived");
    std::vector<std::string> lines = rule.offenders;
    for (const std::string& one : rule.undecided) lines.push_back("undecided: " + one);
    rows += fmt::format(
        "<tr><td class=\"judgement\">{}</td><td class=\"what\"><b>{}</b><p>{}</p><div "
        "class=\"small\">{}</div></td></tr>\n",
        mark, escape_markup(rule.says), escape_markup(rule.evidence), record_list(lines));
  }
  return "<table class=\"checks\"><tbody>\n" + rows + "</tbody></table>";
}

std::string waivers_list(const GateResult& result) {
  std::set<std::string> used;
  for (const RuleResult& rule : result.rules) used.insert(rule.waivers.begin(), rule.waivers.end());
  return used.empty() ? "<p>No waiver was used.</p>" : record_list(used);
}

std::string remarks_list(const GateResult& result) {
  std::vector<std::string> lines;
  std::ranges::copy_if(result.notes, std::back_inserter(lines),
                       [](const std::string& note) { return !note.starts_with("WAIVED: "); });
  for (const std::string& one : result.not_required) lines.push_back("Not required, and not passed: " + one);
  for (const std::string& one : result.flakes) lines.push_back("Needed a retry: " + one);
  for (const std::string& one : result.left_out) lines.push_back("Left out: " + one);
  return record_list(lines);
}

// Each distinct value with the number of runs that have it.
template <typename Value>
std::vector<std::string> values_of_runs(const Evidence& evidence, const Value& value_of) {
  std::map<std::string, std::uint64_t> runs;
  for (const matrix::CaseResult& test : evidence.cases) {
    for (const matrix::Attempt& attempt : test.attempts) {
      const std::string value = value_of(attempt.facts, attempt.facts.origin.value_or(RunOrigin()));
      ++runs[value.empty() ? "not recorded" : value];
    }
  }
  std::vector<std::string> lines;
  for (const auto& [value, count] : runs) lines.push_back(fmt::format("{} ({})", value, plural(count, "run")));
  return lines;
}

std::string environment_pairs(const Evidence& evidence, const GateResult& result, const GateInputs& inputs) {
  using matrix::Facts;
  std::string out;
  const auto add = [&](const char* name, const std::vector<std::string>& lines) {
    if (!lines.empty()) out += fmt::format("<dt>{}</dt><dd>{}</dd>\n", name, record_list(lines));
  };
  const auto digest_text = [](const FileDigest& file) { return file.path + ", SHA-256 " + file.sha256; };
  add("Versions", result.versions);
  add("Settings", result.setups);
  add("Environment", values_of_runs(evidence, [](const Facts& facts, const RunOrigin&) { return facts.environment; }));
  add("Git commit", values_of_runs(evidence, [](const Facts&, const RunOrigin& from) { return from.commit_text(); }));
  add("Started by",
      values_of_runs(evidence, [](const Facts&, const RunOrigin& from) { return from.ci_job + from.user; }));
  add("Results", result.sources);
  std::vector<std::string> files{digest_text(inputs.rules)};
  std::ranges::transform(inputs.results, std::back_inserter(files), digest_text);
  add("Input files", files);
  return "<dl class=\"pairs small\">" + out + "</dl>";
}

}  // namespace

std::string render_gate_html(const Gate& gate, const Evidence& evidence, const GateResult& result,
                             const GateInputs& inputs) {
  const std::string title =
      escape_markup(inputs.release.empty() ? "Gate " + result.gate
                                           : fmt::format("Release {} (gate: {})", inputs.release, result.gate));
  const bool has_previous = evidence.earlier && !evidence.earlier->release.empty();
  std::string body = fmt::format(
      "<header><p class=\"over\"><b>chamber</b><span>evaluated on {}</span><span>previous release: "
      "{}</span></p>\n<h1>{}</h1><p class=\"about\">{}</p><p class=\"small soft\">chamber injects faults into a "
      "platform "
      "under load, and measures what its clients see. This page compares those measurements with the rules for a "
      "release.</p></header>\n",
      escape_markup(result.judged), has_previous ? escape_markup(evidence.earlier->release) : "none recorded", title,
      escape_markup(result.about));
  body += decision_box(result);
  body += record_section("objectives", "Objectives", objectives_table(gate, evidence));
  body += record_section("losses", "Lost writes", lost_writes_list(evidence));
  body += record_section("rules", "Rules", rules_table(result));
  body += record_section("waivers", "Waivers", waivers_list(result));
  body += record_section("remarks", "Notes", remarks_list(result));
  body += record_section("environment", "Versions and environment", environment_pairs(evidence, result, inputs));
  return html::page({.title = fmt::format("{}: {}", title, result.pass ? "passed" : "failed"),
                     .style = kReportStyle,
                     .style_sha256 = kReportStyleSha256,
                     .script = {},
                     .script_sha256 = {},
                     .skip = "objectives",
                     .skip_text = "Skip to the objectives",
                     .body = std::move(body),
                     .data = {}});
}

}  // namespace chamber
