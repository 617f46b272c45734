#pragma once
// The matrix behind `chamber assess`: the scenarios of the family `assess` that fit.

#include <set>
#include <string>

#include "matrix/plan/fitting.h"
#include "matrix/plan/plan.h"

namespace chamber::matrix {

inline constexpr std::string_view kAssessFamily = "assess/";

struct AssessRequest {
  std::string on = "local";
  std::string environment_name = kAsWritten;
  Environment environment = {};
  // Without any, the failures of the servers that the environment configures, or else of all.
  std::vector<std::string> failures = {};
  std::vector<std::string> overrides = {};  // as for --set
  std::set<std::string> absent = {};  // the failures that cannot happen to this team, which are not even mentioned
  std::string monitoring = {};        // of the platform file; see TeamPlatform
  bool lacks_prometheus = false;      // on this machine, and it could not be fetched
};

// The overrides with which a standard failure fits the stack's numbers of nodes. None for another scenario.
[[nodiscard]] std::vector<std::string> fit_to_nodes(const std::string& name, const language::Scenario& failure,
                                                    const language::ResolvedStack& stack);

// `sources` need no environments.
[[nodiscard]] Result<Plan> plan_assessment(const AssessRequest& request, const PlanSources& sources);

// Empty if alerts are tested.
[[nodiscard]] Result<std::string> why_no_alert_is_tested(const AssessRequest& request);

// Starts the quickest failure that has an outage first, so that a finding comes early. The longest follow it.
void hasten_first_finding(Plan& plan);

// By failure, the overrides of its case that the environment alone would not give it.
[[nodiscard]] Result<std::map<std::string, std::vector<std::string>>> own_overrides(
    const AssessRequest& request, const Plan& plan, const language::Catalogue& catalogue);

// Where the environment has a setting such as "stack.postgres.ttl": "own/patroni.yml:9:5". Empty if it has not.
[[nodiscard]] Result<std::map<std::string, std::string>> places_of_settings(const AssessRequest& request);

}  // namespace chamber::matrix
