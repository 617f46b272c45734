#include "reports/assess/next_commands.h"

#include <fmt/format.h>

#include <cmath>

namespace chamber {

std::vector<std::string> NextCommands::keep(const std::string& failure, std::optional<double> at_most_s) const {
  const auto options = run_options.find(failure);
  if (options == run_options.end()) return {};
  // Without a project, a scenario is found only by its path.
  const std::string name = fmt::format("my-{}{}", failure, has_project || !save.empty() ? "" : ".yaml");
  std::vector<std::string> commands;
  if (!save.empty()) commands.push_back(save);
  commands.push_back(fmt::format("chamber new {} --from assess/{}{}", name, failure,
                                 at_most_s ? fmt::format(" --at-most {:.0f}s", std::ceil(*at_most_s)) : ""));
  commands.push_back(fmt::format("chamber run {}{}", name, options->second));
  return commands;
}

}  // namespace chamber
