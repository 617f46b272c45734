#pragma once
// The changes that `chamber assess --try-fixes` measures. Each component lists its own in fixes.yaml.

#include <string>
#include <vector>

#include "harness/base/result.h"

namespace chamber::matrix {

struct CandidateFix {
  std::string finding;                // "data", "stall" or "outage"
  std::vector<std::string> failures;  // the scenarios that it should help
  std::vector<std::string> set;       // as for --set; the first is the setting that it is about
  std::string file;                   // the kind of the team's file
  std::string write;                  // the same in that file's words; it begins with a key in backticks
  std::string stall = {};             // a scenario that it may make worse

  [[nodiscard]] std::string setting() const { return set.front().substr(0, set.front().find('=')); }
};

[[nodiscard]] Result<std::vector<CandidateFix>> candidate_fixes();

}  // namespace chamber::matrix
