// What a reader must know to compare a run's times with those of another system: stretched times and old servers.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reports/run/report.h"

namespace chamber {

// kActionable leaves out the end of life of a server that chamber has no supported version of.
enum class Notes : std::uint8_t { kAll, kActionable };

// Whole sentences, for every format of a report. A component lists its old versions in old_versions.yaml, and the
// catalogue of servers has their end of life.
[[nodiscard]] std::vector<std::string> run_notes(const Report& report, Notes which = Notes::kAll);

}  // namespace chamber
