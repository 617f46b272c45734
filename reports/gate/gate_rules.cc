#include "reports/gate/gate_rules.h"

#include <fmt/ranges.h>

#include <array>

#include "reports/format/figures.h"

namespace chamber::gate {
namespace {

using document::Object;
using document::Shape;

std::string seconds_of(const document::Located<Duration>& limit) {
  return seconds_text(seconds(*limit));
}

// Each with the keys that all rules have.
Object<GateRule> rule_object(const std::string& name, const std::string& doc) {
  Object<GateRule> object("a rule of " + name, doc);
  object.required("rule", &GateRule::kind, document::exactly(name), doc)
      .optional("name", &GateRule::name, document::text(100), "Distinguishes it from another rule of its kind.")
      .optional("cells", &GateRule::cases, document::text(200), "Only cases whose id matches this pattern.");
  return object;
}

Object<GateRule> with_workload(Object<GateRule> object) {
  object.optional("workload", &GateRule::workload, document::text(100), "Only workloads that match this pattern.");
  return object;
}

Shape<GateRule> with_time(Object<GateRule> object, const char* key, const char* doc) {
  const Shape<Duration> any = document::duration({std::chrono::milliseconds(1), std::chrono::hours(24 * 365)});
  object.required(key, &GateRule::limit, any, doc);
  return object;
}

Shape<GateHarm> harm_shape() {
  return Object<GateHarm>("a fault")
      .required("cells", &GateHarm::cases, document::text(200),
                "Cases whose id matches this pattern; the longest outage counts.")
      .required("times", &GateHarm::times, document::whole({1, 100'000}), "How often it happens per month.");
}

std::string which(const GateRule& rule, const char* all) {
  return rule.workload ? "of " + *rule.workload : all;
}

using Kinds = std::vector<RuleKind>;

void add(Kinds& kinds, const std::string& name, const std::string& doc, Shape<GateRule> shape,
         std::string (*says)(const GateRule&),
         RuleFinding (*look)(const GateRule&, const Cases&, const Surroundings&)) {
  kinds.push_back({name, doc, std::move(shape), says, look});
}

// Those about what was measured.
void add_figures(Kinds& kinds) {
  std::string doc =
      "The share of operations outside of declared faults that were served, of each workload over all cases.";
  Object<GateRule> object = with_workload(rule_object("availability", doc));
  object.required("at_least", &GateRule::at_least, document::percentage(), "Such as 99.9%.");
  add(
      kinds, "availability", doc, object,
      [](const GateRule& rule) {
        return fmt::format("Availability {} outside of declared faults is at least {} %",
                           which(rule, "of every workload"), (**rule.at_least).percent);
      },
      availability);
  doc = "The p99 of each case outside of declared faults and the scenario's warm_up, from the intended start.";
  add(
      kinds, "latency", doc, with_time(with_workload(rule_object("latency", doc)), "p99", "Below this."),
      [](const GateRule& rule) {
        return fmt::format("The p99 {} outside of declared faults is below {}", which(rule, "of every workload"),
                           seconds_of(*rule.limit));
      },
      latency);
  doc = "The monthly availability (SLO) that remains after the measured outages, each at its monthly frequency.";
  object = with_workload(rule_object("error_budget", doc));
  object.required("at_least", &GateRule::at_least, document::percentage(), "Such as 99.9%, which is 43 min a month.")
      .required("harms", &GateRule::harms, document::list_of(harm_shape(), "a list of faults", 1, 100),
                "The faults expected in a month.");
  add(
      kinds, "error_budget", doc, object,
      [](const GateRule& rule) {
        return fmt::format("Projected monthly availability is at least {} % {}", (**rule.at_least).percent,
                           which(rule, "for every workload"));
      },
      error_budget);
  doc = "How long a deployment takes until it is semantically ready.";
  add(
      kinds, "bring_up", doc, with_time(rule_object("bring_up", doc), "at_most", "Less than this."),
      [](const GateRule& rule) {
        return fmt::format("A deployment{} is ready in less than {}", rule.cases ? " of " + *rule.cases : "",
                           seconds_of(*rule.limit));
      },
      bring_up);
}

void add_outages(Kinds& kinds) {
  const std::string doc =
      "Every outage must meet its scenario's limit, even in a failed attempt that was retried. A lower bound meets no "
      "limit.";
  Object<GateRule> object = with_workload(rule_object("outages", doc));
  object.optional("at_most", &GateRule::limit, document::duration({Duration::zero(), std::chrono::hours(24 * 365)}),
                  "The RTO: a limit for every outage, also for those without a budget, such as an assessment's.");
  add(
      kinds, "outages", doc, object,
      [](const GateRule& rule) {
        return fmt::format("Every outage {} must meet its scenario's limit{}", which(rule, "after a fault"),
                           rule.limit ? ", and last at most " + seconds_of(*rule.limit) : "");
      },
      outages);
}

void add_rpo(Kinds& kinds) {
  const std::string doc =
      "Data loss (RPO): the longest stretch of acknowledged writes that a workload lost, or that a restore took back. "
      "The rule also fails if chamber cannot tell how much was lost, or has only a lower bound.";
  Object<GateRule> object = with_workload(rule_object("rpo", doc));
  object.required("at_most", &GateRule::limit, document::duration({Duration::zero(), std::chrono::hours(24 * 365)}),
                  "Such as 5s; 0s allows no loss.");
  add(
      kinds, "rpo", doc, object,
      [](const GateRule& rule) {
        return fmt::format("The data loss (RPO) {} is at most {}", which(rule, "of every workload"),
                           **rule.limit == Duration::zero() ? "0 s" : seconds_of(*rule.limit));
      },
      rpo);
}

Kinds make_kinds() {
  Kinds kinds;
  std::string doc =
      "Every case that the matrix calls required, and every single run, passed; a case that --only left out did not "
      "run.";
  add(
      kinds, "required_cells", doc, rule_object("required_cells", doc),
      [](const GateRule&) { return std::string("Every required case ran and passed"); }, required_cases);
  add_figures(kinds);
  add_outages(kinds);
  add_rpo(kinds);
  doc = "The share of cases that passed only when they were run again.";
  Object<GateRule> object = rule_object("flakes", doc);
  object.required("at_most", &GateRule::at_most, document::percentage(), "Such as 2%.");
  add(
      kinds, "flakes", doc, object,
      [](const GateRule& rule) {
        return fmt::format("At most {} % of the cases are flakes", (**rule.at_most).percent);
      },
      flakes);
  doc =
      "Time under load in passed cases with at least 95 % of their faults proven; a violation in one of them fails the "
      "rule.";
  add(
      kinds, "chaos", doc, with_time(rule_object("chaos", doc), "at_least", "Such as 8h."),
      [](const GateRule& rule) {
        return fmt::format("At least {} under load with faults, and no violation", seconds_of(*rule.limit));
      },
      chaos);
  doc = "No case is inconclusive.";
  add(
      kinds, "nothing_inconclusive", doc, rule_object("nothing_inconclusive", doc),
      [](const GateRule&) { return std::string("No verdict is inconclusive"); }, nothing_inconclusive);
  doc = "No stand-in replaced a real server, and none was broken on purpose.";
  object = rule_object("real_engines", doc);
  object.optional("components", &GateRule::components, document::list_of(document::text(100), "a list of components"),
                  "Only these; default: all.");
  add(
      kinds, "real_engines", doc, object,
      [](const GateRule& rule) {
        return fmt::format("Only real servers ran{}",
                           rule.components.empty() ? "" : fmt::format(" of {}", fmt::join(rule.components, ", ")));
      },
      real_engines);
  doc = "No case was run longer ago than this, in days of UTC.";
  object = rule_object("age", doc);
  object.required("at_most", &GateRule::limit,
                  document::duration({std::chrono::hours(24), std::chrono::hours(24 * 3650)}), "Such as 168h, a week.");
  add(
      kinds, "age", doc, object,
      [](const GateRule& rule) {
        return fmt::format("No result is older than {}",
                           plural(static_cast<std::uint64_t>(**rule.limit / std::chrono::hours(24)), "day"));
      },
      age);
  doc =
      "No outage, latency, availability or bring-up is worse than in the latest earlier release that passed this gate. "
      "A large change that the runs cannot decide also blocks. Every scenario of that release needs seven runs on both "
      "sides. The "
      "tests block at most 5 % of unchanged releases.";
  add(
      kinds, "no_regression", doc, rule_object("no_regression", doc),
      [](const GateRule&) { return std::string("Nothing is worse than in the last release that passed the gate"); },
      no_regression);
  return kinds;
}

}  // namespace

const std::vector<RuleKind>& rule_kinds() {
  static const std::vector<RuleKind> kinds = make_kinds();
  return kinds;
}

std::span<const StandingRule> standing_rules() {
  static constexpr auto kRules = std::to_array<StandingRule>(
      {{kSafetyRule, "No case failed a safety check, or lost writes that no RPO covers", safety},
       {"failed_cells", "No required case failed or ended without a verdict", failed_cases},
       {kKnownDefectsRule, "No case failed with a known defect", known_defects}});
  return kRules;
}

}  // namespace chamber::gate
