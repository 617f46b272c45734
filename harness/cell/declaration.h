// The file that declares a team's own service (fixtures/service). It travels with plans and stacks, so that a cell and
// a replay use the file as it was when the run was planned.
#pragma once

#include <string>

namespace chamber {

struct Declaration {
  std::string file;  // relative to the repository: ".chamber/services/keys.yaml"
  std::string text;

  [[nodiscard]] bool operator==(const Declaration&) const = default;
};

}  // namespace chamber
