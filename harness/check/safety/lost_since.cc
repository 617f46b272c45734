#include "harness/check/safety/lost_since.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <unordered_set>

#include "harness/check/enough_seen.h"
#include "harness/check/safety/key_record.h"
#include "harness/check/violations.h"
#include "harness/check/windows.h"

namespace chamber {
namespace {

using Operations = std::vector<const Operation*>;

// Both add to `lost`, and say whether it was seen what the fault left of the key.
bool find_lost_elements(const History& history, const KeyRecord& record, const Window& fault, Operations& lost) {
  if (record.reads.empty() || !record.removals.empty()) return false;
  const Operation& last = *record.reads.back();
  if (!last.final || last.start < fault.to || (last.value && last.payload_size == 0)) return false;
  const auto shown = history.payload_of(last);
  const std::unordered_set<std::int64_t> there(shown.begin(), shown.end());
  for (const Operation* const added : record.elements) {
    if (added->outcome == Outcome::kOk && added->end < last.start && !there.contains(*added->value))
      lost.push_back(added);
  }
  return true;
}

bool find_lost_writes(const KeyRecord& record, const Window& fault, Operations& lost) {
  Operations acknowledged = record.writes;
  std::erase_if(acknowledged, [](const Operation* write) { return write->outcome != Outcome::kOk; });
  std::ranges::sort(acknowledged, {}, &Operation::end);
  auto next = acknowledged.begin();
  std::multimap<Instant, const Operation*> standing;  // acknowledged before the read, by their start
  const ValueTimes times(record);
  bool seen = false;
  for (const Operation* const read : record.reads) {
    for (; next != acknowledged.end() && (*next)->end < read->start; ++next) standing.emplace((*next)->start, *next);
    const ValueTimes::Times* const shown = times.find(read->value);
    if (shown == nullptr || read->end < fault.from) continue;
    auto undone = standing.upper_bound(shown->last_end);
    seen = seen || undone != standing.end() || (read->start > fault.to && shown->last_end < fault.from);
    for (; undone != standing.end(); undone = standing.erase(undone)) lost.push_back(undone->second);
  }
  return seen;
}

}  // namespace

CheckResult check_lost_since(const History& history, const LostSinceOptions& options) {
  CheckResult result;
  result.check = "lost_since " + options.workload;
  const std::vector<Window> faults = fault_windows(history, options.fault);
  if (faults.size() != 1) {
    result.summary = fmt::format("the check needs exactly one {}, but there were {}", options.fault, faults.size());
    return result;
  }
  const Window& fault = faults.front();
  Operations lost;
  std::uint64_t keys = 0;
  std::uint64_t seen = 0;
  Instant first = fault.from;
  for (const auto& [key, record] : records_by_key(history, options.workload)) {
    const bool looked =
        record.holds_list() ? find_lost_elements(history, record, fault, lost) : find_lost_writes(record, fault, lost);
    const std::uint64_t before = result.operations;
    for (const Operation* const change : record.holds_list() ? record.elements : record.writes) {
      if (change->outcome != Outcome::kOk || change->end > fault.from) continue;
      ++result.operations;
      first = std::min(first, change->end);
    }
    keys += result.operations > before ? 1 : 0;
    seen += result.operations > before && looked ? 1 : 0;
  }
  std::ranges::sort(lost, {}, &Operation::end);
  for (const Operation* write : lost) add_violation(result, ViolationClass::kLost, history, {{"lost: ", write}});
  const Duration since = lost.empty() ? Duration() : std::max(Duration(), fault.from - lost.front()->end);
  result.summary =
      fmt::format("the last {} before {} are lost: {} of {} acknowledged; {} of {} keys were seen after it",
                  human(since), fault.what, lost.size(), result.operations, seen, keys);
  if (!lost.empty()) result.evidence.push_back("the oldest lost write: " + history.describe(*lost.front()));
  if (!lost.empty() && lost.back()->start > fault.to) {
    result.judgement = Judgement::kFail;
    result.evidence.push_back("lost, although written after the fault: " + history.describe(*lost.back()));
  } else if (since <= options.at_most && seen_too_little(seen, keys)) {
    result.summary += kSeenTooLittle;
  } else if (fault.from - first <= options.at_most) {
    result.summary += "; no write is older than the limit, so even a total loss would pass";
  } else {
    result.judgement = since <= options.at_most ? Judgement::kPass : Judgement::kFail;
    result.budget = Budget{result.check, seconds(options.at_most), seconds(since), "s", "scenario"};
  }
  return result;
}

}  // namespace chamber
