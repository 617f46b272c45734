#include "harness/check/recovery/recovery.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>
#include <string_view>
#include <vector>

#include "harness/check/evidence.h"
#include "harness/check/exemptions.h"
#include "harness/check/recovery/recovery_of_kind.h"
#include "harness/check/windows.h"

namespace chamber {
namespace {

struct Slice {
  std::uint64_t all = 0;
  std::uint64_t failed = 0;
  std::uint64_t slow = 0;
  Duration longest{};
};

using SortedOperations = std::span<const Operation* const>;  // by intended start

SortedOperations within(SortedOperations all, Instant from, Duration length) {
  return {std::ranges::lower_bound(all, from, {}, &Operation::intended),
          std::ranges::lower_bound(all, from + length, {}, &Operation::intended)};
}

// Where the load ends, pauses or resumes, a slice can hold so few operations that one of them would decide.
SortedOperations widened(SortedOperations all, SortedOperations slice, Duration length) {
  const SortedOperations earlier = within(all, slice.back()->intended - length + Duration(1), length);
  const SortedOperations later = within(all, slice.front()->intended, length);
  const SortedOperations fuller = later.size() > earlier.size() ? later : earlier;
  return 4 * fuller.size() >= 5 * slice.size() ? fuller : slice;
}

Slice count(const History& history, SortedOperations operations, Duration slower_than) {
  Slice slice{.all = operations.size()};
  for (const Operation* operation : operations) {
    if (operation->end != kNever) slice.longest = std::max(slice.longest, latency(*operation));
    if (!served(history, *operation)) {
      ++slice.failed;
    } else if (latency(*operation) > slower_than) {
      ++slice.slow;
    }
  }
  return slice;
}

bool is_bad(const Slice& slice, double share) {
  const double good = static_cast<double>(slice.all - slice.failed - slice.slow);
  return good < share * static_cast<double>(slice.all);
}

}  // namespace

CheckResult check_recovery(const History& history, const RecoveryOptions& options) {
  CheckResult result;
  result.check = fmt::format("recovery {}", options.workload);
  const auto undone = std::find_if(history.events.rbegin(), history.events.rend(), [&](const Event& event) {
    return event.kind == EventKind::kFaultUndo && !only_observes(history, event.subject);
  });
  if (undone == history.events.rend()) {
    result.summary = "no fault was undone";
    return result;
  }
  const Instant lifted = undone->at;
  std::vector<const Operation*> all = operations_of(history, options.workload);
  std::erase_if(all, [](const Operation* operation) { return operation->final; });
  std::ranges::stable_sort(all, {}, &Operation::intended);
  const SortedOperations after(std::ranges::lower_bound(all, lifted, {}, &Operation::intended), all.end());
  result.operations = after.size();
  if (result.operations < std::max<std::uint64_t>(1, options.least_operations)) {
    result.summary = fmt::format("{} operations after the fault are too few to judge", result.operations);
    return result;
  }
  Duration observed{};
  Slice sum;
  bool back = true;
  for (std::size_t next = 0; next < after.size();) {
    const Duration from = (after[next]->intended - lifted) / options.slice * options.slice;
    const SortedOperations own = within(after, lifted + from, options.slice);
    next += own.size();
    const Slice slice = count(history, own, options.slower_than);
    sum.failed += slice.failed;
    sum.slow += slice.slow;
    const bool is_good = !is_bad(slice, options.share);
    if (back && is_good) continue;
    back = !is_bad(count(history, widened(after, own, options.slice), options.slower_than), options.share);
    if (back || is_good) continue;
    observed = from + options.slice;
    add_finding(result, fmt::format("{} after it: {} of {} failed, {} were slow, the longest took {}", human(from),
                                    slice.failed, slice.all, slice.slow, human(slice.longest)));
  }
  auto kinds = by_kind(all);
  if (kinds.size() == 1) kinds.clear();  // the slices have judged it
  std::vector<std::string_view> missing_share;
  for (const auto& [kind, own] : kinds) {
    const auto [bad_until, is_back, meets_share_after_limit] = recovery_of_kind(history, own, lifted, options);
    if (!meets_share_after_limit) missing_share.push_back(to_string(kind));
    if (bad_until && *bad_until - lifted > observed) {
      observed = *bad_until - lifted;
      result.evidence.push_back(
          fmt::format("{} operations failed or were slow until {} after it", to_string(kind), human(observed)));
    }
    if (is_back) continue;
    back = false;
    result.evidence.push_back(
        fmt::format("{} operations still failed or were slow when the load ended", to_string(kind)));
  }
  result.budget = Budget{result.check, seconds(options.at_most), seconds(observed), "s", options.source, true};
  result.summary = fmt::format(
      "recovered {} after the fault was removed; until the end of the load {} operations failed and {} took longer "
      "than {}",
      human(observed), sum.failed, sum.slow, human(options.slower_than));
  if (!back) result.summary = "not recovered when the load ended; " + result.summary;
  if (observed > options.at_most) {
    result.judgement = Judgement::kFail;
  } else if (!missing_share.empty()) {
    result.judgement = Judgement::kInconclusive;
    result.summary += fmt::format("; {} operations missed the share after the limit, but chance could explain that",
                                  fmt::join(missing_share, " and "));
  } else {
    result.judgement = back ? Judgement::kPass : Judgement::kInconclusive;
  }
  return result;
}

}  // namespace chamber
