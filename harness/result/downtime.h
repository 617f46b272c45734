// The one answer to "how long was it down?".
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/result/data_loss.h"
#include "harness/result/timeline.h"

namespace chamber {

struct DowntimePart {
  std::string phase;  // "detection"
  double seconds = 0;
};

// The longest outage of one workload in one run, and the writes that it lost.
struct Downtime {
  std::string workload;
  double seconds = 0;
  bool ended = true;  // false: the load ended first, so it lasted at least that long
  std::optional<double> limit_s = {};
  bool met_limit = false;
  std::vector<DowntimePart> parts = {};
  std::optional<std::uint64_t> lost_writes = {};  // none: no check could tell
  std::optional<LossState> data_loss = {};        // none: the result is from before 0.8.0
  std::string at_least_because = {};              // see OutageSpan
  std::vector<Loss> losses = {};
  std::optional<double> rpo_s = {};  // of the stack

  // The test itself limited the figure. It then reads "at least", and meets no rule of a gate.
  [[nodiscard]] bool is_lower_bound() const { return !ended || !at_least_because.empty(); }
  [[nodiscard]] bool loss_is_lower_bound() const { return std::ranges::any_of(losses, &Loss::at_least); }
};

[[nodiscard]] Downtime downtime(const Verdict& verdict, const WorkloadTimeline& workload);

// Null when the workload had no outage.
[[nodiscard]] const OutageSpan* longest_outage(const WorkloadTimeline& workload);

[[nodiscard]] document::Shape<DowntimePart> downtime_part_shape();
[[nodiscard]] document::Shape<Downtime> downtime_shape();

}  // namespace chamber
