#include "harness/session/platform/platform_cycles.h"

#include "fixtures/registry/registry.h"
#include "harness/session/platform/platform_fit.h"
#include "scenarios/language/times/shift.h"

namespace chamber {

language::Plan with_cycles_of(const TeamPlatform& platform, language::Plan plan) {
  for (const FoundComponent* const found : tested_by(platform, plan)) {
    if (plan.cycles.erase(found->component) == 0) continue;
    const Adoption& adoption = *find_definition(definitions(), found->component)->adoption;
    for (const std::string& replaced : adoption.replaces) plan.cycles.erase(replaced);
    if (adoption.cycle == nullptr) continue;
    language::DetectionCycle cycle = adoption.cycle(*found);
    if (cycle.period > Duration::zero()) plan.cycles[found->component] = std::move(cycle);
  }
  return language::shifted(std::move(plan));
}

}  // namespace chamber
