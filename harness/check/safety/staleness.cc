#include "harness/check/safety/staleness.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <unordered_set>

#include "harness/check/evidence.h"
#include "harness/check/exemptions.h"
#include "harness/check/noise/slow_clock.h"
#include "harness/check/safety/key_record.h"
#include "harness/check/safety/missed_writes.h"
#include "harness/check/service/latency.h"
#include "harness/check/windows.h"

namespace chamber {
namespace {

std::vector<const Operation*> acknowledged(const std::vector<const Operation*>& operations) {
  std::vector<const Operation*> ok;
  std::copy_if(operations.begin(), operations.end(), std::back_inserter(ok),
               [](const Operation* operation) { return operation->outcome == Outcome::kOk; });
  return ok;
}

void find_in_lists(const History& history, const KeyRecord& record, std::vector<StaleRead>& stale) {
  std::vector<const Operation*> by_end = acknowledged(record.elements);
  std::stable_sort(by_end.begin(), by_end.end(),
                   [](const Operation* a, const Operation* b) { return a->end < b->end; });
  for (const Operation* read : record.reads) {
    const std::vector<std::int64_t> elements = elements_of(history, *read);
    const auto shown = std::ranges::to<std::unordered_set<std::int64_t>>(elements);
    // It stops at the first that is missing: no more steps than elements that are shown, and one.
    for (const Operation* element : by_end) {
      if (element->end >= read->start) break;
      if (shown.contains(*element->value)) continue;
      stale.push_back({read, element});
      break;
    }
  }
}

void find_in_values(const KeyRecord& record, std::vector<StaleRead>& stale) {
  const ValueTimes values(record);
  const std::vector<const Operation*> writes = acknowledged(record.writes);  // by start
  std::vector<const Operation*> first_end(writes.size());                    // of a write and all behind it
  for (std::size_t i = writes.size(); i-- > 0;) {
    const bool last = i + 1 == writes.size();
    first_end[i] = last || writes[i]->end <= first_end[i + 1]->end ? writes[i] : first_end[i + 1];
  }
  for (const Operation* read : record.reads) {
    const ValueTimes::Times* times = values.find(read->value);
    if (times == nullptr || !times->possible) continue;
    const auto newer = std::partition_point(writes.begin(), writes.end(),
                                            [&](const Operation* write) { return write->start <= times->last_end; });
    if (newer == writes.end()) continue;
    const Operation* missed = first_end[static_cast<std::size_t>(newer - writes.begin())];
    if (missed->end < read->start) stale.push_back({read, missed});
  }
}

// How many reads began later than `age` after a write of their key was acknowledged: only these can show what is older.
std::uint64_t count_that_could_be(Duration age, const KeyRecord& record) {
  Instant first = kNever;
  for (const auto* writes : {&record.elements, &record.writes}) {
    for (const Operation* write : acknowledged(*writes)) first = std::min(first, write->end);
  }
  if (first == kNever) return 0;
  return static_cast<std::uint64_t>(std::count_if(record.reads.begin(), record.reads.end(),
                                                  [&](const Operation* read) { return read->start - first > age; }));
}

// The clock almost stops during faults, so that operations keep their order.
History without_time_of_faults(History history) {
  constexpr double kSpeed = 1e-3;
  std::vector<SlowStretch> stretches;
  for (const Window& fault : disturbing_faults(history)) {
    if (stretches.empty() || fault.from > stretches.back().to) stretches.push_back({fault.from, fault.to, kSpeed});
    stretches.back().to = std::max(stretches.back().to, fault.to);
  }
  SlowClock(std::move(stretches)).apply(history);
  return history;
}

}  // namespace

std::vector<StaleRead> find_stale_reads(const History& history, const std::map<std::uint64_t, KeyRecord>& records) {
  std::vector<StaleRead> stale;
  for (const auto& [number, record] : records) {
    if (record.holds_list()) {
      find_in_lists(history, record, stale);
    } else {
      find_in_values(record, stale);
    }
  }
  std::stable_sort(stale.begin(), stale.end(),
                   [](const StaleRead& a, const StaleRead& b) { return a.read->start < b.read->start; });
  return stale;
}

CheckResult check_staleness(const History& history, const StalenessOptions& options) {
  if (!options.counts_faults) {
    StalenessOptions plain = options;
    plain.counts_faults = true;
    CheckResult result = check_staleness(without_time_of_faults(history), plain);
    for (Violation& violation : result.violations) {  // their times are not on the run's clock
      violation.from = violation.until = std::nullopt;
      violation.operations.clear();
    }
    result.summary += "; time during faults is not counted";
    return result;
  }
  CheckResult result;
  result.check = {"staleness", options.workload};
  const Duration allowed = options.at_most.value_or(Duration::zero());
  std::uint64_t reads = 0;
  const auto records = records_by_key(history, options.workload);
  for (const auto& [number, record] : records) {
    reads += record.reads.size();
    result.operations += count_that_could_be(allowed, record);
    if (const auto why = why_unjudged(history, number, record)) {
      result.summary = *why;
      return result;
    }
  }
  if (result.operations < std::max<std::uint64_t>(1, options.least_operations)) {
    result.summary = fmt::format(
        "of {} reads only {} began more than {} after an acknowledged write and could be too old: too few to judge",
        reads, result.operations, human(allowed));
    if (result.operations > 0) result.undecided = Undecided::kTooShort;
    return result;
  }
  std::vector<StaleRead> stale = find_stale_reads(history, records);
  std::stable_sort(stale.begin(), stale.end(),
                   [](const StaleRead& a, const StaleRead& b) { return a.age() > b.age(); });
  const Duration oldest = stale.empty() ? Duration::zero() : stale.front().age();
  // Of all that could be stale: the 99th percentile is the hundredth part from above.
  const std::size_t hundredth = result.operations / 100;
  const Duration p99 = hundredth < stale.size() ? stale[hundredth].age() : Duration::zero();
  result.summary = fmt::format("{} of {} reads missed an acknowledged write", stale.size(), reads);
  if (!stale.empty()) {
    const bool are_few = !few_requests_remark(0.99, result.operations).empty();
    result.summary += fmt::format("; the worst was {} out of date (p99 {}{})", human(oldest), human(p99),
                                  are_few ? ", from too few reads to be reliable" : "");
  }
  result.summary += fmt::format("; {} of all reads began late enough after a write to test this", result.operations);
  constexpr std::size_t kMostExamples = 3;
  for (const StaleRead& one : stale) {
    add_finding(result, fmt::format("{} old: {}", human(one.age()), history.describe(*one.read)),
                {"missed: " + history.describe(*one.missed)}, kMostExamples);
  }
  result.judgement = Judgement::kPass;
  if (!options.at_most) return result;
  result.budget = Budget{result.check, seconds(*options.at_most), seconds(oldest), "s", options.source, true};
  if (oldest <= allowed) return result;
  result.judgement = Judgement::kFail;
  std::erase_if(stale, [&](const StaleRead& one) { return one.age() <= allowed; });
  const Reads expected = allowed == Duration::zero() ? Reads::kCurrent : Reads::kMayLag;
  add_missed_writes(history, records, stale, expected, ViolationClass::kStale, result);
  if (result.violations.size() == 1 && result.violations.front().type == ViolationClass::kStale) {
    result.violations.front().detail =
        fmt::format("{} of {} reads missed an acknowledged write{}; the worst was {} out of date", stale.size(), reads,
                    expected == Reads::kCurrent ? "" : " for over " + human(allowed), human(oldest));
  }
  return result;
}

}  // namespace chamber
