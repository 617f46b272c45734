// Summarises a run on a team's platform for its owner.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "matrix/result.h"

namespace chamber::matrix {

// `result` is a chamber-result/1 with run.platform. Throws nlohmann::json::exception when it has another form.
[[nodiscard]] Impact impact_of(const nlohmann::json& result);

}  // namespace chamber::matrix
