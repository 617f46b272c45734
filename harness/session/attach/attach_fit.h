// What may be done to a platform that chamber attaches to. Whatever is not listed is refused. Pure.
#pragma once

#include <string>

#include "harness/session/attach/attached_platform.h"
#include "scenarios/language/plan.h"

namespace chamber {

// The component that a fault or action hits.
[[nodiscard]] std::string component_hit_by(const language::FaultEntry& fault);

// Empty when this kind of fault or action may hit the component.
[[nodiscard]] std::string why_fault_refused(const AttachedPlatform& platform, const std::string& kind,
                                            const std::string& component);

enum class PlanTimes { kAsWritten, kAdapted };  // to a platform that fails over more slowly
// Empty when the plan may run there.
[[nodiscard]] std::string why_not_attached(const AttachedPlatform& platform, language::Plan plan, PlanTimes times);
// kHarness, "not run: …", unless the plan may run there.
Result<void> require_allowed(const AttachedPlatform& platform, const language::Plan& plan, PlanTimes times);

}  // namespace chamber
