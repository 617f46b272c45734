#pragma once
// The table for the owner of a platform: what each failure did to it, and what to change.

#include "matrix/result.h"
#include "reports/format/document.h"

namespace chamber {

// One row for each case that ran; those that did not pass come first. False, and no table, unless some case has a
// platform.
bool add_impacts(Document& document, const matrix::MatrixResult& result, std::size_t most_rows);

}  // namespace chamber
