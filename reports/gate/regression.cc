#include "reports/gate/regression.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>

#include "matrix/matrix.h"
#include "reports/format/figures.h"
#include "reports/gate/statistics.h"
#include "reports/gate/versions.h"

namespace chamber {
namespace {

constexpr double kSecond = 1000;

// Of shares and rates more is better; of times less.
bool more_is_better(const std::string& unit) {
  return unit == "%" || unit == "/s";
}

// Smaller changes are the clock's and the scheduler's, however often they are seen.
double floor_of(const std::string& unit) {
  if (unit == "s") return 0.1;
  if (unit == "%") return 0.01;
  return unit == "ms" ? 1 : 0;
}

struct Values {
  std::vector<double> before;
  std::vector<double> after;
};

std::vector<double> negated(std::vector<double> values) {
  for (double& value : values) value = -value;
  return values;
}

Change change_of(const Values& values, const Difference& difference) {
  const double step = difference.after - difference.before;
  const double base = difference.unit == "%" ? 100 - difference.before : difference.before;
  const bool noticed = std::abs(step) > std::max(kNoticed * std::abs(base), floor_of(difference.unit));
  if (!noticed) return Change::kSame;
  const bool up = step > 0;
  const double chance = up ? higher_by_chance(values.before, values.after)
                           : higher_by_chance(negated(values.before), negated(values.after));
  if (chance >= kChance) return Change::kSame;
  return up == more_is_better(difference.unit) ? Change::kBetter : Change::kWorse;
}

struct Sides {
  std::vector<const Measured*> before;
  std::vector<const Measured*> after;
};

// Of the components that have several versions within one side: " vault=1.21.0" for each line of versions.
std::map<std::string, std::string> varied_versions(const Sides& sides) {
  std::map<std::string, std::string> labels;
  std::set<std::string> varied;
  for (const auto* const side : {&sides.before, &sides.after}) {
    std::set<std::string> lines;
    for (const Measured* const one : *side) lines.insert(one->versions);
    std::map<std::string, std::string> first;
    for (const std::string& line : lines) {
      labels.try_emplace(line);
      for (const auto& [component, version] : versions_in(line)) {
        if (first.try_emplace(component, version).first->second != version) varied.insert(component);
      }
    }
  }
  for (auto& [line, label] : labels) {
    for (const auto& [component, version] : versions_in(line)) {
      if (varied.contains(component)) label += fmt::format(" {}={}", component, version);
    }
  }
  return labels;
}

std::map<std::string, Values> by_versions(const Sides& sides) {
  const std::map<std::string, std::string> labels = varied_versions(sides);
  std::map<std::string, Values> groups;
  for (const Measured* const one : sides.after) groups[labels.at(one->versions)].after.push_back(one->value);
  if (groups.empty()) groups.try_emplace("");
  for (auto& [label, values] : groups) {
    std::vector<double> others;
    for (const Measured* const one : sides.before)
      (labels.at(one->versions) == label ? values.before : others).push_back(one->value);
    if (values.before.empty()) values.before = std::move(others);
  }
  return groups;
}

Difference difference_of(const Measured& figure, const std::string& versions, const Values& values) {
  Difference difference{.scenario = figure.scenario,
                        .name = figure.name,
                        .unit = figure.unit,
                        .runs_before = values.before.size(),
                        .runs_after = values.after.size(),
                        .before = median(values.before),
                        .after = median(values.after),
                        .setup = figure.setup + versions};
  for (const std::size_t runs : {values.before.size(), values.after.size()}) {
    difference.missing += runs_per_side() - std::min(runs_per_side(), runs);
  }
  if (values.before.empty() || values.after.empty()) {
    difference.change = values.before.empty() ? Change::kOnlyAfter : Change::kOnlyBefore;
  } else {
    difference.change = difference.missing > 0 ? Change::kTooFewRuns : change_of(values, difference);
  }
  return difference;
}

}  // namespace

std::string setup_of(const std::string& environment, const std::string& configuration, const std::string& substrate,
                     const std::string& phase) {
  std::string setup;
  for (const std::string* const part : {&environment, &configuration, &substrate, &phase}) {
    if (!part->empty()) setup += (setup.empty() ? "" : ".") + *part;
  }
  return setup;
}

// The axes are environment, configuration, substrate, any versions, phase, perhaps system, and scenario.
std::string setup_of(const matrix::CaseResult& test) {
  constexpr std::size_t kFewestAxes = 5;
  const std::vector<std::string>& values = test.values;
  if (values.size() < kFewestAxes) return "";
  std::size_t phase = values.size() - 2;
  if (values[phase] == matrix::kHealthy || values[phase] == matrix::kBroken) --phase;
  return setup_of(values[0], values[1], values[2], values[phase]);
}

std::vector<Measured> figures_of(const std::string& scenario, const matrix::Facts& facts, const std::string& setup) {
  std::vector<Measured> all{{scenario, "bring-up", "s", facts.bring_up_s}};
  for (const matrix::BudgetSeen& budget : facts.budgets) {
    if (budget.unit == "operations") continue;  // how much was tried says nothing of how well it went
    all.push_back({scenario, budget.name, budget.unit, budget.observed});
  }
  for (const matrix::Service& service : facts.services) {
    if (service.p99_ms) all.push_back({scenario, "p99 " + service.workload, "ms", *service.p99_ms});
    if (service.operations == 0) continue;
    const double share = static_cast<double>(service.served) / static_cast<double>(service.operations);
    all.push_back({scenario, "served " + service.workload, "%", 100 * share});
  }
  const std::string versions = versions_line(facts.engines);
  for (Measured& figure : all) {
    figure.setup = setup;
    figure.versions = versions;
  }
  return all;
}

std::string_view to_string(Change change) {
  constexpr std::array<std::string_view, 6> kNames = {"same",         "worse",       "better",
                                                      "too few runs", "only before", "only after"};
  return kNames.at(static_cast<std::size_t>(change));
}

bool Difference::was_compared() const {
  return change == Change::kSame || change == Change::kWorse || change == Change::kBetter;
}

std::size_t runs_per_side() {
  static const std::size_t kNeeded = runs_needed(kChance);
  return kNeeded;
}

std::size_t missing_runs(const std::vector<Difference>& all) {
  std::map<std::string, std::size_t> by_scenario;
  for (const Difference& one : all) {
    if (one.change == Change::kTooFewRuns)
      by_scenario[one.subject()] = std::max(by_scenario[one.subject()], one.missing);
  }
  std::size_t sum = 0;
  for (const auto& [scenario, missing] : by_scenario) sum += missing;
  return sum;
}

std::string Difference::subject() const {
  return setup.empty() ? scenario : fmt::format("{} ({})", scenario, setup);
}

std::string Difference::text() const {
  const auto shown = [&](double value) {
    return unit == "ms" && value >= kSecond ? seconds_text(value / kSecond) : quantity_text(value, unit);
  };
  return fmt::format("{}: {} {}, before {}", subject(), name, shown(after), shown(before));
}

std::vector<Difference> differences(const std::vector<Measured>& before, const std::vector<Measured>& after) {
  std::map<std::array<std::string_view, 4>, Sides> figures;
  for (const Measured& one : before) figures[{one.scenario, one.setup, one.name, one.unit}].before.push_back(&one);
  for (const Measured& one : after) figures[{one.scenario, one.setup, one.name, one.unit}].after.push_back(&one);
  std::vector<Difference> all;
  for (const auto& [key, sides] : figures) {
    const Measured& figure = *(sides.after.empty() ? sides.before : sides.after).front();
    for (const auto& [versions, values] : by_versions(sides)) all.push_back(difference_of(figure, versions, values));
  }
  return all;
}

}  // namespace chamber
