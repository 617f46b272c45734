#include "harness/check/service/split_brain.h"

#include <fmt/format.h>

#include <algorithm>

#include "harness/check/violations.h"

namespace chamber {
namespace {

CheckResult check_split_brain(const History& history) {
  CheckResult result;
  for (const Event& event : history.events) {
    if (event.subject != kNoSplitBrain) continue;
    if (event.kind == EventKind::kBroken) {
      result.judgement = Judgement::kFail;
      add_violation(result, ViolationClass::kUnsafe, history, event.at, event.at);
      result.summary = fmt::format("split brain at {}: {}", history.when(event.at), event.detail);
      return result;
    }
    result.judgement = event.kind == EventKind::kHeld ? Judgement::kPass : Judgement::kInconclusive;
    result.summary = event.detail;
  }
  if (result.judgement == Judgement::kInconclusive)
    result.not_enforced = "chamber could not verify it with the load's login";
  return result;
}

}  // namespace

Check split_brain_check() {
  return {.name = std::string(kNoSplitBrain), .run = check_split_brain, .applies = [](const History& history) {
            return std::ranges::any_of(history.events,
                                       [](const Event& event) { return event.subject == kNoSplitBrain; });
          }};
}

}  // namespace chamber
