#include "harness/check/baseline/baseline.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "harness/check/baseline/beyond_chance.h"
#include "harness/check/exemptions.h"
#include "harness/check/service/latency.h"

namespace chamber {
namespace {

std::vector<Duration> answer_times(RequestSpan answered) {
  std::vector<Duration> times;
  times.reserve(answered.size());
  for (const Operation* one : answered) times.push_back(one->end - one->start);
  return times;
}

// A stall must not excuse itself. Its requests are answered together, whereas in a wide distribution a slow request is
// often followed by a fast one that ends at another time.
Duration spread_of(RequestSpan answered) {
  std::vector<Duration> times = answer_times(answered);
  Duration steepest_drop{};
  for (std::size_t i = 1; i < answered.size(); ++i) {
    const Duration apart = std::chrono::abs(answered[i]->end - answered[i - 1]->end);
    steepest_drop = std::max(steepest_drop, std::min(times[i - 1] - times[i], apart));
  }
  const Duration range = exact_quantile(times, 0.99) - exact_quantile(times, 0);
  // A few samples show only a part of the range.
  return std::min(range * 3 / 2 + range * 6 / std::ssize(answered), 8 * steepest_drop);
}

// Fisher's exact test: the chance that so few of all the failures fall into the baseline, if both have the same rate.
double chance_of_split(FailureCount later, FailureCount baseline) {
  const auto log_choose = [](std::uint64_t n, std::uint64_t k) {
    const auto log_factorial = [](std::uint64_t x) {
      int sign = 0;
      return lgamma_r(static_cast<double>(x) + 1, &sign);
    };
    return log_factorial(n) - log_factorial(k) - log_factorial(n - k);
  };
  const std::uint64_t failed = later.failed + baseline.failed;
  const double all_ways = log_choose(later.all + baseline.all, failed);
  double chance = 0;
  for (std::uint64_t early = failed - std::min(failed, later.all); early <= baseline.failed; ++early)
    chance += std::exp(log_choose(baseline.all, early) + log_choose(later.all, failed - early) - all_ways);
  return chance;
}

}  // namespace

Instant end_of_baseline(const History& history) {
  const std::vector<FaultRecord> faults = disturbing_records(history);
  return faults.empty() ? kNever : faults.front().from;
}

std::vector<const Operation*> ended_by(Instant end, RequestSpan requests) {
  std::vector<const Operation*> early;
  for (const Operation* one : requests) {
    if (one->intended > end) break;
    if (one->end <= end) early.push_back(one);
  }
  return early;
}

FailureCount count_failures(const History& history, RequestSpan requests) {
  FailureCount count{.all = requests.size()};
  for (const Operation* one : requests) count.failed += served(history, *one) ? 0 : 1;
  return count;
}

std::vector<const Operation*> without_repeated_failures(const History& history, RequestSpan requests) {
  std::map<std::pair<Function, std::uint16_t>, bool> is_failing;
  std::vector<const Operation*> kept;
  for (const Operation* one : requests) {
    const bool failed = !served(history, *one);
    const bool failed_before = std::exchange(is_failing[{one->function, one->label}], failed);
    if (!failed || !failed_before) kept.push_back(one);
  }
  return kept;
}

double stray_error_rate(const History& history, RequestSpan baseline) {
  constexpr double kMost = 0.05;
  constexpr double kMostUnseen = 0.005;
  if (baseline.size() < kLeastBaseline) return 0;
  const FailureCount count = count_failures(history, without_repeated_failures(history, baseline));
  const auto failed = static_cast<double>(count.failed);
  const double plausible = (failed + 2 * std::sqrt(failed) + 2) / static_cast<double>(count.all);
  return std::min(plausible, count.failed == 0 ? kMostUnseen : kMost);
}

double chance_of(FailureCount count, double rate) {
  if (rate <= 0 || rate >= 1) return count.share() == rate ? 1 : 0;
  const auto term = [](double seen, double expected) { return seen == 0 ? 0 : seen * std::log(seen / expected); };
  return std::exp(-static_cast<double>(count.all) * (term(count.share(), rate) + term(1 - count.share(), 1 - rate)));
}

bool clearly_exceeds(FailureCount later, FailureCount baseline) {
  constexpr double kSignificance = 0.02;
  const double tolerated = std::min(1.0, 1.5 * baseline.share() + 0.005);
  return beyond_chance(later.failed, later.all, tolerated) && chance_of_split(later, baseline) < kSignificance;
}

UsualLatency usual_latency(RequestSpan answered) {
  constexpr std::size_t kLeastForSpread = 3;
  constexpr std::size_t kForTwoMoreParts = 60;
  std::vector<Duration> times = answer_times(answered);
  UsualLatency usual{.median = exact_quantile(times, 0.5), .p90 = exact_quantile(times, 0.9)};
  if (answered.size() < kLeastForSpread) return usual;
  // The median of up to five parts, because one bad stretch is not usual.
  const std::size_t parts = std::min<std::size_t>(5, 1 + 2 * (answered.size() / kForTwoMoreParts));
  const std::size_t each = answered.size() / parts;
  std::vector<Duration> spreads;
  for (std::size_t i = 0; i < parts; ++i) spreads.push_back(spread_of(answered.subspan(i * each, each)));
  usual.spread = exact_quantile(spreads, 0.5);
  return usual;
}

}  // namespace chamber
