// The checks that an attached run adds to its verdict. They cannot be repeated from the history.
#pragma once

#include <string>

#include "harness/check/verdict.h"

namespace chamber {

inline constexpr const char* kLeftAsFound = "left as found";
inline constexpr const char* kFaultsInjected = "faults injected";

// Which node of an attached platform needs a person, and what to do. Empty when none does.
[[nodiscard]] inline std::string needs_person(const Verdict& verdict) {
  for (const CheckResult& result : verdict.results) {
    if (result.check == kLeftAsFound && result.judgement == Judgement::kFail) return result.summary;
  }
  return "";
}

}  // namespace chamber
