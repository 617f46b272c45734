#include "reports/answer/observations.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "chaos/fault.h"
#include "harness/base/text.h"
#include "harness/base/utf8.h"
#include "harness/check/safety/key_record.h"
#include "harness/result/data_loss.h"
#include "reports/answer/symptoms.h"
#include "reports/evidence/outage_spans.h"
#include "reports/format/figures.h"

namespace chamber {
namespace {

constexpr std::size_t kMostNamed = 3;

std::string fault_clause(const FaultSpan& fault, const NamedFault& named, const Timeline& timeline) {
  const ActionDefinition* const known = find_fault(fault.kind);
  const std::string verb = known == nullptr ? "" : known->spec.verb;
  const std::string quoted = fmt::format("{}\"{}\"", named.is_step ? "the step " : "", named.name);
  std::string text = verb.empty() ? "ran " + quoted : verb + fault.rest_of_name();
  if (!fault.proved.value_or(false)) return fmt::format("tried {} at {:.1f} s", quoted, fault.start_s);
  for (const RoleSpan& role : timeline.roles) {
    const bool held = role.start_s <= fault.start_s && fault.start_s < role.end_s;
    if (held && is_leading_role(role.role) && fault.name == fault.kind + " " + role.holder) {
      text += fmt::format(" (the {})", role.role.substr(role.role.rfind('.') + 1));
    }
  }
  const bool has_own_name = !verb.empty() && !named.is_step && named.name != fault.name;
  return fmt::format("{} at {:.1f} s{}", text, fault.start_s, has_own_name ? " (" + quoted + ")" : "");
}

std::string fault_sentences(const Report& report) {
  constexpr std::size_t kMostListed = 12;
  const Timeline& timeline = report.timeline;
  std::vector<std::string> clauses;
  std::vector<std::string> names;
  std::vector<std::string> not_run;
  std::set<std::string> kinds;
  for (std::size_t i = 0; i < std::min(timeline.faults.size(), report.faults.size()); ++i) {
    const NamedFault& fault = report.faults[i];
    (fault.has_run ? names : not_run).push_back('"' + fault.name + '"');
    if (!fault.has_run) continue;
    clauses.push_back(fault_clause(timeline.faults[i], fault, timeline));
    kinds.insert(timeline.faults[i].kind);
  }
  std::string text = "It " + spoken_list(clauses) + ".";
  if (names.empty()) text = "It injected no fault.";
  if (names.size() > kMostNamed) text = "It ran " + spoken_list(names) + ".";
  if (names.size() > kMostListed)
    text = fmt::format("It ran {} faults and actions ({}).", names.size(), fmt::join(kinds, ", "));
  if (not_run.size() > kMostNamed) not_run = {fmt::format("{} more", not_run.size())};
  return not_run.empty() ? text : fmt::format("{} {} did not run.", text, spoken_list(not_run));
}

std::string failover_sentences(const Timeline& timeline) {
  std::map<std::string, std::vector<const RoleSpan*>> holders;
  for (const RoleSpan& span : timeline.roles) {
    if (span.holder.empty() || !is_leading_role(span.role)) continue;
    auto& spans = holders[span.role];
    if (spans.empty() || spans.back()->holder != span.holder) spans.push_back(&span);
  }
  std::string text;
  for (const auto& [role, spans] : holders) {
    if (spans.size() > 2) add_sentence(text, fmt::format("{} changed {} times.", role, spans.size() - 1));
    if (spans.size() == 2) {
      add_sentence(text, fmt::format("{} moved to {} by {:.1f} s.", role, spans[1]->holder, spans[1]->start_s));
    }
  }
  return text;
}

// The timeline itself lasts until the nodes have recovered from the last fault.
double load_length_s(const Timeline& timeline) {
  double from_s = timeline.until_s;
  double until_s = timeline.from_s;
  for (const WorkloadTimeline& workload : timeline.workloads) {
    if (workload.operations() == 0) continue;
    // The last request starts one interval before the end.
    const double interval_s = (workload.until_s - workload.first_s) / static_cast<double>(workload.operations());
    from_s = std::min(from_s, workload.first_s);
    until_s = std::max(until_s, std::min(workload.until_s + interval_s, timeline.until_s));
  }
  return std::max(0.0, until_s - from_s);
}

// Many requests can succeed during an outage of some keys, clients or kinds of operation.
std::string extent_of_outage(const OutageSpan& outage) {
  const std::uint64_t ok = outage.succeeded;
  const std::uint64_t all = outage.requests;
  if (outage.partial_share) {
    const std::string part = fmt::format("{:.0f} % of new connections failed", 100 * *outage.partial_share);
    if (outage.complete_s.value_or(0) == 0) return " (" + part + ")";
    return fmt::format(" (completely for {}, and in the other {}, {})", seconds_text(*outage.complete_s),
                       seconds_text(outage.length_s() - *outage.complete_s), part);
  }
  if (!outage.only.empty()) return outage.only == "connect" ? " (new connections)" : " (" + outage.only + " requests)";
  if (all == 0 || 4 * ok < all) return "";
  return ok == all ? " (requests were answered late)"
                   : fmt::format(" ({} % of its requests still succeeded, late or in time)", 100 * ok / all);
}

std::string outage_sentence(const WorkloadTimeline& workload, const OutageSpan& longest, bool with_parts,
                            const std::string& told) {
  std::string text = workload.name + (workload.was_only_slow() ? " was slow " : " was down ");
  if (workload.outages.size() > 1) {
    double total_s = 0;
    for (const OutageSpan& outage : workload.outages) total_s += outage.length_s();
    text += fmt::format("{} times, {} in total, the longest ", workload.outages.size(), seconds_text(total_s));
  }
  const std::string because = workload.at_least_because();
  const std::string length = seconds_text(longest.length_s());
  if (!with_parts || !told.contains(" " + length))
    text += fmt::format("for {}{}, ", longest.recovered && because.empty() ? "" : "at least ", length);
  text += fmt::format("from {:.1f} s to {:.1f} s", longest.start_s, longest.end_s);
  text += workload.was_only_slow() ? " (requests were answered late, and none failed in that time)"
                                   : extent_of_outage(longest);
  if (const std::string parts = parts_text(longest.parts); with_parts && !parts.empty())
    text += "; that time was spent on: " + parts;
  if (!because.empty() && !told.contains(because)) text += ". That is a lower bound, because " + because;
  return text + (workload.outages.back().recovered ? "." : ". It had not recovered when the load ended.");
}

// Every check that forbids stale reads passed, and there is one. No read missed an object either.
bool were_reads_fresh(const Timeline& timeline, const std::vector<const CheckResult*>& checks) {
  const auto workload = std::ranges::find(timeline.workloads, checks.front()->subject(), &WorkloadTimeline::name);
  if (workload != timeline.workloads.end() &&
      std::ranges::contains(workload->errors, kDeniedObject, &ErrorCount::error))
    return false;
  bool verified = false;
  for (const CheckResult* const check : checks) {
    if (!check->is("no_stale_reads") && !check->is("linearizable")) continue;
    if (check->own_judgement() != Judgement::kPass) return false;
    verified = true;
  }
  return verified;
}

}  // namespace

std::string spoken_list(std::vector<std::string> items) {
  if (items.size() < 2) return items.empty() ? "" : items.front();
  const std::string last = items.back();
  items.pop_back();
  return fmt::format("{} and {}", fmt::join(items, ", "), last);
}

bool is_leading_role(const std::string& role) {
  return role.ends_with(".leader") || role.ends_with(".primary");
}

void add_sentence(std::string& text, const std::string& sentence) {
  if (!text.empty() && !sentence.empty()) text += ' ';
  text += sentence;
}

std::string test_sentences(const Report& report) {
  const Timeline& timeline = report.timeline;
  std::uint64_t requests = 0;
  std::uint64_t probes = 0;
  std::vector<std::string> names;
  for (const WorkloadTimeline& workload : timeline.workloads) {
    requests += workload.operations();
    probes += workload.probes;
    names.push_back(workload.name);
  }
  std::string text = "chamber sent no load.";
  if (requests > 0) {
    text = fmt::format("chamber sent {}{} to {} in {}.", plural(requests, "request"),
                       probes == 0 ? "" : " and " + plural(probes, "probe"),
                       names.size() > kMostNamed ? plural(names.size(), "workload") : spoken_list(names),
                       seconds_text(load_length_s(timeline)));
  }
  add_sentence(text, fault_sentences(report));
  add_sentence(text, failover_sentences(timeline));
  return text;
}

std::uint64_t unserved_requests(const WorkloadTimeline& workload) {
  std::uint64_t count = 0;
  for (const ErrorCount& error : workload.errors) count += is_served(error.outcome, error.error) ? 0 : error.count;
  return count;
}

std::string downtime_sentences(const Report& report, const std::string& told) {
  const WorkloadTimeline* const leading = leading_workload(report);
  std::string text;
  std::string others;
  std::vector<std::string> up;
  for (const WorkloadTimeline& workload : report.timeline.workloads) {
    if (const OutageSpan* const longest = longest_outage(workload)) {
      add_sentence(&workload == leading ? text : others,
                   outage_sentence(workload, *longest, &workload == leading, told));
    } else if (const std::uint64_t failed = unserved_requests(workload); failed > 0 && workload.ok > 0) {
      add_sentence(others, fmt::format("{} had no outage, but {} failed.", workload.name, plural(failed, "request")));
    } else if (workload.ok > 0) {
      up.push_back(workload.name);
    }
  }
  add_sentence(text, others);
  for (const auto& [workload, early_s] : report.down_before_fault_s) {
    add_sentence(text, fmt::format("{} was failing {} before the first fault.", workload, seconds_text(early_s)));
  }
  if (!up.empty()) add_sentence(text, spoken_list(up) + " had no outage.");
  return text;
}

std::string intact_data_sentences(const Report& report) {
  const Verdict& verdict = report.verdict;
  std::map<std::string, std::vector<const CheckResult*>> by_workload;
  for (const CheckResult& check : verdict.results) {
    if (check.kind().is_of_data()) by_workload[subject_of_check(check)].push_back(&check);
  }
  std::map<std::string, std::vector<std::string>> by_claim;
  std::string remarks;
  for (const auto& [workload, checks] : by_workload) {
    const DataLoss loss = data_loss(verdict, checks.front()->subject());
    const auto limit =
        std::ranges::find_if(checks, [](const CheckResult* one) { return one->kind().has(CheckKind::kLimitsLoss); });
    const bool all_passed =
        std::ranges::all_of(checks, [](const CheckResult* one) { return one->own_judgement() == Judgement::kPass; });
    if (!loss.losses.empty()) {
      if (all_passed) by_claim["Apart from that, every check of data passed"].push_back(workload);
    } else if (limit != checks.end() && (*limit)->judgement == Judgement::kPass && (*limit)->budget) {
      by_claim[fmt::format("The data loss (RPO) was {}", budget_text(*(*limit)->budget).observed)].push_back(workload);
    } else if (loss.state == LossState::kNone) {
      by_claim[were_reads_fresh(report.timeline, checks) ? "No data was lost and no read was stale"
                                                         : "No data was lost"]
          .push_back(workload);
    } else if (all_passed && loss.state != LossState::kUnknown && loss.state != LossState::kLost) {
      const auto remarked = std::ranges::find_if(checks, [](const CheckResult* one) { return !one->remark.empty(); });
      if (remarked != checks.end()) {
        add_sentence(remarks, as_sentence(fmt::format("Every check of data passed in {}, but {}", workload,
                                                      (*remarked)->remark)));
      } else {
        by_claim[loss.state == LossState::kRolledBack ? "Outside the time of the restore, every check of data passed"
                                                      : "Every check of data passed"]
            .push_back(workload);
      }
    }
  }
  std::string text;
  for (const auto& [claim, workloads] : by_claim)
    add_sentence(text, fmt::format("{} in {}.", claim, spoken_list(workloads)));
  add_sentence(text, remarks);
  return text;
}

const WorkloadTimeline* leading_workload(const Report& report) {
  if (report.timeline.workloads.empty()) return nullptr;
  const std::vector<Symptom> symptoms = symptoms_of(report.verdict);
  const std::string named = symptoms.empty() ? "" : subject_of_check(*symptoms.front().check);
  return &*std::ranges::max_element(report.timeline.workloads, {}, [&](const WorkloadTimeline& workload) {
    const OutageSpan* const longest = longest_outage(workload);
    return std::tuple(workload.name == named, longest == nullptr ? 0 : longest->length_s(),
                      workload.fail + workload.unknown);
  });
}

}  // namespace chamber
