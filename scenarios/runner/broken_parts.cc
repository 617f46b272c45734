#include "scenarios/runner/broken_parts.h"

#include "fixtures/registry/registry.h"

namespace chamber {

Result<BrokenParts> broken_parts(const language::Plan& plan) {
  BrokenParts parts;
  for (const language::ResolvedComponent& component : plan.stack.components) {
    const auto how = CHAMBER_TRY(component.settings.maybe<std::string>("broken"));
    if (!how || *how == kNotBroken) continue;
    const Breakage* const breakage = find_breakage(component.name, *how);
    if (breakage == nullptr) return fail(ErrorKind::kInput, "{} can't be broken by '{}'", component.name, *how);
    parts[component.name] = breakage;
  }
  return parts;
}

bool breaks_harness(const language::Plan& plan, std::string_view how) {
  return plan.broken.value == how;
}

}  // namespace chamber
