#include "reports/evidence/outage_spans.h"

#include <algorithm>
#include <utility>

#include "harness/check/baseline/baseline.h"
#include "harness/check/baseline/early_outage.h"
#include "harness/check/recovery/self_heals.h"
#include "harness/check/service/kinds.h"
#include "harness/check/service/outage.h"

namespace chamber {
namespace {

OutageOptions outage_options_of(const Report& report, const std::string& workload) {
  OutageOptions options{.workload = workload};
  // The strictest limit, also of reads or writes alone: one below 500 ms makes shorter waits count.
  const auto tighten = [&](Duration limit) { options.at_most = std::min(options.at_most.value_or(limit), limit); };
  for (const char* which : {"", " reads", " writes"}) {
    if (const std::optional<double> limit = outage_limit_s(report.verdict, workload + which)) {
      tighten(std::chrono::round<Duration>(std::chrono::duration<double>(std::clamp(*limit, 0.0, 1e9))));
    }
  }
  for (const PlanValues::OutageLimit& planned : report.plan.outage_limits) {
    if (planned.load != workload) continue;
    if (planned.at_most) tighten(*planned.at_most);
    if (planned.sustained_for) options.sustained_for = *planned.sustained_for;
  }
  return options;
}

void count_requests(const History& history, const std::vector<const Operation*>& load, const Outage& outage,
                    OutageSpan& span) {
  const auto due_from = [&](Instant at) { return std::ranges::lower_bound(load, at, {}, &Operation::intended); };
  const FailureCount count = count_failures(history, {due_from(outage.from), due_from(outage.to)});
  span.requests = count.all;
  span.succeeded = count.all - count.failed;
}

// Probes come faster after a refusal. So each counts for the time before it, which its own outcome did not choose.
void measure_partial(const History& history, const std::string& workload, const Outage& outage, OutageSpan& span) {
  Instant last = outage.from;
  Duration failed{};
  Duration in_a_row{};
  Duration complete{};
  for (const Operation* const probe : load_in_order(probes_of(history, workload))) {
    if (probe->intended < outage.from || probe->intended > outage.to) continue;
    const Duration weight = probe->intended - std::exchange(last, probe->intended);
    failed += served(history, *probe) ? Duration() : weight;
    in_a_row = served(history, *probe) ? Duration() : in_a_row + weight;
    complete = std::max(complete, in_a_row);
  }
  if (complete < 4 * kSustainedFor) complete = {};  // by chance
  span.complete_s = seconds(complete);
  span.partial_share = seconds(failed - complete) / seconds(std::max(outage.length() - complete, Duration(1)));
}

}  // namespace

void add_outage_spans(const History& history, const std::filesystem::path& folder, Report& report) {
  const std::optional<History> stuck = with_stuck_conflicts_failed(history);
  const History& judged = stuck ? *stuck : history;
  for (const Window& early : early_outages(judged))
    report.down_before_fault_s[early.what] = seconds(end_of_baseline(judged) - early.from);
  std::optional<OutageSplitter> splitter;  // reads the logs
  for (WorkloadTimeline& workload : report.timeline.workloads) {
    const std::vector<const Operation*> load = load_in_order(operations_of(judged, workload.name));
    for (const Outage& outage : find_downtime(judged, outage_options_of(report, workload.name), load)) {
      if (!splitter) splitter.emplace(folder, judged);
      OutageSpan& span = workload.outages.emplace_back();
      span.start_s = seconds(outage.from - history.origin);
      span.end_s = seconds(outage.to - history.origin);
      span.recovered = outage.end == Outage::End::kRecovered;
      count_requests(judged, load, outage, span);
      span.only_slow = outage.was_only_slow() && span.succeeded == span.requests;
      span.only = outage.kind.value_or("");
      if (outage.is_partial) measure_partial(judged, workload.name, outage, span);
      span.at_least_because =
          language::ended_by_undo(report.lost_leaders, report.plan.failover_rules, workload.name, outage);
      if (span.at_least_because.empty()) span.at_least_because = shortening_help(history, workload.name, outage);
      span.parts = splitter->split(workload.name, span.start_s, span.end_s, span.complete_s);
    }
  }
}

bool observed_lower_bound(const Timeline& timeline, const CheckResult& check) {
  const auto workload = std::ranges::find(timeline.workloads, check.subject(), &WorkloadTimeline::name);
  return (check.is("outage") || check.is("recovery") || check.is("served_again")) &&
         workload != timeline.workloads.end() && !workload->at_least_because().empty();
}

std::optional<double> outage_limit_s(const Verdict& verdict, const std::string& workload) {
  for (const CheckResult& check : verdict.results) {
    if (check.budget && check.budget->name == "outage " + workload) return check.budget->limit;
  }
  return std::nullopt;
}

}  // namespace chamber
