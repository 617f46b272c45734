// The result of a search for people and for CI systems.
#pragma once

#include <filesystem>

#include "harness/explore/report/summary.h"

namespace chamber::explore {

// `run` is what comes before a scenario's path in the command that runs it.
[[nodiscard]] std::string summary_text(const Summary& summary, const std::string& run,
                                       const std::filesystem::path& directory);
[[nodiscard]] std::string summary_html(const Summary& summary);
[[nodiscard]] std::string summary_junit(const Summary& summary);
// A scenario, with the finding's facts as comments.
[[nodiscard]] Result<std::string> finding_file(const Space& space, const Finding& finding);

}  // namespace chamber::explore
