// Whether who watches the platform by its metrics is told of each harm in time, of nothing else, and of its end.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/check/verdict.h"
#include "harness/history/history.h"
#include "harness/history/notes.h"

namespace chamber {

// An alert stands in a history as a role (EventKind::kRoleChange): this and its name are the subject, the nodes that it
// is about the detail, or kAboutNoNode.
inline constexpr std::string_view kAlertRole = "alert ";
inline constexpr std::string_view kAboutNoNode = "the platform";

// The subjects of the notes at the first poll that failed, and at the next one that succeeded.
inline constexpr std::string_view kAlertsUnreadable = "alerts unreadable";
inline constexpr std::string_view kAlertsReadable = "alerts readable";

struct AlertedOptions {
  std::string fault;            // its kind: "kill"
  std::vector<std::string> by;  // the alerts that may be given for it
  Duration within{};
  Duration clears_within{};
};

// Looks at every fault of that kind: one of the alerts must be given for it. An alert that is about nodes counts for a
// fault of one of these. inconclusive without such a fault, or where nobody looked for long enough.
[[nodiscard]] CheckResult check_alerted(const History& history, const AlertedOptions& options);

// fail names each alert that is given when none of these faults explains it.
[[nodiscard]] CheckResult check_no_other_alert(const History& history, const std::vector<AlertedOptions>& expected);

}  // namespace chamber
