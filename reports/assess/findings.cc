#include "reports/assess/findings.h"

#include <fmt/ranges.h>

#include <ranges>

#include "harness/check/events/event_notes.h"
#include "harness/check/recovery/self_heals.h"
#include "harness/result/data_loss.h"
#include "matrix/run/violations.h"
#include "reports/answer/data_loss.h"
#include "reports/answer/observations.h"
#include "reports/answer/symptoms.h"
#include "reports/assess/alert_findings.h"
#include "reports/assess/chart_causes.h"
#include "reports/assess/finding_cause.h"
#include "reports/assess/postgres_findings.h"
#include "reports/format/figures.h"
#include "reports/outage/parts.h"
#include "reports/run/known_defects.h"
#include "reports/run/report.h"
#include "scenarios/language/plan.h"

namespace chamber {
namespace {

using FindingKind = AssessFinding::Kind;

// A shorter outage is no finding, and one below the second limit needs no alert.
constexpr double kLeastOutageS = 3;
constexpr double kLeastAlertedS = 15;

class RunAssessor {
 public:
  RunAssessor(const Report& report, const matrix::Attempt& attempt, FailureOutcome& outcome)
      : report_(report), attempt_(attempt), outcome_(outcome), workload_(leading_workload(report)) {}

  void assess() {
    if (workload_ != nullptr) measure();
    outcome_.operator_work = report_.help.text;
    for (const SetupDifference& one : report_.record.setup.differences) {
      if (!one.warning.empty() && !report_.record.platform)
        outcome_.warnings.push_back(fmt::format("{}: {}.", one.source, one.warning));
    }
    add_losses();
    add_failed_checks();
    add_failover_at_stall();
    for (const auto& [workload, early_s] : report_.down_before_fault_s) {
      add(FindingKind::kFailingBefore, early_s,
          fmt::format("{} was failing before any fault, for {}, so the run cannot show this failure's effect.",
                      workload, seconds_text(early_s)));
      outcome_.down_s.reset();
    }
    if (outage_ != nullptr && outcome_.no_verdict.empty() && report_.down_before_fault_s.empty()) add_outage();
  }

 private:
  AssessFinding& add(FindingKind kind, double size, const std::string& text) {
    return outcome_.findings.emplace_back(kind, outcome_.failure, outcome_.about + " " + text, size);
  }

  void measure() {
    const Downtime down = downtime(report_.verdict, *workload_);
    outage_ = longest_outage(*workload_);
    outcome_.down_s = down.seconds;
    outcome_.lost = down.lost_writes;
    outcome_.is_lower_bound = down.is_lower_bound();
    outcome_.loss_is_lower_bound = down.loss_is_lower_bound();
    if (outage_ != nullptr) outcome_.parts = outage_->parts;
    alerts_ = judge_alerts(report_, outage_);
    outcome_.alert = alerts_.first;
    outcome_.not_tested = alerts_.not_tested;
    if (!alerts_.unscraped.empty())
      outcome_.findings.emplace_back(FindingKind::kNoAlert, outcome_.failure, alerts_.unscraped);
  }

  // Null if nothing explains it.
  [[nodiscard]] const OutagePart* longest_part() const {
    const auto longest = std::ranges::max_element(outcome_.parts, {}, &OutagePart::length_s);
    return longest == outcome_.parts.end() || longest->phase == OutagePhase::kUnattributed ? nullptr : &*longest;
  }

  void blame_longest_part(AssessFinding& found) const {
    found.is_outage = true;
    const OutagePart* const longest = longest_part();
    if (longest == nullptr) return;
    found.setting = longest->setting;
    found.value = longest->value;
    found.cause.because = longest->cause;
  }

  void add_losses() {
    for (const Symptom& loss : losses_of(report_.verdict)) {
      const DataLoss measured = data_loss(report_.verdict, loss.check->subject());
      const std::uint64_t count = measured.writes.value_or(loss.violation->count);
      AssessFinding& found = add(FindingKind::kData, static_cast<double>(count),
                                 fmt::format("{}{} {} lost.", outcome_.loss_is_lower_bound ? "At least " : "In all, ",
                                             plural(count, "acknowledged write"), count == 1 ? "was" : "were"));
      if (const auto bound = std::ranges::find_if(measured.losses, &Loss::at_least); bound != measured.losses.end()) {
        found.text += fmt::format(" chamber held replication back for {}, and a longer lag would lose more.",
                                  seconds_text(bound->length_s));
      }
      found.is_loss = true;
      found.is_accepted = matrix::unaccepted_losses(attempt_.facts).empty();
      if (found.is_accepted) found.text += " Your `rpo` covers the measured loss.";
      const LossAdvice advice = loss_advice(report_, loss);
      if (advice.overrides.empty()) {
        found.cause.because = advice.evidence;
      } else {
        found.setting = advice.overrides.front().substr(0, advice.overrides.front().find('='));
        if (outcome_.settings.contains(found.setting)) found.value = outcome_.settings.at(found.setting);
      }
    }
  }

  void add_failed_checks() {
    const std::string defect = known_defect_of(report_);
    const std::vector<Symptom> symptoms = symptoms_of(report_.verdict);
    stayed_down_ = std::ranges::any_of(symptoms, [](const Symptom& one) { return one.check->is(kSelfHeals); });
    for (const Symptom& symptom : symptoms) {
      if (symptom.kind == ViolationClass::kLost && !losses_of(report_.verdict).empty()) continue;
      if (symptom.check->is(kEventsSeenCheck) && stayed_down_) continue;
      if (symptom.check->is(kSelfHeals) && report_.help.has_stayed_sealed) {
        add_stayed_sealed();
        continue;
      }
      const std::string known = defect.empty() ? "" : " This is a known defect: " + defect + ".";
      if (symptom.check->is(kSelfHeals) && outage_ != nullptr) {
        add_stayed_down(known);
      } else {
        add(symptom.kind <= ViolationClass::kUnsafe ? FindingKind::kData : FindingKind::kStayedDown, 0,
            symptom.text + known);
      }
    }
  }

  void add_stayed_down(const std::string& known_defect) {
    const std::string why = workload_->at_least_because();
    AssessFinding& found = add(
        FindingKind::kStayedDown, outcome_.down_s.value_or(0),
        fmt::format("{}. The service did not return by itself{}{}.{}",
                    what_clients_saw(*outage_, outcome_.is_lower_bound), why.empty() ? "" : ": ", why, known_defect));
    blame_longest_part(found);
    if (found.cause.because.empty()) found.cause.because = report_.server_state;
  }

  void add_stayed_sealed() {
    AssessFinding& found =
        add(FindingKind::kStayedDown, outcome_.down_s.value_or(0),
            "Vault stays sealed until people arrive: clients were not served until chamber entered the key shares.");
    found.is_outage = true;
    found.setting = "stack.vault.seal";
    found.value = "shamir";
  }

  void add_failover_at_stall() {
    const auto saw_it = [](const CheckResult& check) { return check.is("roles_kept") && check.would_fail(); };
    if (std::ranges::none_of(report_.verdict.results, saw_it) || !report_.down_before_fault_s.empty()) return;
    add(FindingKind::kStall, 1,
        fmt::format("That caused a failover, with an outage of {}.", seconds_text(outcome_.down_s.value_or(0))));
  }

  void add_outage() {
    const double length_s = outage_->length_s();
    const std::string length = (outcome_.is_lower_bound ? "at least " : "") + seconds_text(length_s);
    if (alerts_.is_unnoticed && length_s >= kLeastAlertedS) {
      add_sentence(add(FindingKind::kNoAlert, length_s,
                       fmt::format("No alert fired while clients were not served, for {}.", length))
                       .text,
                   alerts_.note);
    }
    if (stayed_down_ || length_s < kLeastOutageS ||
        std::ranges::contains(outcome_.findings, FindingKind::kStall, &AssessFinding::kind))
      return;
    std::string text = what_clients_saw(*outage_, outcome_.is_lower_bound);
    const OutagePart* const longest = longest_part();
    if (longest != nullptr && longest->phase == OutagePhase::kFault && outcome_.is_lower_bound) {
      text += ", until chamber ended the fault";
    } else if (longest != nullptr && outcome_.parts.size() > 1) {
      text += fmt::format(", of which {} took {}", phase_label(longest->phase), seconds_text(longest->length_s()));
    }
    blame_longest_part(add(FindingKind::kOutage, length_s, text + "."));
  }

  const Report& report_;
  const matrix::Attempt& attempt_;
  FailureOutcome& outcome_;
  const WorkloadTimeline* workload_;
  const OutageSpan* outage_ = nullptr;
  AlertJudgement alerts_;
  bool stayed_down_ = false;  // `self_heals` failed
};

bool is_grave(const AssessFinding& finding) {
  return finding.kind <= FindingKind::kStayedDown && !finding.is_accepted;
}

}  // namespace

std::string what_clients_saw(const OutageSpan& outage, bool is_lower_bound) {
  const std::string length = (is_lower_bound ? "at least " : "") + seconds_text(outage.length_s());
  if (outage.only_slow) return "Requests were slow for " + length;
  if (outage.partial_share) {
    const std::string failed = fmt::format("{:.0f} % of new connections failed", 100 * *outage.partial_share);
    const double complete_s = outage.complete_s.value_or(0);
    if (complete_s == 0) return fmt::format("For {}, {}", length, failed);
    return fmt::format("Clients were not served for {}, and {} for the rest of {}", seconds_text(complete_s), failed,
                       length);
  }
  if (outage.only == "connect") return "Open sessions worked, but new connections failed for " + length;
  return (outage.only.empty() ? "Clients were not served for " : "Every " + outage.only + " request failed for ") +
         length;
}

std::string FailureOutcome::down_text() const {
  if (!no_verdict.empty()) return "no verdict";
  if (!down_s) return "not known";
  return *down_s == 0 ? "0 s" : (is_lower_bound ? "at least " : "") + seconds_text(*down_s);
}

std::string FailureOutcome::lost_text() const {
  return lost ? (loss_is_lower_bound ? "at least " : "") + count_text(*lost) : "not known";
}

std::string_view AssessFinding::kind_name() const {
  constexpr std::array kNames{"data",   "stayed_down", "failing_before_any_fault", "stall", "no_alert",
                              "outage", "limit"};
  return kNames.at(std::to_underlying(kind));
}

std::vector<FailureOutcome> outcomes_of(const matrix::MatrixResult& result, const std::filesystem::path& folder) {
  std::vector<FailureOutcome> all;
  for (const matrix::CaseResult& test : result.cases) {
    const matrix::Attempt* const attempt = test.telling();
    const std::string name = test.values.back().substr(test.values.back().find('/') + 1);
    const bool has_about = attempt != nullptr && !attempt->facts.about.empty();
    FailureOutcome& outcome = all.emplace_back(name, has_about ? attempt->facts.about : name);
    if (test.status != matrix::Status::kFailed && !matrix::is_expected(test.status))
      outcome.no_verdict = fmt::format("{}: {}", to_string(test.status), attempt == nullptr ? test.why : attempt->why);
    if (attempt == nullptr) continue;
    outcome.link = attempt->link();
    const Result<Report> report = load_report(folder / attempt->folder);
    // The candidate fixes name settings by path. The report has warned of a plan that cannot be read.
    if (const auto plan = language::load_plan(folder / attempt->folder / "plan.json")) {
      for (const language::Setting& one : language::settings_of(*plan)) outcome.settings[one.path] = one.value;
      outcome.path = client_path(*plan, attempt->facts);
    }
    if (report) {
      RunAssessor(*report, *attempt, outcome).assess();
      const LogSearch was_logged = logs_since_fault(folder / attempt->folder, *report);
      add_client_limits(report->client_limits, outcome);
      add_stranded_patroni(was_logged, outcome);
      add_causes(outcome, report->record.setup, was_logged);
      add_chart_causes(*report, outcome);
    }
    // Such as a failed clean-up, or a server that did not come up.
    if (test.fails_matrix() && std::ranges::none_of(outcome.findings, is_grave)) {
      outcome.findings.emplace_back(FindingKind::kStayedDown, name,
                                    outcome.about + " " + as_sentence("The run failed: " + attempt->why));
    } else if (!report && outcome.no_verdict.empty()) {
      outcome.no_verdict = attempt->why.empty() ? report.error().message() : attempt->why;
    }
  }
  std::ranges::stable_sort(all, {}, &FailureOutcome::failure);
  return all;
}

}  // namespace chamber
