// The recovery and served_again checks, each against a brute-force twin.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include "harness/check/recovery/recovery.h"
#include "harness/check/recovery/served_again.h"
#include "harness/check/service/outage.h"
#include "harness/check/testing/test_service_twins.h"

namespace chamber::service_twins {
namespace {

using std::chrono::milliseconds;

// The operations by which a sparse slice is judged, or those of the slice itself.
Operations window_of(const Operations& slice, const Operations& all, Duration length) {
  Operations earlier;
  Operations later;
  for (const Operation& one : all) {
    if (one.intended <= slice.back().intended && slice.back().intended - one.intended < length) earlier.push_back(one);
    if (one.intended >= slice.front().intended && one.intended - slice.front().intended < length) later.push_back(one);
  }
  if (4 * std::max(earlier.size(), later.size()) < 5 * slice.size()) return slice;
  return later.size() > earlier.size() ? later : earlier;
}

TEST(Recovery, AgreesWithItsTwin) {
  expect_agreement([](Random& random, const History& history) {
    const std::int64_t slice = 1 + static_cast<std::int64_t>(random.below(12));
    const RecoveryOptions options{.workload = "w",
                                  .slower_than = milliseconds(3 + random.below(10)),
                                  .share = 0.5,
                                  .at_most = milliseconds(random.below(30)),
                                  .slice = milliseconds(slice),
                                  .least_operations = random.below(3)};
    std::optional<Instant> lifted;
    for (const Event& event : history.events) {
      if (event.kind == EventKind::kFaultUndo) lifted = std::max(lifted.value_or(event.at), event.at);
    }
    Operations after;
    for (const Operation& operation : chosen(history)) {
      if (lifted && operation.intended >= *lifted && !operation.final) after.push_back(operation);
    }
    const auto slice_of = [&](const Operation& operation) { return (operation.intended - *lifted) / options.slice; };
    const auto count_bad = [&](const Operations& operations) {
      return static_cast<std::size_t>(std::ranges::count_if(operations, [&](const Operation& one) {
        return !was_served(history, one) || one.end - one.intended > options.slower_than;
      }));
    };
    const auto is_bad = [&](const Operations& operations) { return 2 * count_bad(operations) > operations.size(); };
    std::ranges::stable_sort(after, {}, &Operation::intended);
    bool back = true;
    std::int64_t last_bad = -1;
    for (const Operation& one : after) {
      Operations own = after;
      std::erase_if(own, [&](const Operation& other) { return slice_of(other) != slice_of(one); });
      back = (back && !is_bad(own)) || !is_bad(window_of(own, after, options.slice));
      if (!back && is_bad(own)) last_bad = slice_of(one);
    }
    Judgement expected = pass_if((last_bad + 1) * options.slice <= options.at_most);
    // These histories are too short for a kind to miss the share beyond chance, so only its runs count.
    Operations load = chosen(history);
    std::erase_if(load, [](const Operation& one) { return one.final; });
    std::ranges::stable_sort(load, {}, &Operation::intended);
    for (const Function kind : {Function::kRead, Function::kWrite}) {
      Operations own = load;
      if (std::erase_if(own, [&](const Operation& one) { return one.function != kind; }) == 0) continue;
      for (auto first = own.begin(); first != own.end(); ++first) {
        for (auto last = first; last != own.end(); ++last) {
          const Operations run(first, last + 1);
          if (run.size() < 3 || count_bad(run) < run.size()) continue;
          if (last + 1 == own.end()) back = false;
          if (last->intended - first->intended < options.slice) continue;
          if (lifted && last->intended - *lifted > options.at_most) expected = Judgement::kFail;
        }
      }
      if (!lifted || own.empty()) continue;
      std::erase_if(own, [&](const Operation& one) { return one.intended < *lifted; });
      if (!own.empty() && count_bad(own) == own.size()) back = false;
      Operations last = own;
      std::erase_if(last,
                    [&](const Operation& one) { return own.back().intended - one.intended >= 4 * options.slice; });
      std::erase_if(own, [&](const Operation& one) { return one.intended - *lifted < options.at_most; });
      if ((count_bad(last) > 1 && is_bad(last)) || (count_bad(own) > 1 && is_bad(own))) back = false;
    }
    if (expected == Judgement::kPass && !back) expected = Judgement::kInconclusive;
    if (after.empty() || after.size() < options.least_operations) expected = Judgement::kInconclusive;
    return Answers{check_recovery(history, options), expected};
  });
}

// Millisecond by millisecond: quiet is what lies behind a fault, in none, and not behind the last operation.
std::vector<std::pair<Instant, Instant>> quiet_stretches(const History& history) {
  Instant last;
  for (const Operation& operation : chosen(history)) {
    if (!operation.final) last = std::max(last, operation.intended);
  }
  std::vector<std::pair<Instant, Instant>> stretches;
  for (std::int64_t ms = 0; ms < 2 * kLength; ++ms) {
    bool behind = false;
    bool in_fault = false;
    for (const std::string_view fault : kFaults) {
      const auto from = moment_of(history, EventKind::kFaultStart, fault);
      if (!from) continue;
      const Instant to = moment_of(history, EventKind::kFaultEnd, fault).value_or(history.complete_until);
      behind = behind || to <= at_ms(ms);
      in_fault = in_fault || (*from < at_ms(ms + 1) && to > at_ms(ms));
    }
    if (!behind || in_fault || at_ms(ms + 1) > last) continue;
    if (stretches.empty() || stretches.back().second != at_ms(ms)) stretches.emplace_back(at_ms(ms), at_ms(ms));
    stretches.back().second = at_ms(ms + 1);
  }
  return stretches;
}

// What a quiet period shows as failed: not what the next fault met on its way.
bool shown_as_failed(const History& history, const Operation& operation, Instant to, Duration met) {
  const bool starts_a_fault = std::any_of(kFaults.begin(), kFaults.end(), [&](const std::string_view fault) {
    return moment_of(history, EventKind::kFaultStart, fault) == to;
  });
  const bool seen = operation.end < to || to - operation.intended > met;
  return !was_served(history, operation) && operation.intended < to && (!starts_a_fault || seen);
}

// Of the load, not of the reads after it.
bool alike(const Operation& a, const Operation& b) {
  return a.key == b.key && a.function == b.function && !a.final && !b.final;
}

// What stands still with an operation that failed: the failures of the same kind on its key that no success parts from
// it. `all` are by intended start, `at` is one of them.
std::vector<std::size_t> standing_still(const History& history, const Operations& all, std::size_t at) {
  std::vector<std::size_t> with;
  for (std::size_t other = 0; other < all.size(); ++other) {
    bool together = true;
    for (std::size_t i = std::min(at, other); i <= std::max(at, other); ++i) {
      together = together && !(alike(all[i], all[at]) && was_served(history, all[i]));
    }
    if (together && alike(all[other], all[at])) with.push_back(other);
  }
  return with;
}

struct SingleKeys {
  std::set<std::size_t> failures;  // that are not the service's
  bool late = false;
  bool open = false;
};

SingleKeys single_keys(const History& history, const Operations& all, const ServedAgainOptions& options,
                       const std::vector<std::pair<Instant, Instant>>& stretches) {
  SingleKeys single;
  std::map<std::vector<std::size_t>, std::pair<Instant, Instant>> waits;
  for (const auto& [from, to] : stretches) {
    std::set<std::uint64_t> keys;
    std::set<std::uint64_t> late_keys;
    std::vector<std::size_t> late;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (all[i].intended >= from && all[i].intended < to) keys.insert(all[i].key);
      if (all[i].final || all[i].intended <= from + options.within - options.outage.sustained_for) continue;
      if (!shown_as_failed(history, all[i], to, options.met)) continue;
      late.push_back(i);
      late_keys.insert(all[i].key);
    }
    if (late_keys.size() * options.keys_to_one > keys.size()) continue;
    for (const std::size_t at : late) {
      const std::vector<std::size_t> with = standing_still(history, all, at);
      auto& wait = waits.try_emplace(with, std::max(from, all[with.front()].intended), from).first->second;
      wait.second = std::max(wait.second, all[at].intended);
      for (const std::size_t i : with) {
        if (all[i].intended >= from && all[i].intended < to) single.failures.insert(i);
      }
    }
  }
  for (const auto& [with, wait] : waits) {
    single.late = single.late || wait.second - wait.first > *options.one_key_within;
    const Operation& last = all[with.back()];
    const bool ends =
        std::any_of(all.begin() + static_cast<std::ptrdiff_t>(with.back()), all.end(),
                    [&](const Operation& later) { return alike(later, last) && was_served(history, later); });
    single.open = single.open || !ends;
  }
  return single;
}

TEST(ServedAgain, AgreesWithItsTwin) {
  expect_agreement([](Random& random, const History& history) {
    ServedAgainOptions options{.outage = {.workload = "w",
                                          .sustained_operations = 1 + random.below(2),
                                          .sustained_for = milliseconds(random.below(4))},
                               .within = milliseconds(random.below(12)),
                               .met = milliseconds(random.below(8)),
                               .keys_to_one = 1 + random.below(3)};
    if (random.chance(0.5)) options.one_key_within = milliseconds(random.below(20));
    Operations all = chosen(history);
    std::stable_sort(all.begin(), all.end(),
                     [](const Operation& a, const Operation& b) { return a.intended < b.intended; });
    std::vector<std::pair<Instant, Instant>> stretches = quiet_stretches(history);
    std::erase_if(stretches, [&](const auto& stretch) {
      const auto in_it = [&](const Operation& o) { return o.intended >= stretch.first && o.intended < stretch.second; };
      return stretch.second - stretch.first <= options.within || std::none_of(all.begin(), all.end(), in_it);
    });
    const SingleKeys single = options.one_key_within ? single_keys(history, all, options, stretches) : SingleKeys();
    std::vector<const Operation*> service;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (!single.failures.contains(i)) service.push_back(&all[i]);
    }
    bool good = !single.late;
    for (const auto& [from, to] : stretches) {
      for (const Outage& each : find_downtime(history, options.outage, service)) {
        bool seen = each.from < from;
        for (const Operation* operation : service) {
          seen = seen || (operation->intended >= each.from && shown_as_failed(history, *operation, to, options.met));
        }
        const bool reaches_in = seen && each.from < to && each.to > from;
        if (reaches_in && std::min(each.to, to) - from > options.within) good = false;
      }
    }
    Judgement expected = stretches.empty() ? Judgement::kInconclusive : pass_if(good);
    if (expected == Judgement::kPass && single.open) expected = Judgement::kInconclusive;
    return Answers{check_served_again(history, options), expected};
  });
}

}  // namespace
}  // namespace chamber::service_twins
