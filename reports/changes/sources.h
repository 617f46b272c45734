// The texts that "What changed" is made from.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "reports/changes/pattern_counts.h"
#include "reports/run/report.h"

namespace chamber {

// The servers' logs and chamber's own, each in one pass. Returns a sentence for each reason that some are left out.
[[nodiscard]] std::vector<std::string> count_logs(const History& history, const std::filesystem::path& folder,
                                                  const RunRecord& record, PatternCounts& counts);

// The errors in the output of steps, and those of chamber's own requests.
void count_history(const History& history, const Report& report, PatternCounts& counts);

}  // namespace chamber
