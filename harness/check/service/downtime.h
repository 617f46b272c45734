// The one definition of downtime, for `outage`, `recovery`, `served_again`, `service restored` and the reports.
//
// Requests are taken by intended start: all together, each kind (kinds.h), the reads, the writes and the probes.
// 1. A request is bad if it failed, or was slow for its baseline (baseline.h). It counts if it lies in a window that
//    misses the share, unless the baseline's rate of stray errors explains the failures around it.
// 2. Three or more that count form a group, which ends where the requests between them span a window.
// 3. A group is down from its first failure until its last is relieved: that request has ended or a later one of its
//    stream was served, and a later one of any kind was served.
// 4. It is also down from the start of each stall for the longest wait in that stall, but not beyond the relief of its
//    last request. So neither a backlog that drains nor one request that hangs on prolongs an outage.
// 5. Slow requests that go on outside the faults, without their waits shrinking, are down for all that time.
// 6. Any other bad request is a stray. It is an outage only if the requests after it were not served in time either.
// 7. Probes are too few for a window, so failures of some of them are joined by the number of probes between them.
// 8. Failures that keep coming above the share are down for all their time, however few a window has (scattered.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/check/verdict.h"
#include "harness/check/windows.h"
#include "harness/history/history.h"

namespace chamber {

inline constexpr Duration kSustainedFor = std::chrono::milliseconds(500);
inline constexpr Duration kDowntimePatience = std::chrono::milliseconds(500);
// The shortest time that shows a lasting state.
inline constexpr Duration kLastingFor = std::chrono::seconds(5);

struct DowntimeRule {
  std::string workload = {};
  Which which = Which::kAll;
  Duration patience = kDowntimePatience;     // a request is slow if it takes this much longer than its kind's fastest
  std::optional<Duration> slower_than = {};  // replaces `patience`: a request with a higher latency counts as failed
  Duration window = kSustainedFor;
  double share = 0.95;
};

struct Outage {
  // From the best to the worst. kUnconfirmed: served from `to` on, but the load ended within a window.
  enum class End : std::uint8_t { kRecovered, kUnconfirmed, kStillDown };

  Instant from;
  Instant to;
  End end = End::kRecovered;
  std::uint64_t failed = 0;  // or were held up
  std::uint64_t held_up = 0;
  std::optional<std::string> kind = {};  // only this kind was down for most of the time; none: any kind
  bool is_slowdown = false;              // by rule 5
  bool is_partial = false;               // by rule 7, for some of its time
  [[nodiscard]] Duration length() const { return to - from; }
  [[nodiscard]] bool was_only_slow() const { return held_up > 0 && failed == held_up; }
};

// The detail of a violation whose outages were all only slow.
inline constexpr std::string_view kServedLate = "every request was served, but late";

// Without the final reads, by intended start.
[[nodiscard]] std::vector<const Operation*> load_in_order(std::vector<const Operation*> operations);

// The periods of every stream, which overlap. `load` comes from load_in_order().
[[nodiscard]] std::vector<Outage> downtime_by_stream(const History& history, const DowntimeRule& rule,
                                                     const std::vector<const Operation*>& load);

// Their union, in order of time. It includes gaps shorter than `window`.
[[nodiscard]] std::vector<Outage> union_of(std::vector<Outage> periods, Duration window);

// Records a violation of the class kDown.
Violation& add_downtime(CheckResult& result, const History& history, const Outage& deciding);

}  // namespace chamber
