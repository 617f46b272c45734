// What a run directory says about the causes of its outages. Times are seconds on the run's clock.
#pragma once

#include <filesystem>
#include <limits>
#include <map>
#include <string>
#include <vector>

#include "harness/history/history.h"
#include "reports/outage/failover_steps.h"
#include "scenarios/language/plan.h"

namespace chamber {

struct RunEvidence {
  struct Fault {
    std::string name;  // "kill vault-0, vault-1"
    std::string kind;
    std::vector<std::string> nodes;
    double start_s = 0;
    double undo_s = std::numeric_limits<double>::infinity();
    double end_s = std::numeric_limits<double>::infinity();
  };
  struct RoleChange {
    double at_s = 0;
    std::vector<std::string> holders;
  };
  struct LogLine {
    double at_s = 0;
    std::string node;
    std::string text;  // may hold secrets, so it is never shown
  };
  struct Setting {
    std::string name;
    std::string value;
  };

  language::Plan plan;
  bool is_built_in = true;                                      // the plan has the servers' settings
  std::map<std::string, double> budgets_s;                      // by name
  std::map<std::string, std::vector<FailoverSteps>> failovers;  // for each component of the stack
  std::vector<Fault> faults;                                    // by start
  std::map<std::string, std::vector<RoleChange>> roles;         // each by time
  std::vector<LogLine> lines;                                   // those that may mark a step, by time

  // The load's own component, then those that it depends on, the nearest first.
  [[nodiscard]] std::vector<std::string> components_of(const language::LoadEntry& load) const;
  [[nodiscard]] Setting setting_of(const FailoverStep& step) const;
};

[[nodiscard]] Result<RunEvidence> load_run_evidence(const std::filesystem::path& folder, const History& history);

}  // namespace chamber
