#include "reports/format/attachment.h"
#include "reports/format/figures.h"
#include "reports/format/junit_file.h"
#include "reports/matrix/matrix_report.h"
#include "reports/matrix/measured.h"

namespace chamber {
namespace {

using matrix::Attempt;
using matrix::CaseResult;
using matrix::MatrixResult;
using matrix::Status;

// Everything but the scenario is the class: CI systems fold cases by it.
std::string class_of(const CaseResult& test) {
  std::string name;
  for (std::size_t i = 0; i + 1 < test.values.size(); ++i) name += (name.empty() ? "" : ".") + test.values[i];
  return name;
}

std::string text_of(const Attempt& attempt) {
  std::string text = attempt.why + "\n";
  for (const std::string& line : attempt.evidence) text += line + "\n";
  for (const matrix::BudgetSeen& budget : attempt.facts.budgets) {
    if (budget.kept) continue;
    text += fmt::format("budget {}: observed {}, limit {}\n", budget.name, quantity_text(budget.observed, budget.unit),
                        quantity_text(budget.limit, budget.unit));
  }
  if (!attempt.facts.command.empty()) text += "again: " + attempt.facts.command + "\n";
  return text;
}

std::vector<JunitCase::Outcome> outcomes_of(const CaseResult& test, const std::string& advice) {
  const Attempt* const telling = test.telling();
  const std::string& why = telling == nullptr ? test.why : telling->why;
  const std::string text = telling == nullptr ? why : text_of(*telling);
  std::vector<JunitCase::Outcome> all;
  if (test.status == Status::kFailed) all = {{"failure", "fail", why, text}};
  if (test.status == Status::kInconclusive) all = {{"error", "inconclusive", why, text}};
  if (test.status == Status::kError) all = {{"error", "harness", why, text}};
  if (test.status == Status::kNotRun) all = {{test.required ? "error" : "skipped", "not run", why, why}};
  if (test.status == Status::kKnownDefect)
    all = {{test.accepts_defect ? "skipped" : "failure", "known defect", "known defect: " + why, text + advice}};
  // Attempts that the status is not of, as Surefire writes them: a flake when another passed.
  for (const Attempt& attempt : test.attempts) {
    if (&attempt == telling || attempt.status == Status::kPassed) continue;
    all.push_back(
        {std::string(test.flaky() ? "flaky" : "rerun") + (attempt.status == Status::kFailed ? "Failure" : "Error"),
         std::string(to_string(attempt.status)), attempt.why, text_of(attempt)});
  }
  return all;
}

// Properties of a case are unknown to Jenkins, so that this stands in its output.
std::string output(const CaseResult& test, const std::filesystem::path& folder) {
  std::string text =
      fmt::format("{}, {}{}{}\n", test.required ? "required" : "not required", plural(test.attempts.size(), "attempt"),
                  test.flaky() ? ", flaky" : "", stand_in_suffix(matrix::stand_ins_of({test})));
  if (is_only_measured(test)) text += fmt::format("{}\n", kMeasuredReason);
  for (const std::string& line : test.overridden) text += line + "\n";
  const Attempt* const telling = test.telling();
  if (telling != nullptr) {
    if (test.status == Status::kKnownDefect) text += text_of(*telling);
    for (const std::string& line : telling->facts.known_defects) text += line + "\n";
    for (const std::string& line : telling->facts.not_enforced) text += line + "\n";
  }
  if (telling != nullptr && !telling->folder.empty()) {
    const std::string link = telling->link();
    if (!link.empty()) text += attachment((folder / link).lexically_normal());
    if (!link.ends_with(".log")) text += attachment((folder / (telling->folder + ".log")).lexically_normal());
  }
  return text;
}

}  // namespace

std::string render_matrix_junit(const MatrixResult& result, const std::filesystem::path& folder) {
  const std::string verdict(result.verdict());
  JunitSuite suite{result.matrix, result.started, 0, {{"verdict", verdict}}};
  for (const std::string& component : matrix::stand_ins_of(result.cases))
    suite.properties.emplace_back("stand-in", component);
  const std::string advice = defect_advice(result);
  for (const CaseResult& test : result.cases) {
    suite.seconds += test.seconds();
    suite.cases.push_back({class_of(test), test.id, test.seconds(), outcomes_of(test, advice), output(test, folder)});
  }
  // The suite must not be green.
  if (result.exit_code() != 0 && std::ranges::none_of(suite.cases, &JunitCase::is_red)) {
    const std::string why = fmt::format("{}: {}", verdict, cases_text(result));
    suite.cases.push_back({"matrix", "the matrix itself", 0, {{"error", verdict, why, why}}});
  }
  return to_xml(suite);
}

}  // namespace chamber
