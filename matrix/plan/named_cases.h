// The cases that a matrix asks for by a scenario's exact name, which a plan must never drop. Internal to this folder.
#pragma once

#include <vector>

#include "matrix/plan/selection.h"

namespace chamber::matrix {

struct Spaces {
  const Space& written;  // restricted only by the matrix's `exclude` and `constraints`
  const Space& fitting;  // also without the combinations that cannot work
};

// The rows to add to `chosen`, so that each scenario that `required` or `include` names has a case with each
// combination of the values that are named beside it. Unless `required` selects by scenario, each scenario that the
// axis names and the matrix does not exclude must fit somewhere. A row that `fitting` forbids is a case that is not
// run.
[[nodiscard]] std::vector<Row> missing_named_rows(const Matrix& matrix, const std::vector<Axis>& axes,
                                                  const Spaces& spaces, const std::vector<Row>& chosen);

}  // namespace chamber::matrix
