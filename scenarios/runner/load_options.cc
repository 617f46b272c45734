#include "scenarios/runner/load_options.h"

#include <algorithm>

#include "harness/base/random.h"
#include "scenarios/language/load_steps.h"

namespace chamber {

Result<load::LoadOptions> load_options(const language::LoadEntry& entry, const language::Plan& plan) {
  load::LoadOptions options;
  options.steps = load_steps(entry, *plan.duration);
  options.tail_most = kLongestTail;
  for (const language::CheckEntry& check : plan.checks) {
    const auto sustained_for = CHAMBER_TRY(check.parameters.maybe<Duration>("sustained_for"));
    // The check measures from the first success to the last, and the load from the last failure.
    if (sustained_for && *check.subject == *entry.name()) options.calm = std::max(options.calm, 2 * *sustained_for);
  }
  options.seed = Random(*plan.seed).fork(*entry.name()).next();
  options.operation_timeout = *entry.timeout;
  options.workers_most = static_cast<std::uint32_t>(**entry.clients);
  return options;
}

}  // namespace chamber
