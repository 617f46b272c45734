// make_plan(): from a matrix to its cases.
#include <algorithm>
#include <ranges>
#include <set>

#include "harness/base/random.h"
#include "harness/cell/substrates.h"
#include "harness/document/parse.h"
#include "matrix/plan/fitting.h"
#include "matrix/plan/named_cases.h"
#include "matrix/plan/plan.h"
#include "matrix/plan/scenario_digest.h"
#include "matrix/plan/selection.h"

namespace chamber::matrix {
namespace {

using document::Mistakes;

constexpr std::uint64_t kMostPlannable = 200'000;
constexpr std::size_t kExamples = 3;
constexpr std::string_view kVersionAxis = "version.";
constexpr double kKindMemoryMib = 1500;
constexpr double kKindCores = 2;
constexpr double kKindLimitSeconds = 600;
// How much a team's configuration stretches a scenario is known when it runs; the slowest Vault does so 8.5 times.
constexpr double kMostStretch = 10;

// Makes the value usable as one part of a directory name.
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
    const Pattern accepted = resolve({{}, {{"scenario", matrix_.accept_defects}}}, axes_, mistakes);
    std::vector<std::pair<Pattern, std::int64_t>> priorities;
    for (const Priority& one : matrix_.priorities) {
      priorities.emplace_back(resolve(one.cases, axes_, mistakes), *one.priority);
    }
    CHAMBER_CHECK(mistakes.result());
    const Space written = space_of();
    CHAMBER_CHECK(add_misfits(written));
    const Space space = space_of();
    if (space.combinations() > kMostPlannable) {
      return fail(ErrorKind::kInput, "the axes of {} make {} combinations; at most {} can be looked at", *matrix_.name,
                  space.combinations(), kMostPlannable);
    }
    std::vector<Row> chosen = choose(space, include, required);
    std::vector<Row> not_run;
    for (const Row& row : missing_named_rows(matrix_, axes_, {written, space}, chosen)) {
      (space.allows(row) ? chosen : not_run).push_back(row);
    }
    Plan plan{.matrix = *matrix_.name, .about = *matrix_.about};
    for (const Axis& axis : axes_) plan.axes.push_back(axis.name);
    plan.combinations = space.combinations();
    plan.pairs = count_pairs(space, chosen);
    plan.shifts_faults = *matrix_.run.shift_faults && !matrix_.axes.vary.contains("shift");
    plan.retries = *matrix_.run.retries;
    for (const Row& row : chosen) {
      plan.cases.push_back(CHAMBER_TRY(case_of(row)));
      plan.cases.back().required = required.empty() || any_matches(required, row);
      plan.cases.back().accepts_defect = matches(accepted, row);
      for (const auto& [pattern, priority] : priorities) {
        if (matches(pattern, row)) plan.cases.back().priority = priority;
      }
    }
    note_unused_settings(chosen, plan.cases);
    for (const Row& row : not_run) {
      const std::vector<std::string> values = values_of(row);  // it may be excluded, and so not fitted yet
      const StackSetup setup = CHAMBER_TRY(fitter_.setup(values[0], values[1]));
      fitted_[{row[0], row[1], row.back()}] = CHAMBER_TRY(fitter_.fitted(setup, values.back()));
      chosen.push_back(row);
      plan.cases.push_back(CHAMBER_TRY(case_of(row)));
      plan.cases.back().required = true;
      plan.cases.back().cannot = rules_[*space.forbids(row)].because;
    }
    if (*matrix_.run.share_cells) share_cells(plan);
    plan.left_out = left_out(space, chosen);
    // Reports compare with the first variant, so those stay as written. The runner starts the longest first anyway.
    const bool has_variants = !matrix_.axes.vary.empty();
    std::ranges::stable_sort(plan.cases, {}, [&](const Case& test) {
      return std::pair(-test.priority, has_variants ? 0 : -test.estimate.seconds);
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
  Result<void> add_misfits(const Space& written) {
    const std::size_t scenario_axis = axis("scenario");
    for (std::size_t e = 0; e < axes_[0].values.size(); ++e) {
      for (std::size_t c = 0; c < axes_[1].values.size(); ++c) {
        const StackSetup setup = CHAMBER_TRY(fitter_.setup(axes_[0].values[e], axes_[1].values[c]));
        const Result<void> valid = check_component_rules(setup, sources_.vocabulary);
        std::map<std::string, std::vector<bool>> by_reason;
        for (std::size_t s = 0; s < axes_[scenario_axis].values.size(); ++s) {
          Row row(axes_.size(), kOpen);
          row[0] = static_cast<int>(e);
          row[1] = static_cast<int>(c);
          row.back() = static_cast<int>(s);
          Fitted& fitted = fitted_[{row[0], row[1], row.back()}];
          if (!written.allows(row)) continue;  // the matrix excludes it anyway
          fitted = CHAMBER_TRY(fitter_.fitted(setup, axes_[scenario_axis].values[s]));
          if (fitted.misfit.empty()) continue;
          // Invalid settings are not the scenario's misfit, unless no case could have them.
          if (!valid && written.completable(row)) return std::unexpected(valid.error());
          mark(by_reason["does not fit: " + fitted.misfit], s);
        }
        for (auto& [reason, hit] : by_reason) rules_.push_back(misfit(e, c, std::move(hit), reason));
        add_versions_of_nothing(e, c);
        add_other_substrates(e, c);
        add_unbreakable(e, c);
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
        const std::string why =
            fitted_.at({static_cast<int>(environment), static_cast<int>(configuration), static_cast<int>(s)})
                .why_not_on(substrate);
        if (!why.empty()) mark(by_reason[fmt::format("not on {}: {}", substrate, why)], s);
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

  [[nodiscard]] const Fitted& fitted_of(const Row& row) const { return fitted_.at({row[0], row[1], row.back()}); }

  // A matrix may give each substrate another configuration.
  [[nodiscard]] bool is_left_to_earlier_substrate(const Space& space, const Row& row) const {
    if (*matrix_.cover != Cover::kFirstSubstrate) return false;
    const std::size_t place = axis("substrate");
    Row earlier = row;
    earlier[axis("configuration")] = kOpen;
    for (earlier[place] = 0; earlier[place] < row[place]; ++earlier[place]) {
      const std::string& substrate = axes_[place].values[static_cast<std::size_t>(earlier[place])];
      if (fitted_of(row).why_not_on(substrate).empty() && space.completable(earlier)) return true;
    }
    return false;
  }

  std::vector<Row> choose(const Space& space, const std::vector<Pattern>& include,
                          const std::vector<Pattern>& required) {
    const std::vector<Row> allowed = all_rows(space);
    std::vector<Row> stay;
    std::vector<Row> rest;
    for (const Row& row : allowed) (any_matches(include, row) ? stay : rest).push_back(row);
    if (*matrix_.cover == Cover::kPairwise) rest = pairwise_rows(space, 1, stay);
    std::erase_if(rest, [&](const Row& row) { return is_left_to_earlier_substrate(space, row); });
    if (!matrix_.sample) {
      stay.append_range(rest);
      return stay;
    }
    std::vector<Row> drawn;
    for (Row& row : rest) (any_matches(required, row) ? stay : drawn).push_back(std::move(row));
    Random random(*matrix_.sample->seed);
    for (std::size_t i = drawn.size(); i > 1; --i) std::swap(drawn[i - 1], drawn[random.below(i)]);
    const auto wanted = static_cast<std::size_t>(*matrix_.sample->cases);
    const std::size_t room = wanted > stay.size() ? wanted - stay.size() : 0;
    drawn.resize(std::min(drawn.size(), room));
    stay.append_range(drawn);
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
      std::string text = values[i];
      if (axes_[i].name.starts_with(kVaryAxis)) {
        if (axes_[i].values.size() == 1) continue;
        text = id_part(axes_[i].name, text, row[i] + 1);
      }
      if (text == kPinned || text == kHealthy) continue;
      if (i + 1 == values.size()) text = short_name(text);
      id += (id.empty() ? "" : ".") + as_name(text);
    }
    return id;
  }

  [[nodiscard]] std::string short_name(const std::string& scenario) const {
    const std::string name = without_family(scenario);
    return families_.at(name) == 1 ? name : scenario;
  }

  static std::string without_family(const std::string& scenario) { return scenario.substr(scenario.rfind('/') + 1); }

  [[nodiscard]] Result<Case> case_of(const Row& row) {
    const std::vector<std::string> values = values_of(row);
    std::vector<Assignment> varied;
    for (const auto& [path, written] : matrix_.axes.vary) {
      const std::string& value = values[axis(std::string(kVaryAxis) + path)];
      varied.push_back({path, value, std::ranges::find(written, value, &Located<std::string>::value)->source});
    }
    const Fitted fitted = CHAMBER_TRY(fitter_.varied(fitted_of(row), values.back(), varied));
    Case test{.id = id_of(row), .values = values, .variant = variant_text(varied)};
    test.cannot = fitted.cannot;
    // The rules that leave cases out do not see the varied values.
    const std::string& substrate = values[axis("substrate")];
    if (const std::string why = fitted.why_not_on(substrate); !why.empty() && !test.cannot)
      test.cannot = fmt::format("not on {}: {}", substrate, why);
    test.overridden = fitted.overrides.overridden;
    test.estimate = fitted.estimate;
    if (*matrix_.run.shift_faults) test.estimate.seconds += fitted.cycle_s / 2;
    test.limit_s = fitted.limit_s;
    test.arguments.push_back(values.back());
    for (const std::string& override_text : fitted.overrides.arguments) {
      test.arguments.insert(test.arguments.end(), {"--set", override_text});
    }
    for (std::size_t i = 0; i < axes_.size(); ++i) apply_axis(axes_[i].name, values[i], fitted, test);
    // Another version can have longer timeouts, which lengthen the scenario.
    const auto sets = static_cast<std::size_t>(std::ranges::count(test.arguments, "--set"));
    if (sets > fitted.overrides.arguments.size() && values[axis("phase")] == kComplete) {
      const double longer_s = digests_.load_seconds(test).value_or(fitted.load_s) - fitted.load_s;
      test.estimate.seconds += longer_s;
      test.limit_s += 2 * std::max(0.0, longer_s);
    }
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
      test.estimate.cores = kKindCores;
      test.limit_s += kKindLimitSeconds;
      if (names_platform(value) || fitted.has_operator) test.limit_s += kMostStretch * fitted.load_s;
    } else if (name == "substrate") {
      for (const WrittenValue& set : fitted.overrides.applied) {
        if (set.path.starts_with("kubernetes.")) test.overridden.push_back(set.not_applied(value + " has no cluster"));
      }
    }
    if (name == "phase" && value != kComplete) {
      test.arguments.insert(test.arguments.end(), {"--until", value});
      test.estimate.seconds = fitted.bring_up_s;
    }
    if (name.starts_with(kVersionAxis) && (value != kPinned || fitted.has_current_versions)) {
      const auto [component, key] = versioned_by(name.substr(kVersionAxis.size()));
      if (component != kClusterKey && !fitted.components.contains(component)) return;
      if (const auto nodes = fitted.overrides.unnamed.find(component); nodes != fitted.overrides.unnamed.end()) {
        test.arguments.insert(test.arguments.end(),
                              {"--set", fmt::format("stack.{}.nodes={}", component, nodes->second)});
      }
      const std::string path = fmt::format("{}.{}", component, key);
      test.arguments.insert(test.arguments.end(), {"--set", fmt::format("stack.{}={}", path, value)});
      for (const WrittenValue& set : fitted.overrides.applied) {
        if (set.path != path || set.value == value) continue;
        test.overridden.push_back(set.not_applied(fmt::format("the axis {} sets {}", name, value)));
      }
    }
  }

  // Many cases lack a component that their environment configures. That is worth a line only when all of them do.
  void note_unused_settings(const std::vector<Row>& rows, std::vector<Case>& cases) const {
    for (const std::size_t place : {axis("environment"), axis("configuration")}) {
      std::map<int, std::set<std::string>> present;
      for (const Row& row : rows) {
        present[row[place]].insert_range(fitted_of(row).components);
      }
      for (std::size_t i = 0; i < rows.size(); ++i) {
        const std::string& name = cases[i].values[place];
        const Environments& all = sources_.environments;
        const Settings& settings =
            place == axis("environment") ? all.environments.at(name).settings : all.configurations.at(name).settings;
        for (const document::Entry& component : settings.entries) {
          if (component.key == kClusterKey || present[rows[i][place]].contains(component.key)) continue;
          cases[i].overridden.push_back(
              {fmt::format("the {0} settings of the {1} {2} are not applied: none of its cases has {0}", component.key,
                           axes_[place].name, name),
               component.key});
        }
      }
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
    const auto cases = std::ranges::to<std::set<Row>>(chosen);
    std::set<int> with_case;
    for (const Row& row : chosen) with_case.insert(row.back());
    std::set<std::pair<std::string, int>> listed;
    std::vector<LeftOut> groups;
    const auto add = [&](const std::string& because, const Row& row) {
      auto group = std::find_if(groups.begin(), groups.end(), [&](const auto& g) { return g.because == because; });
      if (group == groups.end()) group = groups.insert(groups.end(), LeftOut{because, 0, {}});
      ++group->count;
      if (group->examples.size() < kExamples) group->examples.push_back(id_of(row));
      if (with_case.contains(row.back()) || !listed.emplace(because, row.back()).second) return;
      group->scenarios.push_back(values_of(row).back());
    };
    const Space everything(space.sizes(), {});
    for (const Row& row : all_rows(everything)) {
      if (cases.contains(row)) continue;
      const std::optional<std::size_t> rule = space.forbids(row);
      add(rule ? rules_[*rule].because : why_not_chosen(space, row), row);
    }
    return groups;
  }

  [[nodiscard]] std::string why_not_chosen(const Space& space, const Row& row) const {
    if (is_left_to_earlier_substrate(space, row)) return "first-substrate: an earlier substrate supports the scenario";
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

}  // namespace chamber::matrix
