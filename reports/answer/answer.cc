#include "reports/answer/answer.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <ranges>

#include "harness/base/text.h"
#include "harness/check/steps/steps_succeeded.h"
#include "harness/result/data_loss.h"
#include "harness/result/downtime.h"
#include "reports/answer/data_loss.h"
#include "reports/answer/diagnosis.h"
#include "reports/answer/no_failover.h"
#include "reports/answer/observations.h"
#include "reports/answer/steps.h"
#include "reports/answer/symptoms.h"
#include "reports/answer/zones.h"
#include "reports/evidence/outage_spans.h"
#include "reports/evidence/run_notes.h"
#include "reports/format/figures.h"
#include "reports/logs/log_entry.h"
#include "reports/run/stand_in.h"
#include "reports/tested/tested.h"

namespace chamber {
namespace {

std::string first_sentences(const std::vector<std::string>& sentences) {
  constexpr std::size_t kMostSentences = 2;
  std::string text;
  for (std::size_t i = 0; i < std::min(sentences.size(), kMostSentences); ++i) add_sentence(text, sentences[i]);
  if (sentences.size() > kMostSentences)
    text += fmt::format(" The checks below show {}.", plural(sentences.size() - kMostSentences, "more problem"));
  return text;
}

bool is_counted_loss(const Symptom& symptom) {
  return symptom.kind == ViolationClass::kLost && symptom.violation != nullptr;
}

// Lost data comes first, also if it is not the reason for the verdict. A loss within an RPO is the scenario's purpose.
std::string headline_with_loss(const Report& report, std::string headline) {
  for (const Symptom& loss : losses_of(report.verdict)) {
    if (loss.check->is("lost_since") && report.record.substrate != "attached") continue;
    if (!headline.contains(loss.text)) headline.insert(0, loss.text + " ");
    add_sentence(headline, other_clients_warning(report, loss));
    break;
  }
  return headline;
}

// For a limit of time that was missed.
std::string lower_bound_sentence(const Report& report) {
  const bool is_missed = std::ranges::any_of(report.verdict.results, [&](const CheckResult& check) {
    return check.judgement == Judgement::kFail && observed_lower_bound(report.timeline, check);
  });
  return is_missed ? "On your platform the downtime is at least as long." : "";
}

std::string data_sentences(const Report& report, const std::string& headline) {
  const Verdict& verdict = report.verdict;
  std::string text;
  for (const DataLoss& loss : data_loss(verdict)) add_sentence(text, measured_loss_sentences(loss));
  for (const Symptom& loss : losses_of(verdict)) {
    if (verdict.losses_of(loss.check->subject()).losses.empty() || !loss.check->not_enforced.empty())
      add_sentence(text, loss_details(loss, headline.contains(loss.text)));
  }
  std::vector<std::string> found;
  for (const Symptom& symptom : symptoms_of(verdict)) {
    if (symptom.is_of_data() && !is_counted_loss(symptom) && !headline.contains(symptom.text))
      found.push_back(symptom.text);
  }
  add_sentence(text, first_sentences(found));
  for (const WorkloadTimeline& workload : report.timeline.workloads)
    add_sentence(text, wrong_object_sentences(workload));
  add_sentence(text, intact_data_sentences(report));
  if (!text.empty() || std::ranges::any_of(symptoms_of(verdict), &Symptom::is_of_data)) return text;
  return std::ranges::any_of(verdict.results, [](const CheckResult& check) { return check.kind().is_of_data(); })
             ? "This run does not show whether the data is intact: no check that counts for the verdict confirmed it."
             : "This run did not check for lost or stale data.";
}

// Those that neither the headline nor the line on data has.
std::string further_failures(const Verdict& verdict, const std::string& headline, bool has_step) {
  std::vector<std::string> further;
  for (const Symptom& symptom : symptoms_of(verdict)) {
    const bool is_told = headline.contains(symptom.text) || (has_step && symptom.check->is(kStepsSucceeded));
    if (!is_told && !symptom.is_of_data()) further.push_back(symptom.text);
  }
  return first_sentences(further);
}

std::string tolerated_sentences(const Verdict& verdict) {
  for (const Symptom& symptom : tolerated_symptoms_of(verdict)) {
    if (!is_counted_loss(symptom)) return symptom.text + as_sentence(" Reason: " + symptom.check->not_enforced);
  }
  return "";
}

std::string acceptance_sentence(const Report& report) {
  if (report.record.broken_on_purpose) return "";
  std::vector<std::string> lines;
  for (const CheckResult& check : report.verdict.results) {
    if (check.judgement != Judgement::kFail) continue;
    if (check.is("tokens_valid") && check.budget && check.budget->unit == "%" && !check.budget->kept()) {
      lines.push_back(fmt::format("`{{tokens_valid: {}, logged_out: {:.0f}%}}` under `checks`", check.subject(),
                                  std::ceil(check.budget->observed)));
    }
    if (check.to_accept.empty()) continue;
    // A line for a check that the user listed begins with the line for the invariants.
    std::erase_if(lines, [&](const std::string& line) { return check.to_accept.starts_with(line); });
    if (std::ranges::none_of(lines, [&](const std::string& line) { return line.starts_with(check.to_accept); }))
      lines.push_back(check.to_accept);
  }
  return lines.empty() ? "" : fmt::format("If you accept this, write {}.", fmt::join(lines, " and "));
}

std::string undecided_sentences(const Verdict& verdict, const std::string& headline, bool has_step) {
  std::vector<std::string> undecided;
  for (const CheckResult& check : verdict.results) {
    if (check.judgement != Judgement::kInconclusive || check.check == "harness in time") continue;
    if (headline.contains(check.summary) || (has_step && check.is("faults proved"))) continue;
    undecided.push_back(verdict.overall == Judgement::kFail ? check.check.text
                                                            : as_sentence(check.check.text + ": " + check.summary));
  }
  if (verdict.overall == Judgement::kFail && !undecided.empty())
    return as_sentence(fmt::format("{}", fmt::join(undecided, ", ")));
  return first_sentences(undecided);
}

// Of a random schedule, which may have a few.
std::string unproven_sentences(const Report& report) {
  constexpr std::size_t kMostListed = 5;
  const auto check = std::ranges::find(report.verdict.results, "faults proved", &CheckResult::check);
  if (check == report.verdict.results.end() || check->own_judgement() != Judgement::kPass) return "";
  std::vector<std::string> unproven;
  for (const FaultSpan& fault : report.timeline.faults) {
    if (!fault.proved.value_or(false)) unproven.push_back(fmt::format("\"{}\" at {:.1f} s", fault.name, fault.start_s));
  }
  if (unproven.empty()) return "";
  const std::size_t count = unproven.size();
  unproven.resize(std::min(count, kMostListed));
  if (count > kMostListed) unproven.push_back(fmt::format("and {} more", count - kMostListed));
  return fmt::format("{} of {} had no proof of an effect: {}.", count, plural(report.timeline.faults.size(), "fault"),
                     fmt::join(unproven, ", "));
}

std::string resource_sentences(const ResourceReport& resources) {
  constexpr std::size_t kMostFindings = 2;
  const std::vector<std::string>& findings = resources.findings;
  std::string text;
  for (std::size_t i = 0; i < std::min(findings.size(), kMostFindings); ++i) add_sentence(text, findings[i]);
  if (findings.size() > kMostFindings) text += fmt::format(" The report has {} more.", findings.size() - kMostFindings);
  return text;
}

// A fault's name has only its nodes, also if it hit one program or some links.
std::string partial_fault_sentences(const PlanValues& plan) {
  constexpr std::size_t kMostFaults = 3;  // that test_sentences() names
  const std::vector<PlanValues::Fault> faults = plan.faults_without_steps();
  std::string text;
  if (faults.size() > kMostFaults) return text;
  for (const PlanValues::Fault& fault : faults) {
    std::string scope;
    if (fault.kind == "pause" || fault.kind == "crash") scope = fault.program;
    if (fault.kind == "partition" && !fault.to.empty()) scope = "the links to " + fault.to;
    const char* const article = std::ranges::count(faults, fault.kind, &PlanValues::Fault::kind) == 1 ? "The" : "One";
    if (!scope.empty()) add_sentence(text, fmt::format("{} {} was limited to {}.", article, fault.kind, scope));
  }
  return text;
}

// A failed step comes first, because the rest of the run followed from it.
RunDiagnosis diagnosis_after(const FailedStep& step, const Report& report, const Conclusion& conclusion) {
  RunDiagnosis diagnosis = diagnose_run(report, conclusion);
  if (step.sentence.empty()) {
    diagnosis.headline = headline_with_loss(report, diagnosis.headline);
    add_sentence(diagnosis.headline, lower_bound_sentence(report));
    return diagnosis;
  }
  const std::string loss = headline_with_loss(report, "");
  return diagnose_lost_connection(report,
                                  step.sentence + (loss.empty() ? "" : " " + std::string(text::trim_end(loss, " "))));
}

RunAnswer::Line tested_line(const Report& report) {
  const RunSetup& setup = report.record.setup;
  RunAnswer::Line line{"Tested with", setup.summary.empty() ? "" : as_sentence(setup.summary)};
  std::vector<std::string> nodes;
  for (const auto& [name, count] : setup.nodes)
    nodes.push_back(plural(static_cast<std::size_t>(count), name + " node"));
  if (!nodes.empty()) add_sentence(line.text, fmt::format("It ran on {}.", spoken_list(nodes)));
  const std::vector<std::string> all = differences_for(setup);
  const std::size_t most = setup.platform.empty() ? all.size() : 3;  // a platform has some for each of its objects
  for (const std::string& one : all | std::views::take(most))
    line.items.push_back(one.ends_with('.') ? one : one + ".");
  if (all.size() > most) line.items.push_back(fmt::format("and {} more under \"What was tested\"", all.size() - most));
  return line;
}

// Several groups may have one class of error, and its answer stands once.
RunAnswer::Line requests_line(const Report& report, bool has_passed) {
  constexpr std::size_t kLongestAnswer = 150;
  RunAnswer::Line line{"Requests", ""};
  std::set<std::string> quoted{""};
  for (const RequestGroup& group : report.requests | std::views::take(has_passed ? 1 : 3)) {
    if (has_passed && !group.is_partial && longest_outage(*leading_workload(report)) != nullptr) break;  // see Downtime
    line.items.push_back(group.text);
    if (!has_passed && quoted.size() < 3 && quoted.insert(group.answer).second)
      line.items.back() += " The first answer: " + quotable(group.answer, kLongestAnswer);
  }
  if (line.items.size() == 1) line.text = std::exchange(line.items, {}).front();
  return line;
}

RunAnswer assembled_answer(const Report& report, const Conclusion& conclusion, const std::string& test) {
  const bool has_passed = conclusion.judgement == Judgement::kPass;
  const FailedStep step = has_passed ? FailedStep() : failed_step_of(report);
  const RunDiagnosis diagnosis = diagnosis_after(step, report, conclusion);
  RunAnswer answer{diagnosis.headline, {}, diagnosis.command};
  if (const std::string stand_in = stand_in_sentence(report.record); !stand_in.empty()) {
    // A headline without a full stop ends with an option to copy.
    answer.headline =
        answer.headline.ends_with('.') ? answer.headline + " " + stand_in : stand_in + " " + answer.headline;
  }
  const auto add = [&](const char* label, const std::string& text) {
    if (!text.empty() && !answer.headline.contains(text)) answer.lines.push_back({label, text});
  };
  const auto add_line = [&](RunAnswer::Line line) {
    if (!line.text.empty() || !line.items.empty()) answer.lines.push_back(std::move(line));
  };
  add_line({"Its output", step.output});
  for (const std::string& reason : conclusion.reasons) {
    const bool is_of_step =
        !step.sentence.empty() && report.record.incomplete && reason.ends_with(*report.record.incomplete);
    add("Problem", is_of_step ? "The run ended at that step." : reason);
  }
  add("Overload", report.overload);
  add("Test", test);
  add("Operator", report.help.text);
  add("No failover", no_failover_sentences(report));
  const std::string further = further_failures(report.verdict, answer.headline, !step.sentence.empty());
  add("Downtime", downtime_sentences(report, answer.headline + further));
  add_line(requests_line(report, has_passed));
  add("Server state", has_passed ? "" : report.server_state);
  add("Steps", step_sentences(report));
  add("Data", data_sentences(report, answer.headline));
  RunAnswer::Line rows{"What changed", ""};
  for (const ChangeRow* const row : first_changes(report.changes)) {
    if (!has_passed) rows.items.push_back(change_text(*row));
  }
  add_line(std::move(rows));
  add("Also failed", further);
  add("Not proven", unproven_sentences(report));
  add("Zones", zone_sentences(report.record));
  add("Coverage", report.risks);
  for (const Symptom& symptom : degradations_of(report.verdict)) add("Degraded", symptom.text);
  add("Resources", resource_sentences(report.resources));
  add("Not enforced", tolerated_sentences(report.verdict));
  add("Undecided", undecided_sentences(report.verdict, answer.headline, !step.sentence.empty()));
  add("Evidence", diagnosis.evidence);
  for (const std::string& defect : report.undeclared_defects) add("Known defect", defect);
  add_line(tested_line(report));
  add("To accept", acceptance_sentence(report));
  add("Next step", diagnosis.next);
  return answer;
}

}  // namespace

RunAnswer answer_of(const Report& report) {
  std::string test = test_sentences(report);
  add_sentence(test, partial_fault_sentences(report.plan));
  if (report.record.broken_on_purpose) {
    add_sentence(test, "The system was broken on purpose.");
    add_sentence(test, report.plan.broken_about);
  }
  return assembled_answer(report, conclude(report), test);
}

RunAnswer answer_of(const Verdict& verdict) {
  Report report;
  report.verdict = verdict;
  return assembled_answer(report, {verdict.overall, {}}, "");
}

}  // namespace chamber
