#include "reports/assess/assess_report.h"

#include <fmt/format.h>

#include <cmath>
#include <ranges>

#include "harness/base/text.h"
#include "harness/base/whole_file.h"
#include "reports/assess/finding_cause.h"
#include "reports/assess/fix_report.h"
#include "reports/assess/pictures.h"
#include "reports/format/figures.h"
#include "reports/format/html_page.h"
#include "reports/matrix/matrix_report.h"

namespace chamber {
namespace {

enum class AssessmentForm : std::uint8_t { kTerminal, kMarkdown, kPage };

void add_findings(Document& document, const Assessment& all, bool is_brief) {
  constexpr std::size_t kMostOutages = 4;  // on a terminal
  std::size_t outages = 0;
  document.heading("findings", "Findings, each from one run");
  for (const auto& [index, finding] : std::views::enumerate(ranked_findings(all.outcomes))) {
    if (finding.kind == AssessFinding::Kind::kOutage && ++outages > kMostOutages && is_brief) continue;
    document.pair(fmt::format("{}. {}", index + 1, text::replaced(std::string(finding.kind_name()), "_", " ")),
                  {{finding.text, Phrase::kProse}, {cause_text(finding, all), Phrase::kProse}});
  }
  if (is_brief && outages > kMostOutages)
    document.text(fmt::format("The report has {}.", plural(outages - kMostOutages, "shorter outage")));
  document.heading("warnings", "Warnings from reading your files");
  for (const std::string& warning : distinct_warnings(all.outcomes)) document.text({{warning, Phrase::kProse}});
}

void add_operator_work(Document& document, const Assessment& all) {
  document.heading("operator", "Where chamber did an operator's work");
  for (const FailureOutcome& one : all.outcomes) {
    if (!one.operator_work.empty()) document.text(one.about + " " + one.operator_work);
  }
}

void add_gaps(Document& document, const Assessment& all) {
  std::vector<std::string> open;
  for (const FailureOutcome& one : all.outcomes) {
    if (!one.no_verdict.empty()) open.push_back(fmt::format("{}: {}", one.failure, one.no_verdict));
  }
  document.heading("no-verdict", "No verdict");
  document.list(open);
  document.heading("not-tested", "Not tested");
  document.list(all.not_tested);
}

void add_what_was_tested(Document& document, const Assessment& all, AssessmentForm form) {
  WhatWasTested tested = all.tested;
  const std::vector<ClientPath> paths = client_paths(all.outcomes);
  // The paths have the servers and their nodes.
  if (!paths.empty()) tested.nodes.clear();
  if (!paths.empty() && form == AssessmentForm::kTerminal) tested.servers.clear();
  tested.add_to(document, form == AssessmentForm::kTerminal);
  if (form == AssessmentForm::kPage) return;
  Lines lines;
  for (const ClientPath& path : paths) lines.emplace_back(path.text(), Phrase::kItem);
  document.pair("Nodes", std::move(lines));
}

void add_next_steps(Document& document, const Assessment& all) {
  const std::vector<AssessFinding> findings = ranked_findings(all.outcomes);
  if (findings.empty()) return;
  document.heading("next", "Next");
  if (!all.trials && has_fix_to_try(all) && !all.commands.resume.empty()) {
    document.pair("Find a fix", "This measures the settings that could help, and their costs:");
    document.command("try-fixes", all.commands.resume + " --try-fixes");
  }
  const FailureOutcome& first = *std::ranges::find(all.outcomes, findings.front().failure, &FailureOutcome::failure);
  // One run is no maximum, so the limit leaves room.
  std::optional<double> limit_s;
  if (first.down_s && !first.is_lower_bound) limit_s = std::ceil(1.5 * *first.down_s + 1);
  const std::vector<std::string> commands = all.commands.keep(first.failure, limit_s);
  if (!commands.empty()) document.pair("Keep a test", "This makes the first finding a scenario of your own:");
  for (const auto& [index, command] : std::views::enumerate(commands))
    document.command(fmt::format("keep-{}", index), command);
}

// The overrides only hand the team's own values to each run, and the warnings have a section of their own. Each failure
// has other servers, so the number of runs in which a difference held says nothing.
WhatWasTested tested_by_assessment(std::vector<matrix::CaseResult> cases) {
  std::vector<std::string> differences;
  for (matrix::CaseResult& test : cases) {
    for (matrix::Attempt& attempt : test.attempts) {
      RunSetup& setup = attempt.facts.setup;
      setup.overrides.clear();
      std::erase_if(setup.differences, [](const SetupDifference& one) { return !one.warning.empty(); });
      for (const std::string& line : differences_for(setup)) {
        if (!std::ranges::contains(differences, line)) differences.push_back(line);
      }
      if (!attempt.facts.origin) continue;
      std::erase_if(attempt.facts.origin->files, [&](const FileDigest& file) {
        return file.path.ends_with("/scenarios/" + test.values.back() + ".yaml");
      });
    }
  }
  WhatWasTested tested = what_was_tested(cases);
  tested.differences = std::move(differences);
  return tested;
}

Document assessment_as(const Assessment& all, AssessmentForm form) {
  const auto ran = std::ranges::count(all.outcomes, "", &FailureOutcome::no_verdict);
  Document document;
  add_verdict_of_matrix(document, all.result,
                        fmt::format("{} from {} of {}, in {}.", plural(ranked_findings(all.outcomes).size(), "finding"),
                                    ran, plural(all.outcomes.size(), "failure"), seconds_text(all.result.wall_s)),
                        "assessment");
  if (form == AssessmentForm::kPage) {
    add_system_picture(document, all.outcomes);
    add_failure_table(document, all, true);
  }
  add_findings(document, all, form == AssessmentForm::kTerminal);
  if (form != AssessmentForm::kPage) add_failure_table(document, all, false);
  add_operator_work(document, all);
  if (all.trials) add_trials(document, all);
  add_gaps(document, all);
  add_what_was_tested(document, all, form);
  add_next_steps(document, all);
  return document;
}

}  // namespace

Assessment stored_assessment(const matrix::MatrixResult& result, const std::filesystem::path& folder) {
  Assessment all{outcomes_of(result, folder), tested_by_assessment(result.cases), result};
  for (const FailureOutcome& outcome : all.outcomes) {
    for (const std::string& line : outcome.not_tested) {
      if (!std::ranges::contains(all.not_tested, line)) all.not_tested.push_back(line);
    }
  }
  return all;
}

std::string cause_text(const AssessFinding& finding, const Assessment& all) {
  std::string text = finding.cause.because;
  if (finding.cause.keys.empty()) return text;
  text += (text.empty() ? "" : " ") + key_sentences(finding.cause.keys);
  // It is among the `settings` of the environment.
  if (finding.cause.keys.front().file.empty() && all.places.contains(finding.setting))
    text += fmt::format(" You set that in {}.", all.places.at(finding.setting));
  return text;
}

Document assessment_document(const Assessment& assessment, bool is_brief) {
  return assessment_as(assessment, is_brief ? AssessmentForm::kTerminal : AssessmentForm::kPage);
}

Result<void> write_assessment(const Assessment& assessment, const std::filesystem::path& folder) {
  CHAMBER_CHECK(write_whole(folder / "assess.md", to_markdown(assessment_as(assessment, AssessmentForm::kMarkdown))));
  const html::Page page{.title = "Assessment – chamber",
                        .over = {"assessment"},
                        .heading = "What breaks, and what would fix it",
                        .about = "chamber injected each failure under load, in a copy of the platform."};
  return write_whole(folder / "assess.html", html::page(page, assessment_document(assessment, false)));
}

}  // namespace chamber
