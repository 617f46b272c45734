// How a service behaved before the first fault. "Healthy" means as good as that.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "harness/history/history.h"

namespace chamber {

// By intended start.
using RequestSpan = std::span<const Operation* const>;

// The start of the first fault. Without one it is kNever, and the whole run is the baseline.
[[nodiscard]] Instant end_of_baseline(const History& history);
[[nodiscard]] std::vector<const Operation*> ended_by(Instant end, RequestSpan requests);

// A workload with fewer requests in its baseline has no usual error rate.
inline constexpr std::size_t kLeastBaseline = 30;

struct FailureCount {
  std::uint64_t all = 0;
  std::uint64_t failed = 0;

  [[nodiscard]] double share() const { return all == 0 ? 0 : static_cast<double>(failed) / static_cast<double>(all); }
};
[[nodiscard]] FailureCount count_failures(const History& history, RequestSpan requests);

// Keeps only the first of each kind's failures in a row, so that an outage does not look like an error rate.
[[nodiscard]] std::vector<const Operation*> without_repeated_failures(const History& history, RequestSpan requests);

// The highest rate of stray errors that fits this baseline, up to 5 %. Zero if the baseline is too short.
[[nodiscard]] double stray_error_rate(const History& history, RequestSpan baseline);

// Chernoff's bound on the chance that independent errors at `rate` give a count this far from it, in its direction.
[[nodiscard]] double chance_of(FailureCount count, double rate);

// Whether the later rate is higher by more than chance, and by enough to matter.
[[nodiscard]] bool clearly_exceeds(FailureCount later, FailureCount baseline);

// The time from sending a request to its answer.
struct UsualLatency {
  Duration median{};
  Duration p90{};
  Duration spread{};  // how much longer than the fastest a request can take in good health
};
[[nodiscard]] UsualLatency usual_latency(RequestSpan answered);

}  // namespace chamber
