#include "matrix/plan/plan.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <numeric>
#include <set>

#include "harness/base/random.h"
#include "harness/cell/substrates.h"
#include "harness/document/parse.h"
#include "matrix/digest.h"
#include "matrix/plan/fitting.h"
#include "matrix/plan/scenario_digest.h"
#include "matrix/plan/selection.h"

namespace chamber::matrix {
namespace {

using document::Mistakes;

constexpr std::uint64_t kMostPlannable = 200'000;
constexpr std::size_t kExamples = 3;
constexpr std::string_view kVersionAxis = "version.";
constexpr double kKindSeconds = 90;  // a cluster comes first
constexpr double kKindMemoryMib = 1500;
constexpr double kKindLimitSeconds = 600;
// How much a team's configuration stretches a scenario is known when it runs; the slowest Vault does so 8.5 times.
constexpr double kMostStretch = 10;

// What can be one part of a folder's name.
std::string as_name(std::string value) {
  std::ranges::replace_if(
      value, [](char c) { return c == '/' || c == '.'; }, '-');
  return value;
}

class Planner {
 public:
  Planner(const Matrix& matrix, const PlanSources& sources)
      : matrix_(matrix),
        sources_(sources),
        fitter_(sources, asks_for_broken(matrix), platforms_to_fit(matrix)),
        digests_(sources.catalogue, sources.vocabulary) {}

  Result<Plan> plan() {
    Mistakes mistakes;
    axes_ = resolve_axes(matrix_, sources_, mistakes);
    CHAMBER_CHECK(mistakes.result());
    for (const std::string& scenario : axes_.back().values) ++families_[without_family(scenario)];
    rules_ = rules_of(matrix_, axes_, mistakes);
    const std::vector<Pattern> include = resolve_all(matrix_.include, mistakes);
    const std::vector<Pattern> required = resolve_all(matrix_.required, mistakes);
    std::vector<std::pair<Pattern, std::int64_t>> priorities;
    for (const Priority& one : matrix_.priorities) {
      priorities.emplace_back(resolve(one.cases, axes_, mistakes), *one.priority);
    }
    CHAMBER_CHECK(mistakes.result());
    CHAMBER_CHECK(add_misfits());
    const Space space = space_of();
    if (space.combinations() > kMostPlannable) {
      return fail(ErrorKind::kInput, "the axes of {} make {} combinations; at most {} can be looked at", *matrix_.name,
                  space.combinations(), kMostPlannable);
    }
    const std::vector<Row> chosen = choose(space, include, required);
    Plan plan{.matrix = *matrix_.name, .about = *matrix_.about};
    for (const Axis& axis : axes_) plan.axes.push_back(axis.name);
    plan.combinations = space.combinations();
    plan.pairs = count_pairs(space, chosen);
    plan.retries = *matrix_.run.retries;
    for (const Row& row : chosen) {
      plan.cases.push_back(case_of(row));
      plan.cases.back().required = required.empty() || any_matches(required, row);
      for (const auto& [pattern, priority] : priorities) {
        if (matches(pattern, row)) plan.cases.back().priority = priority;
      }
    }
    if (*matrix_.run.share_cells) share_cells(plan);
    plan.left_out = left_out(space, chosen);
    std::stable_sort(plan.cases.begin(), plan.cases.end(), [](const Case& a, const Case& b) {
      return std::tuple(-a.priority, -a.estimate.seconds) < std::tuple(-b.priority, -b.estimate.seconds);
    });
    return plan;
  }

 private:
  static bool asks_for_broken(const Matrix& matrix) {
    const auto& system = matrix.axes.system;
    return std::any_of(system.begin(), system.end(), [](const auto& value) { return *value == kBroken; });
  }

  static std::vector<std::string> platforms_to_fit(const Matrix& matrix) {
    std::vector<std::string> files;
    for (const Located<std::string>& value : matrix.axes.substrate) {
      if (*matrix.fit_platform && names_platform(*value)) files.push_back(*value);
    }
    return files;
  }

  std::vector<Pattern> resolve_all(const std::vector<Selector>& selectors, Mistakes& mistakes) const {
    std::vector<Pattern> patterns;
    for (const Selector& selector : selectors) patterns.push_back(resolve(selector, axes_, mistakes));
    return patterns;
  }

  static bool any_matches(const std::vector<Pattern>& patterns, const Row& row) {
    return std::any_of(patterns.begin(), patterns.end(), [&](const Pattern& pattern) { return matches(pattern, row); });
  }

  [[nodiscard]] std::size_t axis(std::string_view name) const {
    const auto found = std::find_if(axes_.begin(), axes_.end(), [&](const Axis& one) { return one.name == name; });
    return static_cast<std::size_t>(found - axes_.begin());
  }

  // Scenarios that make no sense in an environment and configuration are forbidden there, those of one reason together.
  Result<void> add_misfits() {
    const std::size_t scenario_axis = axis("scenario");
    for (std::size_t e = 0; e < axes_[0].values.size(); ++e) {
      for (std::size_t c = 0; c < axes_[1].values.size(); ++c) {
        std::map<std::string, std::vector<bool>> by_reason;
        for (std::size_t s = 0; s < axes_[scenario_axis].values.size(); ++s) {
          const std::string& scenario = axes_[scenario_axis].values[s];
          Fitted fitted = CHAMBER_TRY(fitter_.fitted(axes_[0].values[e], axes_[1].values[c], scenario));
          if (!fitted.misfit.empty()) {
            mark(by_reason["does not fit: " + fitted.misfit], s);
          }
          fitted_[{static_cast<int>(e), static_cast<int>(c), static_cast<int>(s)}] = std::move(fitted);
        }
        add_versions_of_nothing(e, c);
        add_other_substrates(e, c);
        add_unbreakable(e, c);
        for (auto& [reason, hit] : by_reason) {
          rules_.push_back(misfit(e, c, std::move(hit), reason));
        }
      }
    }
    add_kubernetes_versions_on_local();
    return {};
  }

  void mark(std::vector<bool>& scenarios, std::size_t scenario) const {
    scenarios.resize(axes_.back().values.size());
    scenarios[scenario] = true;
  }

  [[nodiscard]] Rule misfit(std::size_t environment, std::size_t configuration, std::vector<bool> scenarios,
                            const std::string& because) const {
    Rule rule{{std::vector<std::vector<bool>>(axes_.size())}, because};
    rule.pattern.values[0] = only(axes_[0].values.size(), environment);
    rule.pattern.values[1] = only(axes_[1].values.size(), configuration);
    rule.pattern.values.back() = std::move(scenarios);
    return rule;
  }

  // What a substrate can't carry.
  void add_other_substrates(std::size_t environment, std::size_t configuration) {
    const std::size_t substrate_axis = axis("substrate");
    const std::size_t scenario_axis = axis("scenario");
    for (std::size_t u = 0; u < axes_[substrate_axis].values.size(); ++u) {
      const std::string& substrate = axes_[substrate_axis].values[u];
      std::map<std::string, std::vector<bool>> by_reason;
      for (std::size_t s = 0; s < axes_[scenario_axis].values.size(); ++s) {
        const auto& not_on =
            fitted_.at({static_cast<int>(environment), static_cast<int>(configuration), static_cast<int>(s)}).not_on;
        auto why = not_on.find(names_platform(substrate) ? kAnyPlatformFile : substrate);
        if (why == not_on.end()) why = not_on.find(substrate);
        if (why != not_on.end()) mark(by_reason[fmt::format("not on {}: {}", substrate, why->second)], s);
      }
      for (auto& [reason, hit] : by_reason) {
        rules_.push_back(misfit(environment, configuration, std::move(hit), reason));
        rules_.back().pattern.values[substrate_axis] = only(axes_[substrate_axis].values.size(), u);
      }
    }
  }

  void add_kubernetes_versions_on_local() {
    const std::size_t substrate_axis = axis("substrate");
    for (std::size_t v = 0; v < axes_.size(); ++v) {
      if (axes_[v].name != "version.kubernetes") continue;
      Rule rule{{std::vector<std::vector<bool>>(axes_.size())}, "does not fit: there is no Kubernetes on local"};
      for (const std::string& value : axes_[v].values) rule.pattern.values[v].push_back(value != kPinned);
      for (const std::string& value : axes_[substrate_axis].values) {
        rule.pattern.values[substrate_axis].push_back(!find_substrate(value)->has(Capability::kPods));
      }
      rules_.push_back(std::move(rule));
    }
  }

  // A version of a component that a case has not.
  void add_versions_of_nothing(std::size_t environment, std::size_t configuration) {
    const std::size_t scenario_axis = axis("scenario");
    for (std::size_t v = 0; v < axes_.size(); ++v) {
      if (!axes_[v].name.starts_with(kVersionAxis)) continue;
      const std::string component = versioned_by(axes_[v].name.substr(kVersionAxis.size())).component;
      if (component == "kubernetes") continue;
      std::vector<bool> lacking;
      for (std::size_t s = 0; s < axes_[scenario_axis].values.size(); ++s) {
        const Fitted& fitted =
            fitted_.at({static_cast<int>(environment), static_cast<int>(configuration), static_cast<int>(s)});
        lacking.push_back(!fitted.components.contains(component));
      }
      Rule rule =
          misfit(environment, configuration, std::move(lacking), "does not fit: there is no " + component + " in it");
      for (const std::string& value : axes_[v].values) rule.pattern.values[v].push_back(value != kPinned);
      rules_.push_back(std::move(rule));
    }
  }

  // A promise that nobody says how to break, and a phase on its own, which has none.
  void add_unbreakable(std::size_t environment, std::size_t configuration) {
    if (!asks_for_broken(matrix_)) return;
    const std::size_t system_axis = axis(kSystem);
    std::vector<bool> broken(axes_[system_axis].values.size());
    broken[static_cast<std::size_t>(axes_[system_axis].index_of(kBroken))] = true;
    std::map<std::string, std::vector<bool>> by_reason;
    for (std::size_t s = 0; s < axes_.back().values.size(); ++s) {
      const Fitted& fitted =
          fitted_.at({static_cast<int>(environment), static_cast<int>(configuration), static_cast<int>(s)});
      if (!fitted.unbreakable.empty()) mark(by_reason["does not fit: " + fitted.unbreakable], s);
    }
    for (auto& [reason, hit] : by_reason) {
      rules_.push_back(misfit(environment, configuration, std::move(hit), reason));
      rules_.back().pattern.values[system_axis] = broken;
    }
    const std::size_t phase_axis = axis("phase");
    Rule alone = misfit(environment, configuration, {}, "does not fit: a phase on its own has no promise to break");
    alone.pattern.values[system_axis] = std::move(broken);
    for (const std::string& value : axes_[phase_axis].values) {
      alone.pattern.values[phase_axis].push_back(value != kComplete);
    }
    rules_.push_back(std::move(alone));
  }

  static std::vector<bool> only(std::size_t size, std::size_t index) {
    std::vector<bool> values(size, false);
    values[index] = true;
    return values;
  }

  [[nodiscard]] Space space_of() const {
    std::vector<int> sizes;
    for (const Axis& one : axes_) sizes.push_back(static_cast<int>(one.values.size()));
    std::vector<Pattern> forbidden;
    for (const Rule& rule : rules_) forbidden.push_back(rule.pattern);
    return {sizes, forbidden};
  }

  std::vector<Row> choose(const Space& space, const std::vector<Pattern>& include,
                          const std::vector<Pattern>& required) {
    const std::vector<Row> allowed = all_rows(space);
    std::vector<Row> stay;
    std::vector<Row> rest;
    for (const Row& row : allowed) (any_matches(include, row) ? stay : rest).push_back(row);
    if (*matrix_.cover == Cover::kPairwise) rest = pairwise_rows(space, 1, stay);
    if (!matrix_.sample) {
      stay.insert(stay.end(), rest.begin(), rest.end());
      return stay;
    }
    std::vector<Row> drawn;
    for (Row& row : rest) (any_matches(required, row) ? stay : drawn).push_back(std::move(row));
    Random random(*matrix_.sample->seed);
    for (std::size_t i = drawn.size(); i > 1; --i) std::swap(drawn[i - 1], drawn[random.below(i)]);
    const auto wanted = static_cast<std::size_t>(*matrix_.sample->cases);
    const std::size_t room = wanted > stay.size() ? wanted - stay.size() : 0;
    drawn.resize(std::min(drawn.size(), room));
    stay.insert(stay.end(), drawn.begin(), drawn.end());
    return stay;
  }

  [[nodiscard]] std::vector<std::string> values_of(const Row& row) const {
    std::vector<std::string> values;
    for (std::size_t i = 0; i < row.size(); ++i) values.push_back(axes_[i].values[static_cast<std::size_t>(row[i])]);
    return values;
  }

  // The values in order, joined; a pinned version says nothing, and of a scenario the name is enough unless two
  // families have one of that name.
  [[nodiscard]] std::string id_of(const Row& row) const {
    std::string id;
    const std::vector<std::string> values = values_of(row);
    for (std::size_t i = 0; i < values.size(); ++i) {
      if (values[i] == kPinned || values[i] == kHealthy) continue;
      std::string text = values[i];
      if (i + 1 == values.size()) text = short_name(text);
      id += (id.empty() ? "" : ".") + as_name(text);
    }
    return id;
  }

  [[nodiscard]] std::string short_name(const std::string& scenario) const {
    const std::string name = without_family(scenario);
    return families_.at(name) == 1 ? name : scenario;
  }

  static std::string without_family(const std::string& scenario) { return scenario.substr(scenario.find('/') + 1); }

  [[nodiscard]] Case case_of(const Row& row) {
    const std::vector<std::string> values = values_of(row);
    const Fitted& fitted = fitted_.at({row[0], row[1], row.back()});
    Case test{.id = id_of(row), .values = values};
    test.cannot = fitted.cannot;
    test.estimate = fitted.estimate;
    test.limit_s = fitted.limit_s;
    test.arguments.push_back(values.back());
    for (const std::string& override_text : fitted.overrides) {
      test.arguments.insert(test.arguments.end(), {"--set", override_text});
    }
    for (std::size_t i = 0; i < axes_.size(); ++i) apply_axis(axes_[i].name, values[i], fitted, test);
    if (matrix_.run.limit) test.limit_s = seconds(**matrix_.run.limit);
    if (auto says = digests_.of(test)) {
      test.says = *std::move(says);
    } else if (!test.cannot) {
      test.cannot = without_place(says.error().message());
    }
    return test;
  }

  static void apply_axis(const std::string& name, const std::string& value, const Fitted& fitted, Case& test) {
    if (name == kSystem && value == kBroken) test.arguments.emplace_back("--broken");
    if (name == "substrate" && find_substrate(value)->has(Capability::kPods)) {
      test.arguments.insert(test.arguments.end(), {"--on", value});
      test.estimate.seconds += kKindSeconds;
      test.estimate.memory_mib += kKindMemoryMib;
      test.limit_s += kKindLimitSeconds;
      if (names_platform(value) || fitted.has_operator) test.limit_s += kMostStretch * fitted.load_s;
    }
    if (name == "phase" && value != kComplete) {
      test.arguments.insert(test.arguments.end(), {"--until", value});
      test.estimate.seconds = fitted.bring_up_s;
    }
    if (name.starts_with(kVersionAxis) && value != kPinned) {
      const auto [component, key] = versioned_by(name.substr(kVersionAxis.size()));
      test.arguments.insert(test.arguments.end(), {"--set", fmt::format("stack.{}.{}={}", component, key, value)});
    }
  }

  // Complete runs of what has one stack, on one substrate, where there are several.
  void share_cells(Plan& plan) {
    std::map<std::string, std::vector<Case*>> by_stack;
    for (Case& test : plan.cases) {
      const bool is_whole = test.values[axis("phase")] == kComplete && !test.is_broken() && !test.cannot;
      const auto stack = digests_.stack_of(test);
      if (is_whole && stack) by_stack[*stack + "-" + as_name(test.values[axis("substrate")])].push_back(&test);
    }
    for (const auto& [name, cases] : by_stack) {
      if (cases.size() == 1) continue;
      for (Case* const test : cases) test->shares = name;
    }
  }

  [[nodiscard]] std::vector<LeftOut> left_out(const Space& space, const std::vector<Row>& chosen) const {
    const std::set<Row> cases(chosen.begin(), chosen.end());
    std::vector<LeftOut> groups;
    const auto add = [&](const std::string& because, const Row& row) {
      auto group = std::find_if(groups.begin(), groups.end(), [&](const auto& g) { return g.because == because; });
      if (group == groups.end()) group = groups.insert(groups.end(), LeftOut{because, 0, {}});
      ++group->count;
      if (group->examples.size() < kExamples) group->examples.push_back(id_of(row));
    };
    const std::string otherwise = chosen_otherwise();
    const Space everything(space.sizes(), {});
    for (const Row& row : all_rows(everything)) {
      if (cases.contains(row)) continue;
      const std::optional<std::size_t> rule = space.forbids(row);
      add(rule ? rules_[*rule].because : otherwise, row);
    }
    return groups;
  }

  [[nodiscard]] std::string chosen_otherwise() const {
    if (matrix_.sample) {
      return fmt::format("not drawn: {} cases from seed {}", *matrix_.sample->cases, *matrix_.sample->seed);
    }
    return "pairwise: each of its pairs is in another case";
  }

  const Matrix& matrix_;
  const PlanSources& sources_;
  Fitter fitter_;
  ScenarioDigests digests_;
  std::vector<Axis> axes_;
  std::map<std::string, int> families_;                 // how many have a scenario of this name
  std::vector<Rule> rules_;                             // in the order of the space's forbidden patterns
  std::map<std::tuple<int, int, int>, Fitted> fitted_;  // by environment, configuration, scenario
};

}  // namespace

Result<Plan> make_plan(const Matrix& matrix, const PlanSources& sources) {
  return Planner(matrix, sources).plan();
}

bool Case::is_broken() const {
  return std::find(arguments.begin(), arguments.end(), "--broken") != arguments.end();
}

std::string Plan::digest() const {
  // Over everything that decides what is run.
  Digest digest;
  digest.add(matrix);
  for (const Case& test : cases) {
    digest.add(test.id);
    for (const std::string& argument : test.arguments) digest.add(argument);
    digest.add(test.required ? "required" : "");
    // Plans of chamber 0.1.0 do not tell, and keep the digest that they have.
    if (test.says) digest.add(*test.says);
    if (test.shares) digest.add(*test.shares);
  }
  return digest.text();
}

std::string difference(const Plan& before, const Plan& now) {
  if (before.matrix != now.matrix) return fmt::format("one is of {}, the other of {}", before.matrix, now.matrix);
  std::map<std::string_view, const Case*> cases;
  for (const Case& test : before.cases) cases.emplace(test.id, &test);
  for (const Case& test : now.cases) {
    const auto found = cases.find(test.id);
    if (found == cases.end()) return fmt::format("only one has the case {}", test.id);
    const Case& other = *found->second;
    cases.erase(found);
    if (other.arguments != test.arguments) return fmt::format("{} is run with other settings", test.id);
    if (other.shares != test.shares) return fmt::format("{} runs in another cell", test.id);
    if (other.required != test.required) return fmt::format("{} is required in one of them", test.id);
    if (other.says != test.says && !test.arguments.empty()) {
      return other.says && test.says ? fmt::format("{} was changed", test.arguments.front())
                                     : "one does not tell what its scenarios said";
    }
  }
  return cases.empty() ? "" : fmt::format("only one has the case {}", cases.begin()->first);
}

std::vector<std::size_t> shard_cases(const Plan& plan, int shard, int of) {
  std::vector<std::size_t> order(plan.cases.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
    return plan.cases[a].estimate.seconds > plan.cases[b].estimate.seconds;
  });
  std::vector<double> load(static_cast<std::size_t>(of), 0);
  std::vector<std::size_t> mine;
  for (const std::size_t test : order) {
    const auto least = std::min_element(load.begin(), load.end());
    // What can't be run costs nothing, and still counts as one, so that shards report alike.
    *least += plan.cases[test].cannot ? 1e-3 : plan.cases[test].estimate.seconds;
    if (least - load.begin() == shard - 1) mine.push_back(test);
  }
  std::sort(mine.begin(), mine.end());
  return mine;
}

}  // namespace chamber::matrix
