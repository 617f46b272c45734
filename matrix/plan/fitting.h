// Scenarios put into environments and configurations. Internal to this folder.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "matrix/measure/variant.h"
#include "matrix/plan/plan.h"
#include "matrix/plan/stack_overrides.h"
#include "scenarios/language/plan.h"

namespace chamber::matrix {

inline constexpr double kKindSeconds = 90;  // in the estimate of a case on kind: its cluster comes first

// One scenario in one environment and configuration.
struct Fitted {
  std::string misfit;  // why it makes no sense there; empty when it does
  std::optional<std::string> cannot;
  std::map<std::string, std::string> not_on;  // substrates and platform files that cannot run it, and why
  std::string unbreakable;                    // why its promise can't be broken there; empty when it can
  StackOverrides overrides;
  std::set<std::string> components;
  Estimate estimate;      // on the local substrate, of the complete run
  double bring_up_s = 0;  // the part of it until the stack is ready
  double load_s = 0;      // and that under load
  double limit_s = 0;
  double cycle_s = 0;  // over which repeats shift its faults
  bool has_current_versions = false;
  bool has_operator = false;  // its times are stretched when the cell is up, as for a platform file

  // Empty when the substrate or platform file can run it.
  [[nodiscard]] std::string why_not_on(const std::string& substrate) const;
};

// "x.yaml:6:12: what" without the place: the reasons of many cases are to be one. Only the first of them.
[[nodiscard]] std::string without_place(const std::string& mistake);

class Fitter {
 public:
  // `with_broken`: also whether promises can be broken. `platforms`: the platform files that scenarios must fit.
  Fitter(const PlanSources& sources, bool with_broken, std::vector<std::string> platforms)
      : sources_(sources),
        reader_(sources.vocabulary),
        for_merging_(only_for_merging(sources.vocabulary)),
        stack_shape_(language::stack_shape(sources.vocabulary)),
        with_broken_(with_broken),
        platforms_(std::move(platforms)) {}

  // kInput when their settings have a key or value that a stack does not take.
  [[nodiscard]] Result<StackSetup> setup(const std::string& environment, const std::string& configuration) const;

  // Scenario files are read once. kInput when one is wrong by itself.
  [[nodiscard]] Result<Fitted> fitted(const StackSetup& setup, const std::string& scenario);

  // With the values of the `vary` axes on top. kInput when the scenario does not take them.
  [[nodiscard]] Result<Fitted> varied(const Fitted& base, const std::string& scenario,
                                      const std::vector<Assignment>& assignments);

 private:
  [[nodiscard]] static language::Vocabulary only_for_merging(language::Vocabulary vocabulary);
  [[nodiscard]] Result<Fitted> with_overrides(StackOverrides overrides, const std::string& scenario);
  [[nodiscard]] Result<Fitted> fit(const std::string& scenario, const std::vector<std::string>& arguments) const;
  [[nodiscard]] Result<const language::Scenario*> read_once(const std::string& name);
  [[nodiscard]] Fitted in_numbers(const language::Plan& plan, Fitted fitted) const;

  const PlanSources& sources_;
  const language::Reader reader_;
  const language::Vocabulary for_merging_;  // without defaults and rules: a merge needs only the node counts
  const document::Shape<language::StackEntry> stack_shape_;
  const bool with_broken_;
  const std::vector<std::string> platforms_;
  std::map<std::string, language::Scenario> scenarios_;
  std::map<std::pair<std::string, std::vector<std::string>>, Fitted> fits_;  // configurations often change nothing
};

}  // namespace chamber::matrix
