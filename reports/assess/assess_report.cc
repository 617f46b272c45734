#include "reports/assess/assess_report.h"

#include <fmt/ranges.h>

#include <cmath>
#include <nlohmann/json.hpp>
#include <ranges>
#include <set>

#include "harness/base/text.h"
#include "harness/base/whole_file.h"
#include "reports/assess/fix_report.h"
#include "reports/format/figures.h"
#include "reports/format/html_page.h"
#include "reports/matrix/matrix_report.h"

namespace chamber {
namespace {

// "own/patroni.yml:9:5 has ttl: 60s." Empty if no setting is known to be behind the finding.
std::string cause_of_finding(const AssessFinding& finding, const Assessment& all) {
  if (finding.setting.empty()) return "";
  const std::string& setting = finding.setting;
  const auto& settings = std::ranges::find(all.outcomes, finding.failure, &FailureOutcome::failure)->settings;
  const std::string value = finding.value.empty() && settings.contains(setting) ? settings.at(setting) : finding.value;
  const std::string text =
      fmt::format("It depends on {}{}", setting.starts_with("stack.") ? setting.substr(6) : setting,
                  value.empty() ? "" : ", which is " + value);
  if (all.places.contains(setting)) return fmt::format("{} ({}).", text, all.places.at(setting));
  return text + ".";
}

void add_findings(Document& document, const Assessment& all, bool is_brief) {
  constexpr std::size_t kMostOutages = 3;  // on a terminal
  std::size_t outages = 0;
  document.heading("findings", "Findings, each from one run");
  for (const auto& [index, finding] : std::views::enumerate(ranked_findings(all.outcomes))) {
    if (finding.kind == AssessFinding::Kind::kOutage && ++outages > kMostOutages && is_brief) break;
    document.pair(fmt::format("{}. {}", index + 1, text::replaced(std::string(finding.kind_name()), "_", " ")),
                  {finding.text, {cause_of_finding(finding, all), Phrase::kSoft}});
  }
}

void add_outcomes(Document& document, const std::vector<FailureOutcome>& outcomes) {
  const bool has_rules = std::ranges::any_of(outcomes, [](const FailureOutcome& one) { return !one.alert.empty(); });
  std::vector<std::string> open;
  document.heading("failures", "Failures");
  document.table({"Failure", "Down", "Lost writes", has_rules ? "Alert" : ""});
  for (const FailureOutcome& one : outcomes) {
    Phrase about(std::string(text::trim_end(one.about, ".")));
    about.link = one.link;
    if (!one.no_verdict.empty()) open.push_back(fmt::format("{}: {}", one.failure, one.no_verdict));
    const std::string down = !one.no_verdict.empty() ? "no verdict"
                             : !one.down_s           ? "not known"
                             : *one.down_s == 0      ? "0 s"
                                                : (one.is_lower_bound ? "at least " : "") + seconds_text(*one.down_s);
    document.row({{about}, down, one.lost ? count_text(*one.lost) : "not known", one.alert});
  }
  document.heading("no-verdict", "No verdict");
  document.list(open);
}

void add_next_steps(Document& document, const Assessment& all) {
  const std::vector<AssessFinding> findings = ranked_findings(all.outcomes);
  if (findings.empty()) return;
  document.heading("next", "Next");
  if (!all.trials && has_fix_to_try(all))
    document.pair("Find a fix", "Add --try-fixes, which measures the settings that could help.");
  const FailureOutcome& first = *std::ranges::find(all.outcomes, findings.front().failure, &FailureOutcome::failure);
  // One run is no maximum, so the limit leaves room.
  const std::string limit = first.down_s && !first.is_lower_bound
                                ? fmt::format(" --at-most {:.0f}s", std::ceil(1.5 * *first.down_s + 1))
                                : "";
  document.pair("Keep a test", "This makes the first finding a scenario of your own:");
  document.command("new", fmt::format("chamber new my-{0} --from assess/{0}{1}", first.failure, limit));
}

}  // namespace

Document assessment_document(const Assessment& assessment, bool is_brief) {
  const auto ran = std::ranges::count(assessment.outcomes, "", &FailureOutcome::no_verdict);
  Document document;
  add_verdict_of_matrix(
      document, assessment.result,
      fmt::format("{} from {} of {}, in {}.", plural(ranked_findings(assessment.outcomes).size(), "finding"), ran,
                  plural(assessment.outcomes.size(), "failure"), seconds_text(assessment.result.wall_s)),
      "assessment");
  add_findings(document, assessment, is_brief);
  WhatWasTested tested = assessment.tested;
  document.heading("tested-with", "Tested with");
  document.pair("Nodes", fmt::format("{}", fmt::join(std::exchange(tested.nodes, {}), ", ")));
  if (!assessment.files.empty()) document.pair("Differs", Lines().add(std::exchange(tested.differences, {})));
  add_outcomes(document, assessment.outcomes);
  if (assessment.trials) add_trials(document, assessment);
  std::set<std::string> warnings;
  for (const FailureOutcome& one : assessment.outcomes) warnings.insert_range(one.warnings);
  document.heading("not-tested", "Not tested");
  document.text(Lines().add(assessment.not_tested).add({warnings.begin(), warnings.end()}));
  tested.add_to(document, is_brief);
  add_next_steps(document, assessment);
  return document;
}

std::string render_assessment_json(const Assessment& assessment) {
  nlohmann::json all{{"verdict", assessment.result.verdict()}, {"exit_code", assessment.result.exit_code()},
                     {"findings", nlohmann::json::array()},    {"failures", nlohmann::json::array()},
                     {"not_tested", assessment.not_tested},    {"differences", assessment.tested.differences}};
  const auto or_null = [](const auto& value) { return value ? nlohmann::json(*value) : nlohmann::json(); };
  for (const AssessFinding& one : ranked_findings(assessment.outcomes))
    all["findings"].push_back(
        {{"kind", one.kind_name()}, {"failure", one.failure}, {"text", one.text}, {"setting", one.setting}});
  for (const FailureOutcome& one : assessment.outcomes) {
    all["failures"].push_back({{"failure", one.failure},
                               {"down_s", or_null(one.down_s)},
                               {"at_least", one.is_lower_bound},
                               {"lost_writes", or_null(one.lost)},
                               {"alert", one.alert},
                               {"no_verdict", one.no_verdict}});
  }
  if (assessment.trials) all["fixes"] = trials_json(*assessment.trials);
  return all.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

Result<void> write_assessment(const Assessment& assessment, const std::filesystem::path& folder) {
  const Document document = assessment_document(assessment, false);
  CHAMBER_CHECK(write_whole(folder / "assess.md", to_markdown(document)));
  const html::Page page{.title = "Assessment – chamber",
                        .over = {"assessment"},
                        .heading = "What breaks, and what would fix it",
                        .about = "chamber injected each failure under load, in a fresh copy of the platform."};
  return write_whole(folder / "assess.html", html::page(page, document));
}

}  // namespace chamber
