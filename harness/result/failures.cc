#include "harness/result/failures.h"

#include <algorithm>
#include <iterator>

namespace chamber {

std::vector<CheckFailure> failures(const CheckResult& check) {
  if (check.violations.empty()) return {{&check, nullptr, check.kind().default_class}};
  std::vector<CheckFailure> all;
  for (const Violation& found : check.violations) {
    const bool is_excused = found.excused > 0 && found.excused >= found.count;
    if (check.would_fail() || !is_excused) all.push_back({&check, &found, found.type});
  }
  return all;
}

std::vector<CheckFailure> failures(const Verdict& verdict) {
  std::vector<CheckFailure> all;
  for (const CheckResult& check : verdict.results) {
    if (check.judgement == Judgement::kFail) std::ranges::copy(failures(check), std::back_inserter(all));
  }
  return all;
}

}  // namespace chamber
