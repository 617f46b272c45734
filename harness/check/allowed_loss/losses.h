// The one list of a workload's losses. `lost_since`, `rpo`, the answer, `measure` and the gate all read it.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/check/safety/write_lives.h"
#include "harness/check/verdict.h"
#include "harness/check/windows.h"

namespace chamber {

// A failover, or a restore, can end this long after its fault.
inline constexpr Duration kLossAftermath = std::chrono::seconds(5);

// Of a `lost_since` check.
struct LossLimit {
  std::string fault;  // its kind, such as "platform.rebuild", or its name
  Duration at_most{};
  std::optional<std::size_t> index = {};  // in the plan, of a fault that is given by name

  [[nodiscard]] bool is_of(const FaultRecord& one) const { return index ? one.index == index : one.kind == fault; }
};

// A step that restores the state at an earlier one. Both are indexes into the plan's faults.
struct StepRollback {
  std::size_t to;
  std::size_t by;
};

// What a plan says about the losses of one workload.
struct LossRules {
  std::string workload;
  std::vector<LossLimit> limits = {};
  std::optional<Duration> rpo = {};
  std::vector<StepRollback> steps = {};
  std::string restore = {};  // the kind of action that takes writes back
  // The faults that make replicas lag, by index in the plan, each with the most lag that it can cause.
  std::map<std::size_t, Duration> lags = {};

  // How many seconds of writes this fault may lose. Nothing: no write at all, unless it is a restore.
  [[nodiscard]] std::optional<Duration> allowed(const FaultRecord& fault) const;
  [[nodiscard]] bool is_restore(const FaultRecord& fault) const;
};

struct MeasuredLoss {
  std::optional<FaultRecord> cause;
  std::vector<WriteLife> writes;  // by acknowledgement; at least one

  [[nodiscard]] Instant oldest() const { return writes.front().write.end; }
  [[nodiscard]] Instant newest() const { return writes.back().write.end; }
  // A primary that is cut off can go on acknowledging writes, so the loss may reach into its fault.
  [[nodiscard]] Duration length() const { return std::max(newest(), cause ? cause->from : newest()) - oldest(); }
  // The steps of a transaction count once.
  [[nodiscard]] std::uint64_t count() const;
  [[nodiscard]] Loss figures(const History& history, const LossRules& rules) const;
};

// One for each fault that lost writes, and one for all that no fault explains. The oldest is first. `lives` are the
// workload's write_lives().
[[nodiscard]] std::vector<MeasuredLoss> measure_losses(const History& history, const std::vector<WriteLife>& lives,
                                                       const LossRules& rules);

// For the verdict. It measures only if one of these results has seen a loss or a restore, since a stale read from a
// standby looks like a loss too.
[[nodiscard]] LossList list_losses(const History& history, const LossRules& rules,
                                   const std::vector<CheckResult>& results);

}  // namespace chamber
