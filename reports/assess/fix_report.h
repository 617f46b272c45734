#pragma once
// The part of an assessment's report that is about the fixes.

#include <nlohmann/json_fwd.hpp>

#include "reports/assess/assess_report.h"

namespace chamber {

// Whether --try-fixes would try anything.
[[nodiscard]] bool has_fix_to_try(const Assessment& all);
void add_trials(Document& document, const Assessment& all);
[[nodiscard]] nlohmann::json trials_json(const std::vector<FixTrial>& trials);

}  // namespace chamber
