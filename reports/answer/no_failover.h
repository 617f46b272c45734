// What the answer says when a leader was back before anything replaced it.
#pragma once

#include <string>

#include "reports/run/report.h"

namespace chamber {

// With what to write. Empty if each leader that was lost was replaced, or if `roles_kept` asks that it stays.
[[nodiscard]] std::string no_failover_sentences(const Report& report);

}  // namespace chamber
