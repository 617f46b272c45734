// What a run directory says about the causes of its outages. Times are seconds on the run's clock.
#pragma once

#include <filesystem>
#include <limits>
#include <map>
#include <string>
#include <vector>

#include "fixtures/platform/failover_steps.h"
#include "harness/history/history.h"
#include "harness/result/run_record.h"
#include "reports/outage/api_symptoms.h"
#include "reports/outage/step_setting.h"
#include "reports/run/server_logs.h"
#include "scenarios/language/plan.h"

namespace chamber {

inline constexpr double kNeverS = std::numeric_limits<double>::infinity();

struct RunEvidence {
  struct Fault {
    std::string name;  // "kill vault-0, vault-1"
    std::string kind;
    std::vector<std::string> nodes;
    double start_s = 0;
    double undo_s = kNeverS;
    double end_s = kNeverS;   // its nodes have recovered
    bool lasts = false;       // until it is undone
    bool takes_away = false;  // its nodes serve nobody while it lasts
    language::FaultEffects effects = {};
    std::string moves_role = {};
    bool hits_api = false;  // the links of its nodes to the Kubernetes API; without nodes, everybody's
    bool only_api = false;  // and no other links
    std::map<std::string, std::uint64_t> api_packets = {};  // that it dropped, for the nodes where they were counted

    [[nodiscard]] bool takes_api_from(const std::string& node) const {
      return hits_api && (nodes.empty() || targets(node));
    }
    [[nodiscard]] bool takes_api_from_component(const std::string& component) const {
      return hits_api && (nodes.empty() || targets_component(component));
    }
    [[nodiscard]] bool targets(const std::string& node) const;
    [[nodiscard]] bool targets_component(const std::string& component) const;
    [[nodiscard]] bool overlaps(double from_s, double until_s) const { return start_s < until_s && undo_s > from_s; }
  };
  struct RoleChange {
    double at_s = 0;
    std::vector<std::string> holders;
  };
  using LogLine = FoundLogLine;

  language::Plan plan;
  bool is_built_in = true;                                      // chamber configured the servers
  std::map<std::string, std::vector<ApiSymptom>> api_symptoms;  // by component; only in a run with a fault of the API
  std::map<std::string, std::vector<FailoverSteps>> failovers;  // for each component of the stack
  std::map<std::string, StepSetting> settings;                  // by GovernedStep::setting
  std::vector<Fault> faults;                                    // by start
  std::map<std::string, std::vector<RoleChange>> roles;         // each by time
  std::vector<LogLine> lines;                                   // those that may mark a step, by time
  std::map<std::string, std::vector<double>> seen_sealed;       // by node: when it said so, in order
  std::map<std::string, RunRecord::Platform::Fact> stale_endpoints;  // by component: the warning about its Service

  // The load's own component, then those that its requests depend on, the nearest first.
  [[nodiscard]] std::vector<std::string> components_of(const language::LoadEntry& load) const;
};

[[nodiscard]] bool is_node_of(const std::string& node, const std::string& component);

[[nodiscard]] Result<RunEvidence> load_run_evidence(const std::filesystem::path& folder, const History& history);

}  // namespace chamber
