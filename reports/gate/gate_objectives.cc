// The objectives of a release beside their measured values.
#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "reports/format/figures.h"
#include "reports/gate/gate_findings.h"
#include "reports/gate/gate_record.h"

namespace chamber {
namespace {

std::string scenario_of_case(const matrix::CaseResult& test) {
  return test.values.empty() ? test.id : test.values.back();
}

bool rule_covers(const GateRule& rule, const matrix::CaseResult& test, const std::string& workload) {
  return matrix::fits_pattern(rule.cases.value_or("*"), test.id) &&
         matrix::fits_pattern(rule.workload.value_or("*"), workload);
}

// Of the previous release, in any setup.
std::vector<double> previous_values(const Evidence& evidence, const std::string& scenario, const std::string& name) {
  std::vector<double> values;
  if (!evidence.earlier) return values;
  for (const Measured& figure : evidence.earlier->figures) {
    if (figure.scenario == scenario && figure.name == name) values.push_back(figure.value);
  }
  return values;
}

// One run's time against its limit.
struct TimeMeasured {
  std::optional<double> seconds;  // none: it is not known
  std::optional<double> limit_s;
  bool is_met = false;
  bool is_lower_bound = false;
  const matrix::CaseResult* test = nullptr;
};

// Runs with different limits get different rows.
class TimeObjectives {
 public:
  TimeObjectives(const char* kind, const char* figure) : kind_(kind), figure_(figure) {}

  void add(const matrix::CaseResult& test, const std::string& workload, const TimeMeasured& measured) {
    runs_[{scenario_of_case(test), workload, measured.limit_s}].emplace_back(measured).test = &test;
  }

  void append_to(std::vector<GateObjective>& all, const Evidence& evidence) const {
    for (const auto& [key, runs] : runs_) {
      const auto& [scenario, workload, limit_s] = key;
      const TimeMeasured worst = std::ranges::max(
          runs, {}, [](const TimeMeasured& one) { return std::pair(!one.seconds, one.seconds.value_or(0)); });
      const bool is_bound = std::ranges::any_of(runs, &TimeMeasured::is_lower_bound);
      const std::vector<double> before = previous_values(evidence, scenario, figure_ + workload);
      all.push_back(
          {.kind = kind_,
           .scenario = scenario,
           .workload = workload,
           .objective = limit_s ? "at most " + seconds_text(*limit_s) : "",
           .measured = worst.seconds ? (is_bound ? "at least " : "") + time_text(*worst.seconds) : "not measured",
           .previous = before.empty() ? "" : time_text(std::ranges::max(before)),
           .met = limit_s ? std::optional(std::ranges::all_of(runs, &TimeMeasured::is_met)) : std::nullopt,
           .runs = runs.size()});
      for (const TimeMeasured& run : runs) {
        const matrix::Facts& facts = run.test->telling()->facts;
        all.back().about = facts.about;
        all.back().differences.insert_range(differences_for(facts.setup));
        if (!run.is_met) all.back().missed_by.insert(run.test->id);
      }
    }
  }

 private:
  static std::string time_text(double time_s) { return time_s == 0 ? "0 s" : seconds_text(time_s); }

  std::string kind_;
  std::string figure_;
  std::map<std::tuple<std::string, std::string, std::optional<double>>, std::vector<TimeMeasured>> runs_;
};

std::optional<double> stricter(std::optional<double> one, std::optional<double> other) {
  return one && other ? std::min(one, other) : std::max(one, other);
}

std::optional<double> limit_of_gate(const Gate& gate, std::string_view kind, const matrix::CaseResult& test,
                                    const std::string& workload) {
  std::optional<double> limit_s;
  for (const GateRule& rule : gate.rules) {
    if (*rule.kind == kind && rule.limit && rule_covers(rule, test, workload))
      limit_s = stricter(limit_s, seconds(**rule.limit));
  }
  return limit_s;
}

void add_rto(const Gate& gate, const matrix::CaseResult& test, const Downtime& down, TimeObjectives& rto) {
  const std::optional<double> of_gate = limit_of_gate(gate, "outages", test, down.workload);
  const std::optional<double> limit_s = stricter(of_gate, down.limit_s);
  const bool is_met = (!down.limit_s || down.met_limit) && (!of_gate || down.seconds <= *of_gate);
  if (limit_s || down.seconds > 0)
    rto.add(test, down.workload,
            {down.seconds, limit_s, limit_s && is_met && !down.is_lower_bound(), down.is_lower_bound()});
}

// A row for each limit. That of a loss is the strictest of the gate's and its own.
void add_rpo(const Gate& gate, const matrix::CaseResult& test, const matrix::Facts& facts, const Downtime& downtime,
             TimeObjectives& rpo) {
  const std::optional<double> of_gate = limit_of_gate(gate, "rpo", test, downtime.workload);
  std::map<std::optional<double>, std::optional<double>> worst;  // by limit
  for (const Loss& loss : downtime.losses) {
    std::optional<double>& lost_s = worst[stricter(of_gate, loss.limit_s)];
    lost_s = std::max(lost_s.value_or(0), loss.length_s);
  }
  std::optional<double> strictest = stricter(of_gate, downtime.rpo_s);
  for (const matrix::BudgetSeen& budget : facts.budgets) {
    if (budget.name == "lost_since " + downtime.workload) strictest = stricter(strictest, budget.limit);
  }
  if (worst.empty() && downtime.data_loss != LossState::kNotChecked &&
      (strictest || downtime.data_loss >= LossState::kRolledBack))
    worst[strictest] = gate::data_loss_s(facts, downtime);
  // The stack's own `rpo` accepts a lower bound, and the gate's rule does not.
  const bool is_bound = downtime.loss_is_lower_bound();
  for (const auto& [limit_s, lost_s] : worst) {
    const bool is_met = lost_s && limit_s && *lost_s <= *limit_s && !(is_bound && of_gate);
    rpo.add(test, downtime.workload, {lost_s, limit_s, is_met, is_bound});
  }
}

void add_time_objectives(const Gate& gate, const Evidence& evidence, std::vector<GateObjective>& all) {
  TimeObjectives rto("RTO", "outage ");
  TimeObjectives rpo("RPO", "lost_since ");
  for (const matrix::CaseResult& test : evidence.cases) {
    for (const matrix::Attempt* const attempt : gate::measured_attempts(test)) {
      const matrix::Facts& facts = attempt->facts;
      for (const Downtime& one : facts.downtimes) {
        add_rto(gate, test, one, rto);
        add_rpo(gate, test, facts, one, rpo);
      }
    }
  }
  rto.append_to(all, evidence);
  rpo.append_to(all, evidence);
}

// As the rule counts it: over all of its cases together. The results store has only each run's share.
void add_availability(const GateRule& rule, const Evidence& evidence, std::vector<GateObjective>& all) {
  struct Served {
    std::uint64_t operations = 0;
    std::uint64_t served = 0;
    std::size_t runs = 0;
    std::set<std::string> scenarios;
    std::set<std::string> differences;
  };
  std::map<std::string, Served> sums;
  for (const matrix::CaseResult& test : evidence.cases) {
    for (const matrix::Attempt* const attempt : gate::measured_attempts(test)) {
      for (const matrix::Service& service : attempt->facts.services) {
        if (!rule_covers(rule, test, service.workload) || service.operations == 0) continue;
        Served& sum = sums[service.workload];
        sum.operations += service.operations;
        sum.served += service.served;
        ++sum.runs;
        sum.differences.insert_range(differences_for(attempt->facts.setup));
        sum.scenarios.insert(scenario_of_case(test));
      }
    }
  }
  const double least = (**rule.at_least).percent;
  for (const auto& [workload, sum] : sums) {
    std::optional<double> worst_before;
    for (const std::string& scenario : sum.scenarios) {
      for (const double share : previous_values(evidence, scenario, "served " + workload))
        worst_before = std::min(worst_before.value_or(share), share);
    }
    const double share = 100 * static_cast<double>(sum.served) / static_cast<double>(sum.operations);
    all.push_back({"Availability",
                   sum.scenarios.size() == 1 ? *sum.scenarios.begin() : plural(sum.scenarios.size(), "scenario"),
                   workload,
                   fmt::format("at least {} %", least),
                   fmt::format("{:.3f} %", share),
                   worst_before ? fmt::format("{:.3f} % in its worst run", *worst_before) : "",
                   share >= least,
                   sum.runs,
                   "",
                   sum.differences,
                   {workload}});
  }
}

}  // namespace

std::vector<GateObjective> objectives_of(const Gate& gate, const Evidence& evidence) {
  std::vector<GateObjective> all;
  add_time_objectives(gate, evidence, all);
  for (const GateRule& rule : gate.rules) {
    if (*rule.kind == "availability") add_availability(rule, evidence, all);
  }
  return all;
}

}  // namespace chamber
