// Short names of cases for people. Files, JSON and gate rules have the whole ID.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "matrix/result.h"

namespace chamber {

// A name is the ID without the axes that have one value in all cases: "steady-state" for
// "production.complete.kind.complete.steady-state". It always has the scenario, and no two cases get the same name.
class CaseNames {
 public:
  CaseNames() = default;  // keeps whole IDs
  explicit CaseNames(const matrix::Plan& plan);
  explicit CaseNames(const matrix::MatrixResult& result);

  [[nodiscard]] std::string of(const std::string& id) const;
  // "All cases have environment production, substrate kind." Empty if the names are the whole IDs.
  [[nodiscard]] std::string shared_text() const;

 private:
  template <typename Cases>
  void find_shared(const std::vector<std::string>& axes, const Cases& cases);

  std::set<std::size_t> omitted_;    // positions among the parts of an ID
  std::vector<std::string> shared_;  // "environment production"
};

// The positions of the axes that have more than one value among the cases.
[[nodiscard]] std::vector<std::size_t> varying_axes(const std::vector<matrix::CaseResult>& cases);

}  // namespace chamber
