#pragma once
// The commands that an assessment's report suggests. Each has all that it needs to test the same platform again.

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace chamber {

struct NextCommands {
  std::string resume = {};  // this assessment in its directory; further options can be appended
  std::string save = {};    // writes the environment or the platform file; empty if the project has it
  bool has_project = false;
  std::map<std::string, std::string> run_options = {};  // by failure: " --environment live"

  // Makes the failure a scenario of the team's own, and runs that. Empty if the failure has no `run_options`.
  [[nodiscard]] std::vector<std::string> keep(const std::string& failure, std::optional<double> at_most_s) const;
};

}  // namespace chamber
