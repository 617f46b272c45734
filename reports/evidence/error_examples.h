// The first failure of each error class of each workload.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/history/history.h"

namespace chamber {

struct ErrorExample {
  std::string workload;
  std::string error;
  std::uint64_t count = 0;            // of the class
  std::string operation;              // as in evidence
  std::vector<std::string> exchange;  // a request and its answer in turn; empty when the history has no text
  std::uint64_t probes = 0;           // of `count`
};

// The commonest class first. Conflicts are answers of a healthy system and are left out, like final reads.
[[nodiscard]] std::vector<ErrorExample> error_examples(const History& history);

}  // namespace chamber
