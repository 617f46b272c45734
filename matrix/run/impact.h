// Summarises a run for the owner of the platform.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "harness/result/run_result.h"
#include "matrix/result.h"

namespace chamber::matrix {

// `result` is a chamber-result/1. Throws nlohmann::json::exception when it has another form.
[[nodiscard]] Impact impact_of(const RunResult& result);

}  // namespace chamber::matrix
