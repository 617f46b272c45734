#include "reports/gate/gate_findings.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/run_facts.h"
#include "harness/check/service/latency.h"
#include "matrix/run/violations.h"
#include "reports/format/figures.h"

namespace chamber::gate {

using matrix::Attempt;
using matrix::CaseResult;
using matrix::Status;

namespace {

// The attempt that decides a case which came to a verdict.
const Attempt* judged(const CaseResult& test) {
  return test.status == Status::kError ? nullptr : test.telling();
}

double percent(std::uint64_t part, std::uint64_t whole) {
  return whole == 0 ? 0 : 100.0 * static_cast<double>(part) / static_cast<double>(whole);
}

bool wanted(const GateRule& rule, std::string_view workload) {
  return matrix::fits_pattern(rule.workload.value_or("*"), workload);
}

struct Measurement {
  const CaseResult& test;
  const Attempt& attempt;

  [[nodiscard]] Offender offender(const std::string& what) const {
    return {test.id, test.attempts.size() > 1 ? fmt::format("attempt {}: {}", attempt.number, what) : what};
  }
};

std::vector<Measurement> measurements_of(const Cases& cases) {
  std::vector<Measurement> all;
  for (const CaseResult* const test : cases) {
    for (const Attempt* const attempt : measured_attempts(*test)) all.push_back({*test, *attempt});
  }
  return all;
}

// The longest outage of each workload in the cases that fit, by its budget's name: "outage vault.register".
std::map<std::string, double> longest_outages(const GateRule& rule, const std::string& pattern, const Cases& cases) {
  std::map<std::string, double> longest;
  for (const Measurement& one : measurements_of(cases)) {
    if (!matrix::fits_pattern(pattern, one.test.id)) continue;
    for (const matrix::BudgetSeen& budget : one.attempt.facts.budgets) {
      // The scope may be "reads" or "writes"; clients of the workload have the longest of them.
      const CheckName name(budget.name);
      if (name.word != "outage") continue;
      const bool scope_is_wanted = !name.scope.empty() && wanted(rule, name.subject + " " + name.scope);
      if (!wanted(rule, name.subject) && !scope_is_wanted) continue;
      double& most = longest[name.subject];
      // One that was within its budget only as far as was seen may have been as long as that.
      most = std::max(most, budget.kept ? budget.observed : std::max(budget.observed, budget.limit));
    }
  }
  return longest;
}

// "vault" of "vault: vault 1.21.0".
std::string component_of(const std::string& engine) {
  return engine.substr(0, engine.find(": "));
}

// Empty if no attempt broke a guarantee. A loss by a known defect is left to the rule known_defects.
std::string why_unsafe(const CaseResult& test) {
  for (const Attempt& attempt : test.attempts) {
    if (!attempt.facts.violations.empty()) return attempt.why.empty() ? attempt.facts.violations.front() : attempt.why;
    if (attempt.status == Status::kKnownDefect) continue;
    if (const auto losses = matrix::unaccepted_losses(attempt.facts); !losses.empty()) return losses.front();
  }
  return "";
}

std::string lower_bound_miss(const Downtime& down) {
  return fmt::format("{}: down for at least {}, because {}", down.workload, seconds_text(down.seconds),
                     down.at_least_because.empty() ? "the load ended first" : down.at_least_because);
}

// An entry for each budget of the run, and with `at_most` for each workload too. It is empty if the outage met it.
std::vector<std::string> misses_of_outages(const GateRule& rule, const matrix::Facts& facts) {
  std::vector<std::string> all;
  for (const matrix::BudgetSeen& budget : facts.budgets) {
    const CheckName name(budget.name);
    if (name.word != "outage" || !wanted(rule, name.subject)) continue;
    const auto down = std::ranges::find(facts.downtimes, name.subject, &Downtime::workload);
    std::string& miss = all.emplace_back();
    if (!budget.kept) {
      miss = fmt::format("{}: {}, at most {}{}", budget.name, quantity_text(budget.observed, budget.unit),
                         quantity_text(budget.limit, budget.unit),
                         budget.observed <= budget.limit ? ", as far as it was measured" : "");
    } else if (!rule.limit && budget.observed > 0 && down != facts.downtimes.end() && down->is_lower_bound()) {
      miss = lower_bound_miss(*down);
    }
  }
  for (const Downtime& down : facts.downtimes) {
    if (!rule.limit || !wanted(rule, down.workload)) continue;
    std::string& miss = all.emplace_back();
    if (down.is_lower_bound()) {
      miss = lower_bound_miss(down);
    } else if (down.seconds > seconds(**rule.limit)) {
      miss = fmt::format("{}: down for {}, at most {}", down.workload, seconds_text(down.seconds),
                         seconds_text(seconds(**rule.limit)));
    }
  }
  return all;
}

RuleFinding finding_of(std::vector<Offender> offenders, std::string_view what_they_did) {
  return {.holds = offenders.empty(),
          .evidence = fmt::format("{} {}", plural(offenders.size(), "case"), what_they_did),
          .offenders = std::move(offenders)};
}

}  // namespace

Offender offender(const CaseResult& test) {
  const Attempt* const telling = test.telling();
  const bool has_own_reason = telling == nullptr || (telling->status != test.status && !test.why.empty());
  return {test.id, fmt::format("{}: {}", to_string(test.status), has_own_reason ? test.why : telling->why)};
}

bool was_retried(const CaseResult& test) {
  return matrix::is_expected(test.status) && test.attempts.size() > 1;
}

std::vector<const Attempt*> measured_attempts(const CaseResult& test) {
  std::vector<const Attempt*> attempts;
  for (const Attempt& attempt : test.attempts) {
    if (&attempt == judged(test) || attempt.status == Status::kFailed) attempts.push_back(&attempt);
  }
  return attempts;
}

// A known defect is left to the rule known_defects, so that one waiver covers it.
RuleFinding required_cases(const GateRule&, const Cases& cases, const Surroundings&) {
  RuleFinding finding;
  std::uint64_t required = 0;
  std::map<Status, std::uint64_t> counts;
  std::set<std::string> scenarios_not_run;
  for (const CaseResult* const test : cases) {
    if (!test->required) continue;
    ++required;
    ++counts[test->status];
    if (test->status == Status::kNotRun)
      scenarios_not_run.insert(test->values.empty() ? test->id : test->values.back());
    if (!matrix::is_expected(test->status)) finding.offenders.push_back(offender(*test));
  }
  if (required == 0) {
    return {.holds = false, .evidence = "no case is required, so nothing was verified", .offenders = {}};
  }
  finding.holds = finding.offenders.empty();
  finding.evidence =
      fmt::format("{} of {} passed", count_text(counts[Status::kPassed]), plural(required, "required case"));
  if (const std::uint64_t not_run = counts[Status::kNotRun]; not_run > 0) {
    finding.evidence += fmt::format("; {} of {} did not run", plural(not_run, "case"),
                                    plural(scenarios_not_run.size(), "required scenario"));
  }
  if (const std::uint64_t known = counts[Status::kKnownDefect]; known > 0) {
    finding.evidence += fmt::format("; {} (see the rule {})", plural(known, "known defect"), kKnownDefectsRule);
  }
  return finding;
}

RuleFinding safety(const Gate&, const Cases& cases) {
  std::vector<Offender> offenders;
  for (const CaseResult* const test : cases) {
    if (std::string why = why_unsafe(*test); !why.empty()) offenders.push_back({test->id, std::move(why)});
  }
  return finding_of(std::move(offenders), "failed a safety check or lost writes");
}

// Only the cases that no other rule reports, so that one waiver covers each.
RuleFinding failed_cases(const Gate& gate, const Cases& cases) {
  std::vector<Offender> offenders;
  for (const CaseResult* const test : cases) {
    const auto reports_it = [&](const GateRule& rule) {
      const bool judges_status = *rule.kind == "required_cells" ||
                                 (*rule.kind == "nothing_inconclusive" && test->status == Status::kInconclusive);
      return judges_status && matrix::fits_pattern(rule.cases.value_or("*"), test->id);
    };
    // An optional case may miss a limit, but its service must come back.
    const bool stayed_down = test->status == Status::kFailed && test->telling() != nullptr &&
                             !std::ranges::all_of(test->telling()->facts.downtimes, &Downtime::ended);
    const bool counts = test->required ? std::ranges::none_of(gate.rules, reports_it) : stayed_down;
    if (counts && !matrix::is_expected(test->status) && why_unsafe(*test).empty()) offenders.push_back(offender(*test));
  }
  return finding_of(std::move(offenders), "did not pass");
}

RuleFinding known_defects(const Gate&, const Cases& cases) {
  std::vector<Offender> offenders;
  for (const CaseResult* const test : cases) {
    if (test->status == Status::kKnownDefect) offenders.push_back(offender(*test));
  }
  return finding_of(std::move(offenders), "failed with a known defect");
}

RuleFinding nothing_inconclusive(const GateRule&, const Cases& cases, const Surroundings&) {
  RuleFinding finding;
  std::uint64_t verdicts = 0;
  for (const CaseResult* const test : cases) {
    verdicts += judged(*test) == nullptr ? 0 : 1;
    if (test->status == Status::kInconclusive) finding.offenders.push_back(offender(*test));
  }
  finding.holds = verdicts > 0 && finding.offenders.empty();
  finding.evidence = verdicts == 0 ? "no case reached a verdict"
                                   : fmt::format("{} of {} inconclusive", count_text(finding.offenders.size()),
                                                 plural(verdicts, "verdict"));
  return finding;
}

RuleFinding availability(const GateRule& rule, const Cases& cases, const Surroundings&) {
  struct Sum {
    std::uint64_t operations = 0;
    std::uint64_t served = 0;
    std::vector<Offender> lost;
  };
  std::map<std::string, Sum> sums;
  for (const Measurement& one : measurements_of(cases)) {
    for (const matrix::Service& service : one.attempt.facts.services) {
      if (!wanted(rule, service.workload)) continue;
      Sum& sum = sums[service.workload];
      sum.operations += service.operations;
      sum.served += service.served;
      if (service.served < service.operations) {
        sum.lost.push_back(
            one.offender(fmt::format("{}: {} of {} operations were not served", service.workload,
                                     count_text(service.operations - service.served), count_text(service.operations))));
      }
    }
  }
  RuleFinding finding;
  const double least = (**rule.at_least).percent;
  for (auto& [workload, sum] : sums) {
    const double share = percent(sum.served, sum.operations);
    finding.evidence += fmt::format("{}{} {:.3f} % of {}", finding.evidence.empty() ? "" : "; ", workload, share,
                                    count_text(sum.operations));
    if (sum.operations > 0 && share >= least) continue;
    finding.offenders.push_back({"", fmt::format("{}: {:.3f} %, at least {} %", workload, share, least)});
    finding.offenders.append_range(sum.lost);
  }
  finding.holds = !sums.empty() && finding.offenders.empty();
  if (sums.empty()) finding.evidence = "nothing was measured outside of faults";
  return finding;
}

RuleFinding latency(const GateRule& rule, const Cases& cases, const Surroundings&) {
  RuleFinding finding;
  double worst = 0;
  std::string remark_on_worst;
  std::uint64_t measured = 0;
  const double most = seconds(**rule.limit) * 1000;
  for (const Measurement& one : measurements_of(cases)) {
    for (const matrix::Service& service : one.attempt.facts.services) {
      if (!wanted(rule, service.workload) || !service.p99_ms) continue;
      ++measured;
      const std::string remark = few_requests_remark(0.99, service.operations);
      if (*service.p99_ms >= worst) remark_on_worst = remark;
      worst = std::max(worst, *service.p99_ms);
      if (*service.p99_ms < most) continue;
      finding.offenders.push_back(
          one.offender(fmt::format("{}: p99 {}{}", service.workload, milliseconds_text(*service.p99_ms), remark)));
    }
  }
  finding.holds = measured > 0 && finding.offenders.empty();
  finding.evidence = measured == 0 ? "nothing was measured outside of faults"
                                   : fmt::format("worst p99 {}{} in {}", milliseconds_text(worst), remark_on_worst,
                                                 plural(measured, "measurement"));
  return finding;
}

RuleFinding outages(const GateRule& rule, const Cases& cases, const Surroundings&) {
  RuleFinding finding;
  std::uint64_t measured = 0;
  std::uint64_t known = 0;
  for (const Measurement& one : measurements_of(cases)) {
    for (const std::string& miss : misses_of_outages(rule, one.attempt.facts)) {
      ++measured;
      if (miss.empty()) continue;
      if (one.attempt.status == Status::kKnownDefect) {
        ++known;
      } else {
        finding.offenders.push_back(one.offender(miss));
      }
    }
  }
  finding.holds = measured > 0 && finding.offenders.empty();
  // With `at_most`, one outage can have two limits.
  finding.evidence = measured == 0
                         ? "no outage was measured against a budget"
                         : fmt::format("{} of {} met", count_text(measured - known - finding.offenders.size()),
                                       plural(measured, "limit"));
  if (known > 0) finding.evidence += fmt::format("; {} over budget with a known defect", count_text(known));
  return finding;
}

std::optional<double> data_loss_s(const matrix::Facts& facts, const Downtime& downtime) {
  if (!downtime.losses.empty()) return std::ranges::max(downtime.losses, {}, &Loss::length_s).length_s;
  // A result from before 0.10.0 has only these figures.
  std::optional<double> lost_s;
  for (const matrix::BudgetSeen& budget : facts.budgets) {
    if (budget.name == "lost_since " + downtime.workload) lost_s = std::max(lost_s.value_or(0), budget.observed);
  }
  // Then `lost_since` looked at another fault than the one that lost them.
  if (lost_s == 0 && (matrix::has_lost_writes(downtime) || downtime.data_loss == LossState::kRolledBack))
    return std::nullopt;
  return !lost_s && downtime.data_loss == LossState::kNone ? 0 : lost_s;
}

RuleFinding rpo(const GateRule& rule, const Cases& cases, const Surroundings&) {
  RuleFinding finding;
  double worst_s = 0;
  bool is_bound = false;
  std::uint64_t measured = 0;
  for (const Measurement& one : measurements_of(cases)) {
    for (const Downtime& downtime : one.attempt.facts.downtimes) {
      if (!wanted(rule, downtime.workload) || downtime.data_loss == LossState::kNotChecked) continue;
      const std::optional<double> lost_s = data_loss_s(one.attempt.facts, downtime);
      if (!lost_s) {
        const bool has_loss = downtime.data_loss >= LossState::kRolledBack;
        finding.offenders.push_back(
            one.offender(downtime.workload + (has_loss ? ": no read showed how much data it lost"
                                                       : ": no check could tell whether it lost data")));
        continue;
      }
      ++measured;
      worst_s = std::max(worst_s, *lost_s);
      if (downtime.loss_is_lower_bound()) {
        is_bound = true;
        finding.offenders.push_back(one.offender(fmt::format("{}: lost at least {}, and a longer lag would lose more",
                                                             downtime.workload, seconds_text(*lost_s))));
      } else if (*lost_s > seconds(**rule.limit)) {
        finding.offenders.push_back(one.offender(fmt::format("{}: lost {}", downtime.workload, seconds_text(*lost_s))));
      }
    }
  }
  finding.holds = measured > 0 && finding.offenders.empty();
  const std::string worst =
      worst_s == 0 ? "no loss" : fmt::format("worst loss {}{}", is_bound ? "at least " : "", seconds_text(worst_s));
  finding.evidence = measured == 0 ? "no data loss was measured or ruled out"
                                   : fmt::format("{} in {}", worst, plural(measured, "measurement"));
  return finding;
}

RuleFinding error_budget(const GateRule& rule, const Cases& cases, const Surroundings&) {
  constexpr double kMonth = 30 * 24 * 60 * 60;
  RuleFinding finding;
  std::map<std::string, double> spent;
  for (const GateHarm& harm : rule.harms) {
    const std::map<std::string, double> longest = longest_outages(rule, *harm.cases, cases);
    if (longest.empty()) finding.offenders.push_back({"", "no outage was measured in " + *harm.cases});
    for (const auto& [workload, outage] : longest) spent[workload] += outage * static_cast<double>(harm.times);
  }
  const double budget = kMonth * (100 - (**rule.at_least).percent) / 100;
  for (const auto& [workload, sum] : spent) {
    finding.evidence += fmt::format("{}{} {} of {} a month", finding.evidence.empty() ? "" : "; ", workload,
                                    seconds_text(sum), seconds_text(budget));
    if (sum <= budget) continue;
    finding.offenders.push_back(
        {"", fmt::format("{}: {} a month, at most {}", workload, seconds_text(sum), seconds_text(budget))});
  }
  finding.holds = !spent.empty() && finding.offenders.empty();
  if (spent.empty()) finding.evidence = "no outage was measured";
  return finding;
}

RuleFinding bring_up(const GateRule& rule, const Cases& cases, const Surroundings&) {
  RuleFinding finding;
  double worst = 0;
  std::uint64_t measured = 0;
  for (const Measurement& one : measurements_of(cases)) {
    const double took = one.attempt.facts.bring_up_s;
    if (took <= 0) continue;
    ++measured;
    worst = std::max(worst, took);
    if (took >= seconds(**rule.limit)) finding.offenders.push_back(one.offender(seconds_text(took)));
  }
  finding.holds = measured > 0 && finding.offenders.empty();
  finding.evidence = measured == 0
                         ? "no deployment was measured"
                         : fmt::format("slowest of {}: {}", plural(measured, "deployment"), seconds_text(worst));
  return finding;
}

RuleFinding flakes(const GateRule& rule, const Cases& cases, const Surroundings&) {
  RuleFinding finding;
  std::uint64_t ran = 0;
  for (const CaseResult* const test : cases) {
    ran += test->attempts.empty() ? 0 : 1;
    if (was_retried(*test)) finding.offenders.push_back({test->id, "first " + test->attempts.front().why});
  }
  const double share = percent(finding.offenders.size(), ran);
  finding.evidence = ran == 0 ? "nothing was run"
                              : fmt::format("{} of {} ({:.2f} %)", plural(finding.offenders.size(), "flake"),
                                            plural(ran, "case"), share);
  finding.holds = ran > 0 && share <= (**rule.at_most).percent;
  if (finding.holds) finding.offenders.clear();
  return finding;
}

RuleFinding chaos(const GateRule& rule, const Cases& cases, const Surroundings&) {
  RuleFinding finding;
  double survived_s = 0;
  std::uint64_t faults = 0;
  for (const CaseResult* const test : cases) {
    const Attempt* const attempt = judged(*test);
    if (attempt == nullptr || (attempt->facts.faults == 0 && attempt->facts.violations.empty())) continue;
    if (test->status == Status::kFailed) finding.offenders.push_back(offender(*test));
    // Only a random schedule passes with an unproven fault.
    if (test->status != Status::kPassed || !has_enough_proofs(attempt->facts.faults_proved, attempt->facts.faults))
      continue;
    // A step without a proof may have done nothing.
    if (attempt->facts.steps_without_proof >= attempt->facts.faults_proved) continue;
    survived_s += attempt->facts.load_s;
    faults += attempt->facts.faults_proved - attempt->facts.steps_without_proof;
  }
  const double least = seconds(**rule.limit);
  if (survived_s < least) {
    finding.offenders.push_back({"", fmt::format("{}, at least {}", seconds_text(survived_s), seconds_text(least))});
  }
  finding.holds = finding.offenders.empty();
  finding.evidence = fmt::format("{} under load with {}", seconds_text(survived_s), plural(faults, "proven fault"));
  return finding;
}

// A stand-in at any attempt is one: nobody knows what the real engine would have done.
RuleFinding real_engines(const GateRule& rule, const Cases& cases, const Surroundings&) {
  RuleFinding finding;
  std::uint64_t ran = 0;
  std::set<std::string> there;
  const auto asked = [&rule](const std::string& component) {
    const std::vector<std::string>& only = rule.components;
    return only.empty() || std::ranges::contains(only, component);
  };
  for (const CaseResult* const test : cases) {
    std::set<std::string> stand_ins;
    bool told = false;
    for (const Attempt& attempt : test->attempts) {
      for (const std::string& engine : attempt.facts.engines) there.insert(component_of(engine));
      told = told || !attempt.facts.engines.empty();
      stand_ins.insert_range(attempt.facts.stand_ins);
    }
    ran += told ? 1 : 0;
    for (const std::string& component : stand_ins) {
      if (asked(component)) finding.offenders.push_back({test->id, component + " was not the real server"});
    }
  }
  finding.evidence = ran == 0
                         ? "no case records which servers ran"
                         : fmt::format("{} in {}", plural(finding.offenders.size(), "stand-in"), plural(ran, "case"));
  for (const std::string& component : rule.components) {
    if (!there.contains(component)) finding.offenders.push_back({"", component + " ran in no case"});
  }
  finding.holds = ran > 0 && finding.offenders.empty();
  return finding;
}

// By the attempts that count: what is older than that says little of today's release.
RuleFinding age(const GateRule& rule, const Cases& cases, const Surroundings& around) {
  RuleFinding finding;
  std::optional<Day> oldest;
  for (const CaseResult* const test : cases) {
    const Attempt* const attempt = test->telling();
    if (attempt == nullptr) continue;
    const std::optional<Day> day = day_of(attempt->started);
    if (!day) {
      finding.offenders.push_back({test->id, "it does not record when it was run"});
      continue;
    }
    oldest = std::min(oldest.value_or(*day), *day);
    // What is dated after today can't be older or younger than anything: one of the clocks was wrong.
    const bool young = around.today - *day <= **rule.limit && *day <= around.today;
    if (!young) finding.offenders.push_back({test->id, "run on " + to_string(*day)});
  }
  finding.holds = oldest && finding.offenders.empty();
  finding.evidence = oldest ? "the oldest was run on " + to_string(*oldest) : "nothing was run";
  return finding;
}

}  // namespace chamber::gate
