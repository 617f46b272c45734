// When one kind of operation recovered. A rare kind is too small a share of all operations to make a slice bad.
#pragma once

#include <optional>
#include <span>

#include "harness/check/recovery/recovery.h"
#include "harness/history/history.h"

namespace chamber {

struct RecoveryOfKind {
  std::optional<Instant> bad_until = {};  // none: the kind was never shown to be down
  bool is_back = true;
};

// An operation is bad if it failed or was slow. The kind is down at a bad operation if
// - it starts a run of three or more bad ones that spans a slice, or
// - it starts a window that misses the share beyond chance. A window holds as many operations as the kind's busiest
//   four slices, or twice, four times, ... as many.
// `bad_until` is the end of the run that holds the last such operation. Only later operations count as evidence for an
// operation, so a stray failure does not extend an earlier outage, and one more failure never shortens a recovery.
//
// The kind is not back if its last three operations are bad, or if two or more bad ones after `bad_until` make its last
// window miss the share.
//
// `operations` are those of the kind without the final reads, sorted by intended start.
[[nodiscard]] RecoveryOfKind recovery_of_kind(const History& history, std::span<const Operation* const> operations,
                                              const RecoveryOptions& options);

}  // namespace chamber
