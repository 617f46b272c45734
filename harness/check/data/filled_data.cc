#include "harness/check/data/filled_data.h"

#include "harness/check/violations.h"

namespace chamber {

CheckResult check_filled_data(const History& history, const std::string& component) {
  CheckResult result;
  result.check = filled_data_name(component);
  result.summary = "no filled data was read back";
  for (const Event& event : history.events) {
    if (event.subject != result.check) continue;
    ++result.operations;
    if (event.kind == EventKind::kBroken) {
      add_violation(result, ViolationClass::kLost);
      if (result.evidence.size() < kMostEvidence) result.evidence.push_back("missing or changed: " + event.detail);
    } else {
      result.summary = event.detail;
      if (event.kind == EventKind::kHeld) result.judgement = Judgement::kPass;
    }
  }
  if (const Violation* const lost = result.violation(ViolationClass::kLost)) {
    result.judgement = Judgement::kFail;
    result.summary = fmt::format("{} missing or changed; {}", lost->count, result.summary);
  }
  return result;
}

std::string filled_data_text(const Verdict& verdict) {
  std::string text;
  for (const CheckResult& result : verdict.results) {
    if (result.is(kFilledData)) text += (text.empty() ? "" : "; ") + result.summary;
  }
  return text;
}

}  // namespace chamber
