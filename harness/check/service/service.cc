#include "harness/check/service/service.h"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/exemptions.h"
#include "harness/check/service/latency.h"
#include "harness/check/steps/step_notes.h"
#include "harness/check/time/window_index.h"

namespace chamber {

namespace {

// A step without a proof may have done nothing, so it excuses nothing.
WindowIndex excusing_faults(const History& history) {
  std::set<std::optional<std::size_t>> with_proof;
  for (const StepNote& note : step_notes(history)) {
    if (note.has_proof) with_proof.insert(note.fault);
  }
  WindowIndex windows;
  for (const FaultRecord& fault : disturbing_records(history)) {
    if (fault.kind != kStepKind || with_proof.contains(fault.index))
      windows.add({fault.from, fault.to + kRecoveryMargin, ""});
  }
  return windows;
}

}  // namespace

std::vector<Service> service_outside_faults(const History& history, const std::map<std::string, Duration>& warm_ups) {
  struct Sum {
    Service service;
    std::vector<Duration> latencies;
    std::vector<Duration> of_errors;
    Instant warm_from = Instant::min();
  };
  std::map<std::string, Sum> sums;
  for (const auto& [workload, warm_up] : warm_ups) {
    if (const std::optional<Instant> start = load_start(history, workload)) sums[workload].warm_from = *start + warm_up;
  }
  const WindowIndex faults = excusing_faults(history);
  for (const Operation* operation : operations_of(history, "")) {
    if (operation->final || faults.overlaps(operation->intended, operation->end)) continue;
    Sum& sum = sums[std::string(history.name(operation->workload))];
    ++sum.service.operations;
    sum.service.served += served(history, *operation) ? 1 : 0;
    if (operation->intended < sum.warm_from) continue;
    const bool is_error = !waited(history, *operation);
    if (const auto time = waited(history, *operation, Duration::zero()))
      (is_error ? sum.of_errors : sum.latencies).push_back(*time);
  }
  std::vector<Service> services;
  for (auto& [workload, sum] : sums) {
    if (sum.service.operations == 0) continue;
    sum.service.workload = workload;
    if (!sum.latencies.empty()) {
      // The gate's limit is not known yet, so an error counts if it took longer than the answers.
      const auto is_slow = [p99 = exact_quantile(sum.latencies, 0.99)](Duration time) { return time > p99; };
      std::ranges::copy_if(sum.of_errors, std::back_inserter(sum.latencies), is_slow);
      sum.service.p99 = exact_quantile(sum.latencies, 0.99);
    }
    services.push_back(std::move(sum.service));
  }
  return services;
}

}  // namespace chamber
