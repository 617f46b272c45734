#include "reports/gate/regression.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <tuple>

#include "reports/format/figures.h"
#include "reports/gate/statistics.h"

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

}  // namespace

std::vector<Measured> figures_of(const std::string& scenario, const matrix::Facts& facts) {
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
    if (one.change == Change::kTooFewRuns) by_scenario[one.scenario] = std::max(by_scenario[one.scenario], one.missing);
  }
  std::size_t sum = 0;
  for (const auto& [scenario, missing] : by_scenario) sum += missing;
  return sum;
}

std::string Difference::text() const {
  const auto shown = [&](double value) {
    return unit == "ms" && value >= kSecond ? seconds_text(value / kSecond) : quantity_text(value, unit);
  };
  return fmt::format("{}: {} {}, before {}", scenario, name, shown(after), shown(before));
}

std::vector<Difference> differences(const std::vector<Measured>& before, const std::vector<Measured>& after) {
  std::map<std::tuple<std::string, std::string, std::string>, Values> figures;
  for (const Measured& one : before) figures[{one.scenario, one.name, one.unit}].before.push_back(one.value);
  for (const Measured& one : after) figures[{one.scenario, one.name, one.unit}].after.push_back(one.value);
  std::vector<Difference> all;
  for (const auto& [key, values] : figures) {
    Difference difference{.scenario = std::get<0>(key),
                          .name = std::get<1>(key),
                          .unit = std::get<2>(key),
                          .runs_before = values.before.size(),
                          .runs_after = values.after.size(),
                          .before = median(values.before),
                          .after = median(values.after)};
    for (const std::size_t runs : {values.before.size(), values.after.size()}) {
      difference.missing += runs_per_side() - std::min(runs_per_side(), runs);
    }
    if (values.before.empty() || values.after.empty()) {
      difference.change = values.before.empty() ? Change::kOnlyAfter : Change::kOnlyBefore;
    } else {
      difference.change = difference.missing > 0 ? Change::kTooFewRuns : change_of(values, difference);
    }
    all.push_back(std::move(difference));
  }
  return all;
}

}  // namespace chamber
