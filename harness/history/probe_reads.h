// A probe that read the workload's data keeps the answer, so that checks can judge what new clients see.
#pragma once

#include <string_view>

#include "harness/history/history.h"

namespace chamber {

// The label of such a probe. Its key, value and payload are those of a read.
inline constexpr std::string_view kProbeRead = "probe";

// The history with these probes among its reads.
[[nodiscard]] History with_probe_reads(History history);

}  // namespace chamber
