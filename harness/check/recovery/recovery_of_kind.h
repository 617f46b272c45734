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
  bool meets_share_after_limit = true;
};

// An operation is bad if it failed or was slow. The kind is down at a bad operation if
// - it starts a run of three or more bad ones that spans a slice, or
// - it starts a window that misses the share beyond chance. A window holds as many operations as the kind's busiest
//   four slices, or twice, four times, ... as many.
// `bad_until` is the end of the run that holds the last such operation. Only later operations count as evidence for an
// operation, so a stray failure does not extend an earlier outage, and one more failure never shortens a recovery.
//
// A rare kind can miss the share without being shown to be down, so a pass needs more. The kind is not back if its last
// three operations are bad, or all since `lifted`, or if it misses the share in its last four slices. It must also meet
// the share from `at_most` after `lifted` on. One bad operation alone never misses a share.
//
// `operations` are those of the kind without the final reads, sorted by intended start.
[[nodiscard]] RecoveryOfKind recovery_of_kind(const History& history, std::span<const Operation* const> operations,
                                              Instant lifted, const RecoveryOptions& options);

}  // namespace chamber
