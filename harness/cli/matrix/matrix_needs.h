// What the cases of a matrix need from a machine. Nothing is started to find that out.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "harness/session/options.h"
#include "harness/session/target.h"
#include "matrix/plan/plan.h"
#include "scenarios/language/catalogue.h"

namespace chamber {

// By the value of `--on`, so that each is parsed and rendered once.
using Targets = std::map<std::string, Target>;

// The error with which `chamber run` would refuse the case on this machine.
Result<void> can_carry(const matrix::Case& test, const language::Catalogue& catalogue, const CommonOptions& common,
                       Targets& targets);

struct CaseNeeds {
  std::map<std::string, std::int64_t> nodes = {};  // by server; empty on a team's platform
  std::vector<std::string> missing_servers = {};
  std::string why_no_fault = {};  // why this machine cannot inject one of its faults; empty when it can
};
[[nodiscard]] Result<CaseNeeds> needs_of_case(const matrix::Case& test, const language::Catalogue& catalogue,
                                              const CommonOptions& common, Targets& targets);

[[nodiscard]] Result<language::Plan> plan_of_case(const matrix::Case& test, const language::Catalogue& catalogue);

// The warnings that `chamber run` would print for the case. kInput for a version that no machine can run.
[[nodiscard]] Result<std::vector<std::string>> case_warnings(const matrix::Case& test,
                                                             const language::Catalogue& catalogue);
// The different language::setup_text() of the cases, except those on a team's platform.
[[nodiscard]] std::set<std::string> setups_of_cases(const matrix::Plan& plan, const language::Catalogue& catalogue);
// Of values that would give the same case twice.
[[nodiscard]] std::vector<std::string> axis_warnings(const matrix::Matrix& read);

// Why `chamber run` would refuse the case on this machine, in one line; nothing when it would start.
[[nodiscard]] std::optional<std::string> why_not_here(const matrix::Case& test, const language::Catalogue& catalogue,
                                                      const CommonOptions& common, Targets& targets);

// Why the platform of `file` cannot run the plan; empty when it can. kInput when the file is missing or wrong.
[[nodiscard]] Result<std::string> why_not_on_platform(const std::string& file, const language::Plan& plan,
                                                      Targets& targets);

// The optional servers and the specific versions that the plan's cases need on this machine.
[[nodiscard]] Result<std::set<std::string>> extra_servers(const matrix::Plan& plan,
                                                          const language::Catalogue& catalogue);

// For matrix::PlanSources::why_no_real_server.
[[nodiscard]] Result<std::function<std::string(const language::Plan&)>> real_server_check(const GivenServers& given);

// Whether a case runs on an attach file. Such a platform takes one run at a time.
[[nodiscard]] bool attaches_to_platform(const matrix::Plan& plan);

}  // namespace chamber
