#include "harness/check/recovery/recovery_of_kind.h"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "harness/check/service/beyond_chance.h"
#include "harness/check/windows.h"

namespace chamber {
namespace {

constexpr std::size_t kLeastRun = 3;
constexpr int kSlicesPerWindow = 4;

std::size_t most_within(std::span<const Operation* const> operations, Duration length) {
  std::size_t most = 0;
  for (std::size_t first = 0, last = 0; last < operations.size(); ++last) {
    while (operations[last]->intended - operations[first]->intended >= length) ++first;
    most = std::max(most, last - first + 1);
  }
  return most;
}

// `bad` are positions among `all` operations, and each window starts with the first of them. A window that the end of
// the load cuts short still counts as `least` operations.
bool starts_bad_window(std::span<const std::size_t> bad, std::size_t all, std::size_t least, double share) {
  const std::size_t left = std::max(least, all - bad.front());
  for (std::size_t length = least; length < 2 * left; length *= 2) {
    const auto count = static_cast<std::size_t>(std::ranges::lower_bound(bad, bad.front() + length) - bad.begin());
    if (beyond_chance(count, std::min(length, left), 1 - share)) return true;
  }
  return false;
}

// The operations from some instant to the end of the load.
struct Tail {
  std::size_t all = 0;
  std::size_t bad = 0;

  [[nodiscard]] bool meets(double share) const {
    return bad <= 1 || static_cast<double>(all - bad) >= share * static_cast<double>(all);
  }
};

Tail tail_from(Instant from, std::span<const Operation* const> operations, std::span<const std::size_t> bad) {
  const auto first = static_cast<std::size_t>(std::ranges::lower_bound(operations, from, {}, &Operation::intended) -
                                              operations.begin());
  return {.all = operations.size() - first,
          .bad = static_cast<std::size_t>(bad.end() - std::ranges::lower_bound(bad, first))};
}

}  // namespace

RecoveryOfKind recovery_of_kind(const History& history, std::span<const Operation* const> operations, Instant lifted,
                                const RecoveryOptions& options) {
  std::vector<std::size_t> bad;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (!served(history, *operations[i]) || latency(*operations[i]) > options.slower_than) bad.push_back(i);
  }
  const std::size_t least = most_within(operations, kSlicesPerWindow * options.slice);
  RecoveryOfKind result;
  std::size_t run_end = 0;
  for (std::size_t i = bad.size(); i-- > 0;) {
    if (i + 1 == bad.size() || bad[i + 1] != bad[i] + 1) run_end = bad[i];
    const Instant until = operations[run_end]->intended;
    const bool is_long_run = run_end - bad[i] + 1 >= kLeastRun && until - operations[bad[i]]->intended >= options.slice;
    if (!is_long_run && !starts_bad_window(std::span(bad).subspan(i), operations.size(), least, options.share))
      continue;
    result.bad_until = until;
    break;
  }
  const Tail since_lifted = tail_from(lifted, operations, bad);
  const Instant last_slices = operations.back()->intended - kSlicesPerWindow * options.slice + Duration(1);
  const bool ends_in_run = bad.size() >= kLeastRun && bad[bad.size() - kLeastRun] == operations.size() - kLeastRun;
  const bool is_never_good = since_lifted.all > 0 && since_lifted.bad == since_lifted.all;
  result.is_back =
      !ends_in_run && !is_never_good && tail_from(std::max(lifted, last_slices), operations, bad).meets(options.share);
  result.meets_share_after_limit = tail_from(lifted + options.at_most, operations, bad).meets(options.share);
  return result;
}

}  // namespace chamber
