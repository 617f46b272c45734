// The work that chamber did in a run, and that takes people or a supervisor in production.
#pragma once

#include <string>

namespace chamber {

struct History;

struct OperatorWork {
  std::string text = {};  // whole sentences; empty if it did none
  // Nothing but the lack of key shares kept clients from being served, and nothing would have entered them.
  bool has_stayed_sealed = false;
};

[[nodiscard]] OperatorWork operator_work(const History& history);

}  // namespace chamber
