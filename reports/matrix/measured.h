// "Measured" is the label of a run that passed although it had an outage, because no check limits that outage. It is
// no verdict: files for programs say "passed".
#pragma once

#include <string_view>

#include "harness/check/verdict.h"
#include "harness/result/timeline.h"
#include "matrix/result.h"

namespace chamber {

inline constexpr std::string_view kMeasuredReason = "measured: an outage had no limit";

// Of a run that passed.
[[nodiscard]] bool has_unlimited_outage(const Verdict& verdict, const Timeline& timeline);

[[nodiscard]] bool is_only_measured(const matrix::Attempt& attempt);
[[nodiscard]] bool is_only_measured(const matrix::CaseResult& test);
// It passed, and comes from `chamber measure`, or has a measured case and no limit on downtime at all.
[[nodiscard]] bool is_only_measured(const matrix::MatrixResult& result);

// Its status, for people.
[[nodiscard]] std::string_view status_label(const matrix::CaseResult& test);

}  // namespace chamber
