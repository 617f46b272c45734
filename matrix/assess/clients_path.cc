#include "matrix/assess/clients_path.h"

#include <fmt/format.h>

#include <algorithm>

#include "matrix/assess/assessment.h"

namespace chamber::matrix {

std::vector<std::string> route_through_pooler(const std::string& name, const language::Scenario& failure,
                                              const StackSetup& setup, language::StackEntry& stack) {
  const std::string pooler = "pooler";           // house: it fronts PostgreSQL
  const std::string direct = "postgres.append";  // house: the load of PostgreSQL's failures
  const std::string pooled = pooler + ".append";
  const bool is_in_front =
      setup.own_files.configures(pooler)
          ? setup.own_files.ports.contains(pooler + ".sql")
          : std::ranges::any_of(setup.layers, [&](const Layer& one) { return one.stack.components.contains(pooler); });
  if (!name.starts_with(kAssessFamily) || !is_in_front || failure.load.empty() ||
      *failure.load.front().workload != direct)
    return {};
  stack.components[pooler].nodes = {1, {}};
  std::vector<std::string> arguments{fmt::format("stack.{}.nodes=1", pooler), "load[0].workload=" + pooled};
  for (std::size_t i = 0; i < failure.checks.size(); ++i) {
    if (*failure.checks[i].subject == direct)
      arguments.push_back(fmt::format("checks[{}].{}={}", i, failure.checks[i].kind, pooled));
  }
  // The steps are in front of the other faults.
  std::int64_t others = 0;
  for (const language::FaultEntry& fault : failure.faults) {
    const std::string entry =
        fault.step ? fmt::format("steps[{}]", fault.step->index) : fmt::format("faults[{}]", others++);
    if (fault.until && (*fault.until)->subject == direct)
      arguments.push_back(fmt::format("{}.until.served={}", entry, pooled));
  }
  return arguments;
}

}  // namespace chamber::matrix
