// The table for the owner of a platform: what each failure did to it, and what to change.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "matrix/result.h"

namespace chamber {

inline constexpr std::array<std::string_view, 5> kImpactColumns = {"Failure", "What clients saw", "Downtime",
                                                                   "Data lost", "What to change"};

struct ImpactRow {
  const matrix::CaseResult* test;
  std::string title;  // the scenario, and the values of the other axes that vary
  std::array<std::vector<std::string>, kImpactColumns.size()> columns;  // the lines of each
};

// One row for each case that ran; those that did not pass come first. Empty unless some case has a platform.
[[nodiscard]] std::vector<ImpactRow> impact_rows(const matrix::MatrixResult& result);

}  // namespace chamber
