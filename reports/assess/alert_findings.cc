#include "reports/assess/alert_findings.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "reports/answer/observations.h"
#include "reports/format/figures.h"

namespace chamber {
namespace {

struct RulesAfterFault {
  std::map<double, std::string> fired;  // by the time
  std::set<std::string> pending;
  std::set<std::string> standing;  // active since before the fault, so it says nothing about it
  double unknown_s = 0;            // for so long Prometheus did not answer
};

void follow_rule(const AlertRuleTimeline& rule, double fault_s, RulesAfterFault& all) {
  bool is_standing = false;
  double unknown_s = 0;
  for (const AlertRuleTimeline::Span& span : rule.spans) {
    if (span.state == "unknown") {
      unknown_s += span.until_s - span.from_s;
    } else if (span.state == "inactive") {
      is_standing = false;
    } else if (span.from_s < fault_s || is_standing) {
      is_standing = true;
      if (span.until_s > fault_s && rule.missing.empty()) all.standing.insert(rule.name);
    } else if (span.state == "firing") {
      all.fired.emplace(span.from_s, rule.name);
    } else {
      all.pending.insert(rule.name);
    }
  }
  all.unknown_s = std::max(all.unknown_s, unknown_s);
}

}  // namespace

AlertJudgement judge_alerts(const Report& report, const OutageSpan* outage) {
  constexpr double kLongestUnwatchedS = 10;
  if (report.alert_rules.empty() || report.timeline.faults.empty()) return {};
  const double fault_s = report.timeline.faults.front().start_s;
  RulesAfterFault rules;
  for (const AlertRuleTimeline& rule : report.alert_rules) follow_rule(rule, fault_s, rules);

  AlertJudgement made;
  for (const std::string& name : rules.standing)
    made.not_tested.push_back(fmt::format("the alert {}: it was active before the failure", name));
  bool could_fire = rules.unknown_s <= kLongestUnwatchedS;
  for (const Unscraped& one : report.unscraped) {
    could_fire = false;
    if (one.is_test_limit) {
      made.not_tested.push_back(fmt::format("the alerts for {}: {}", one.component, one.why));
    } else {
      made.unscraped = fmt::format("Prometheus has no metrics of {}, because {}.", one.component, one.why);
    }
  }
  if (rules.fired.empty()) {
    made.first = could_fire || !made.unscraped.empty() ? "none" : "not known";
  } else {
    const auto& [at_s, name] = *rules.fired.begin();
    made.first = fmt::format("{}, after {}", name, seconds_text(at_s - fault_s));
    if (outage == nullptr || at_s <= outage->end_s) return made;
    made.note = fmt::format("{} fired {} after its end.", name, seconds_text(at_s - outage->end_s));
  }
  made.is_unnoticed = could_fire && outage != nullptr;
  if (rules.fired.empty() && !rules.pending.empty())
    made.note = fmt::format("Only pending, because of its `for`: {}.", fmt::join(rules.pending, ", "));
  add_sentence(made.note, missing_series_note(report.alert_rules));
  return made;
}

}  // namespace chamber
