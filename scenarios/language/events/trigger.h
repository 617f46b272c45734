// How the faults of a scenario depend on events and on each other.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "scenarios/language/events/relative_target.h"
#include "scenarios/language/scenario.h"

namespace chamber::language {

// The key of its map: "start_of".
[[nodiscard]] const char* trigger_key(Trigger::Kind kind);
// As a scenario writes it, in flow style.
[[nodiscard]] std::string to_text(const Trigger& trigger);

// Those of `when` and `until` that it has.
[[nodiscard]] std::vector<Located<Trigger>> triggers_of(const FaultEntry& fault);
[[nodiscard]] bool has_trigger(const FaultEntry& fault);

// A load counts as served when none of its requests has failed or waited for this long.
inline constexpr Duration kServedAfter = std::chrono::seconds(5);
[[nodiscard]] bool lasts_until_served(const FaultEntry& fault);

// Among the members of a target.
[[nodiscard]] std::vector<RelativeTarget> relative_targets_in(const std::string& target);
// In its `target` and its `to`.
[[nodiscard]] std::vector<RelativeTarget> relative_targets_of(const FaultEntry& fault);

// The components whose nodes the event can come from.
[[nodiscard]] std::set<std::string> components_of(const Trigger& trigger, const std::vector<FaultEntry>& faults);

// Null when no fault has this `as`.
[[nodiscard]] const FaultEntry* fault_named(const std::vector<FaultEntry>& faults, const std::string& name);

// The indexes in `kept` and those of the faults that they name, directly or not, in ascending order.
[[nodiscard]] std::vector<std::size_t> with_needed_faults(const std::vector<FaultEntry>& faults,
                                                          std::vector<std::size_t> kept);

}  // namespace chamber::language
