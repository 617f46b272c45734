#include "reports/evidence/violation.h"

#include <algorithm>

namespace chamber {

std::vector<Bar> violation_bars(const CheckResult& check) {
  if (!check.drawing.empty() || check.judgement != Judgement::kFail || check.violations.empty()) return check.drawing;
  std::vector<Bar> bars = check.violations.front().operations;
  std::ranges::stable_sort(bars, {}, &Bar::start);
  return bars;
}

}  // namespace chamber
