// The values of a run's plan, by the paths that --set takes.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "scenarios/words/lost_leaders.h"

namespace chamber {

struct PlanValues {
  std::map<std::string, std::string> by_path;  // "load[0].rate": "100/s"
  std::string stretch_note = {};
  std::string scaled_limits_note = {};

  // As language::DetectionCycle, in seconds.
  struct Cycle {
    double period_s = 0;
    double longest_s = 0;
    std::string about;
  };
  std::vector<Cycle> cycles = {};

  std::map<std::string, double> failover_s = {};  // by component, with the stack's settings
  bool is_stretched = false;
  language::FailoverRules failover_rules = {};

  std::string tuning_note = {};

  // Of an entry of `steps` or `faults`. Each is empty if it has none.
  struct Fault {
    std::string as;
    std::string command;
    std::string undo;
    std::string kind = {};
    double length_s = 0;  // its `for`
    std::string target = {};
    std::string to = {};
  };
  std::map<std::size_t, Fault> faults = {};  // by the index that the history has

  [[nodiscard]] Fault fault(std::size_t index) const { return faults.contains(index) ? faults.at(index) : Fault(); }
  // Empty when the plan has no such value.
  [[nodiscard]] std::string at(const std::string& path) const;
};

// Empty without the file. A report does not depend on it, so a damaged one is only a warning.
[[nodiscard]] PlanValues load_plan_values(const std::filesystem::path& file);

}  // namespace chamber
