#include "reports/answer/diagnosis.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "harness/document/quantity.h"
#include "reports/answer/observations.h"
#include "reports/answer/symptoms.h"
#include "reports/evidence/outage_spans.h"
#include "reports/format/figures.h"
#include "reports/run/known_defects.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

// Empty when the run's command takes no overrides.
std::string command_with(const Report& report, const std::string& overrides) {
  const std::string& command = report.record.command;
  const bool is_run = command.starts_with("chamber run ") ||
                      (command.starts_with("chamber --server ") && command.find(" run ") != std::string::npos);
  return is_run && !overrides.empty() ? command + overrides : "";
}

// A stepped load measures capacity, so its rate is the question and not a remedy.
std::string halved_rates(const PlanValues& plan) {
  std::string overrides;
  for (int i = 0;; ++i) {
    const auto rate = document::parse_rate(plan.at(fmt::format("load[{}].rate", i)));
    if (!rate) return overrides;
    if (rate->per_second() < 2 || !plan.at(fmt::format("load[{}].up_to", i)).empty()) continue;
    overrides += fmt::format(" --set 'load[{}].rate={:.0f}/s'", i, std::floor(rate->per_second() / 2));
  }
}

std::string doubled_duration(const PlanValues& plan) {
  const auto duration = document::parse_duration(plan.at("duration"));
  return duration ? fmt::format(" --set duration={:.0f}s", std::ceil(2 * seconds(*duration))) : "";
}

std::string downtime_advice(const Report& report) {
  const WorkloadTimeline* const workload = leading_workload(report);
  const OutageSpan* const longest = workload == nullptr ? nullptr : longest_outage(*workload);
  return longest == nullptr ? "" : parts_advice(longest->parts);
}

// Whether the setting belongs to the workload's component, or to one that it needs. A team's service may need any.
bool can_affect(std::string_view setting, const std::string& workload) {
  const auto* const component = language::standard_vocabulary().component(workload.substr(0, workload.find('.')));
  if (component == nullptr || component->declaration) return true;
  const auto has_it = [&](const std::string& name) { return setting.starts_with("stack." + name + "."); };
  return has_it(component->name) || std::ranges::any_of(component->needs, has_it);
}

// The stack's own setting, where one explains lost writes of this workload.
void blame_durability_setting(const Report& report, const std::string& workload, RunDiagnosis& diagnosis) {
  struct Unsafe {
    const char* path;
    const char* value;
    const char* safe;
  };
  for (const Unsafe& unsafe :
       {Unsafe{"stack.postgres.replication", "asynchronous", "synchronous"},
        Unsafe{"stack.postgres.synchronous_commit", "off", "on"},
        Unsafe{"stack.postgres.synchronous_commit", "local", "on"}, Unsafe{"stack.postgres.fsync", "false", "true"}}) {
    if (report.plan.at(unsafe.path) != unsafe.value || !can_affect(unsafe.path, workload)) continue;
    diagnosis.cause =
        fmt::format("{} is {}, so PostgreSQL acknowledges a commit before it is safe.", unsafe.path, unsafe.value);
    diagnosis.next = fmt::format("Set {} to {} and run again.", unsafe.path, unsafe.safe);
    diagnosis.command = command_with(report, fmt::format(" --set {}={}", unsafe.path, unsafe.safe));
    const std::string replaced = fmt::format(" --set {}={}", unsafe.path, unsafe.value);
    if (const std::size_t at = diagnosis.command.find(replaced); at != std::string::npos)
      diagnosis.command.erase(at, replaced.size());
    return;
  }
}

std::string outage_remedy(const Report& report, const CheckResult& check) {
  const WorkloadTimeline* const workload = leading_workload(report);
  if (workload == nullptr || workload->outages.empty() || !check.budget) return "";
  // A check of reads or writes alone need not have failed on the longest outage.
  const OutageSpan& outage = *std::ranges::min_element(
      workload->outages, {}, [&](const OutageSpan& one) { return std::abs(one.length_s() - check.budget->observed); });
  const std::string advice = parts_advice(outage.parts);
  if (!advice.empty()) return advice + " Change that first.";
  return fmt::format(
      "chamber found no setting that explains this outage. Read the errors and the server logs from {:.1f} s on.",
      outage.start_s);
}

RunDiagnosis diagnose_failure(const Report& report, const Conclusion& conclusion) {
  const std::vector<Symptom> symptoms = symptoms_of(report.verdict);
  if (symptoms.empty()) {
    RunDiagnosis diagnosis{as_sentence(fmt::format("{}", fmt::join(conclusion.reasons, " ")))};
    const bool left = report.record.cleanup && !report.record.cleanup->ok;
    diagnosis.next =
        left ? "Remove what was left." : "Do not publish this run's directory. Find what wrote the secret.";
    if (left) diagnosis.command = "chamber reap";
    return diagnosis;
  }
  const Symptom& gravest = symptoms.front();
  RunDiagnosis diagnosis{gravest.text, gravest.cause, gravest.next};
  if (gravest.kind == Symptom::Kind::kLost)
    blame_durability_setting(report, subject_of_check(*gravest.check), diagnosis);
  if (is_check_of_kind(*gravest.check, "outage")) diagnosis.next = outage_remedy(report, *gravest.check);
  if (diagnosis.next.empty()) {
    diagnosis.next =
        fmt::format("Read the evidence of \"{}\", then the server logs of that time.", gravest.check->check);
  }
  if (const std::string defect = known_defect_of(report); !defect.empty()) {
    return {gravest.text, as_sentence("A known defect of the server: " + defect),
            "Use a version without the defect, or waive it in the release gate."};
  }
  if (report.record.broken_on_purpose) {
    diagnosis.command.clear();
    diagnosis.next = "Run without --broken to test the healthy system. On a real system: " + diagnosis.next;
  }
  return diagnosis;
}

// The first inconclusive check whose summary has one of these phrases.
const CheckResult* undecided_check(const Verdict& verdict, std::initializer_list<std::string_view> phrases) {
  for (const CheckResult& check : verdict.results) {
    const auto is_said = [&](std::string_view phrase) { return check.summary.find(phrase) != std::string::npos; };
    if (check.judgement == Judgement::kInconclusive && std::ranges::any_of(phrases, is_said)) return &check;
  }
  return nullptr;
}

RunDiagnosis diagnose_overload(const Report& report, const std::string& problem, const std::string& next) {
  const std::string rates = halved_rates(report.plan);
  const std::string command = command_with(report, rates);
  return {problem + (command.empty() ? "." : "; try a lower rate:" + rates), "", next, command};
}

RunDiagnosis diagnose_unproven_fault(const Report& report) {
  RunDiagnosis diagnosis{"A fault did not take effect, so the run did not test it.", "",
                         "Check the fault's target and time, and run again.", report.record.command};
  for (const FaultSpan& fault : report.timeline.faults) {
    if (fault.proved.value_or(false)) continue;
    diagnosis.headline = as_sentence(fmt::format("The fault \"{}\" was not seen to take effect: {}", fault.name,
                                                 fault.proof.empty() ? "it was not measured" : fault.proof));
    break;
  }
  return diagnosis;
}

RunDiagnosis diagnose_doubt(const Report& report, const Conclusion& conclusion) {
  const Verdict& verdict = report.verdict;
  const std::string& again = report.record.command;
  if (!conclusion.reasons.empty()) {
    return {as_sentence(conclusion.reasons.front()), "", "Remove that cause and run again.", again};
  }
  if (undecided_check(verdict, {"clock jumped"}) != nullptr) {
    return {"The machine's clock jumped, so the recorded times are unreliable.", "", "Run again.", again};
  }
  if (undecided_check(verdict, {"may be the machine"}) != nullptr) {
    return diagnose_overload(report, "The cell needs more CPU than it got",
                             "Stop other work, use a machine with more CPUs, or lower the rate.");
  }
  if (undecided_check(verdict, {"too few clients"}) != nullptr) {
    return diagnose_overload(report, "The load had too few clients", "Raise the load's `clients`, or lower its rate.");
  }
  if (undecided_check(verdict, {"faults are proven"}) != nullptr) return diagnose_unproven_fault(report);
  if (const CheckResult* const check = undecided_check(verdict, {"load ended", "too few to judge", "long enough"});
      check != nullptr && !check->summary.starts_with("0 ")) {
    return {as_sentence(fmt::format("The run was too short to decide \"{}\": {}", check->check, check->summary)), "",
            "Run for longer. If the service does not work then either, treat that as a failure.",
            command_with(report, doubled_duration(report.plan))};
  }
  if (const CheckResult* const check = undecided_check(verdict, {""})) {
    return {as_sentence(fmt::format("The check \"{}\" could not decide: {}", check->check, check->summary)), "",
            "Read its evidence, remove the cause and run again.", again};
  }
  return {"No checks ran.", "", "Add a check to the scenario."};
}

RunDiagnosis diagnose_pass(const Report& report) {
  if (report.record.broken_on_purpose) {
    return {"No check noticed that the system was broken on purpose.", "", "Add or tighten a check."};
  }
  if (const std::vector<Symptom> tolerated = tolerated_symptoms_of(report.verdict); !tolerated.empty()) {
    const Symptom& gravest = tolerated.front();
    return {"Every enforced check passed, but one that is not enforced found a problem.", gravest.cause,
            fmt::format("If that is not acceptable, list \"{}\" under `checks`.", gravest.check->check)};
  }
  const WorkloadTimeline* const workload = leading_workload(report);
  RunDiagnosis diagnosis{"Every check passed.", "", "Nothing needs fixing."};
  if (workload == nullptr || workload->ok == 0) return diagnosis;
  const OutageSpan* const longest = longest_outage(*workload);
  if (longest == nullptr) return {"Every check passed, and clients saw no outage.", "", diagnosis.next};
  const std::optional<double> limit = outage_limit_s(report.verdict, workload->name);
  diagnosis.headline =
      fmt::format("Every check passed. The longest outage was {}{}.", seconds_text(longest->length_s()),
                  limit && longest->length_s() <= *limit ? ", within the limit of " + seconds_text(*limit) : "");
  const bool is_limited = std::ranges::any_of(report.verdict.results, [&](const CheckResult& check) {
    return check.check == "outage " + workload->name || (check.check.starts_with("outage " + workload->name + " ") &&
                                                         check.budget && check.budget->limit >= longest->length_s());
  });
  if (!is_limited) diagnosis.next = "No `outage` check limits this downtime. Add one if it matters.";
  add_sentence(diagnosis.next, downtime_advice(report));
  return diagnosis;
}

}  // namespace

RunDiagnosis diagnose_run(const Report& report, const Conclusion& conclusion) {
  if (conclusion.judgement == Judgement::kPass) return diagnose_pass(report);
  if (conclusion.judgement == Judgement::kFail) return diagnose_failure(report, conclusion);
  RunDiagnosis diagnosis = diagnose_doubt(report, conclusion);
  add_sentence(diagnosis.next, "See \"The run is inconclusive\" in harness/docs/troubleshooting.md.");
  return diagnosis;
}

}  // namespace chamber
