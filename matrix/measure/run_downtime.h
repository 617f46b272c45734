// The downtime and the lost writes of one run.
#pragma once

#include "matrix/result.h"

namespace chamber::matrix {

// Fills in Facts::downtimes, Facts::missed_only_limits and a note of data sizes from a chamber-result/1. Throws
// nlohmann::json::exception when it has another form.
void add_downtimes(const nlohmann::json& result, Facts& facts);

[[nodiscard]] document::Shape<DowntimePart> downtime_part_shape();
[[nodiscard]] document::Shape<Downtime> downtime_shape();

}  // namespace chamber::matrix
