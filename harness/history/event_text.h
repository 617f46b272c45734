// The words for an event, on the timeline, in evidence and in an export. No program reads them.
#pragma once

#include <string>
#include <vector>

#include "harness/history/event.h"

namespace chamber {

// Both are empty for an event that is only data, such as a sample.
struct EventText {
  std::string subject = {};
  std::string detail = {};
};

[[nodiscard]] EventText event_text(const Event& event);
[[nodiscard]] std::string event_detail(const Event& event);

// Empty unless the timeline marks it. Faults, roles, alerts and loads have lanes of their own there.
[[nodiscard]] std::string timeline_mark(const Event& event);

// "vault-0, vault-1"
[[nodiscard]] std::string comma_list(const std::vector<std::string>& names);
// For an item of AlertChange::about.
[[nodiscard]] std::string alert_target_text(const std::string& about);

struct ClientLimit;
// "94 clients were connected at once, and the next was refused"
[[nodiscard]] std::string served_clients_text(const ClientLimit& limit);

}  // namespace chamber
