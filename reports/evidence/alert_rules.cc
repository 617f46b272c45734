#include "reports/evidence/alert_rules.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "harness/history/rule_note.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"

namespace chamber {
namespace {

constexpr std::size_t kMostRulesNamed = 5;
constexpr std::size_t kMostSpansNamed = 6;

// On the time axis of the charts. The text below it says the same.
std::string rule_state_bar(const AlertRuleTimeline& rule, const Timeline& timeline) {
  const double length = std::max(timeline.until_s - timeline.from_s, 1.0);
  const auto percent = [&](double at_s) { return 100 * std::clamp((at_s - timeline.from_s) / length, 0.0, 1.0); };
  std::string bars;
  std::vector<std::string> active;
  for (const AlertRuleTimeline::Span& span : rule.spans) {
    bars += fmt::format(R"(<rect class="{}" x="{:.2f}%" width="{:.2f}%" height="12"/>)", escape_markup(span.state),
                        percent(span.from_s), percent(span.until_s) - percent(span.from_s));
    if (span.state == "inactive" || active.size() > kMostSpansNamed) continue;
    active.push_back(active.size() == kMostSpansNamed ? "…"
                                                      : fmt::format("{} from {} to {}", span.state,
                                                                    clock_text(span.from_s), clock_text(span.until_s)));
  }
  return fmt::format(
      R"(<svg aria-hidden="true">{}</svg>{})", bars,
      active.empty() ? "inactive throughout" : escape_markup(fmt::format("{}", fmt::join(active, ", "))));
}

}  // namespace

std::vector<AlertRuleTimeline> alert_rule_timelines(const History& history) {
  std::map<std::size_t, AlertRuleTimeline> by_number;
  for (const Event& event : history.events) {
    const std::optional<AlertRuleNote> note = AlertRuleNote::read(event);
    if (!note) continue;
    AlertRuleTimeline& rule =
        by_number.try_emplace(note->number, AlertRuleTimeline{note->name, note->expression}).first->second;
    const double at_s = seconds(event.at - history.origin);
    if (!rule.spans.empty()) rule.spans.back().until_s = at_s;
    if (rule.spans.empty() || rule.spans.back().state != note->state) rule.spans.push_back({note->state, at_s, at_s});
    rule.missing = note->missing;
  }
  std::vector<AlertRuleTimeline> rules;
  for (auto& [number, rule] : by_number) rules.push_back(std::move(rule));
  return rules;
}

std::string missing_series_note(const std::vector<AlertRuleTimeline>& rules) {
  std::vector<std::string> named;
  for (const AlertRuleTimeline& rule : rules) {
    if (!rule.missing.empty()) named.push_back(fmt::format("{} in {}", fmt::join(rule.missing, " and "), rule.name));
  }
  if (named.empty()) return {};
  if (named.size() > kMostRulesNamed) {
    named[kMostRulesNamed] = fmt::format("and more in {}", plural(named.size() - kMostRulesNamed, "rule"));
    named.resize(kMostRulesNamed + 1);
  }
  return fmt::format("Some alert rules are not tested, because this never existed in the run: {}.",
                     fmt::join(named, ", "));
}

std::string html::alert_rule_section(const std::vector<AlertRuleTimeline>& rules, const Timeline& timeline) {
  if (rules.empty()) return "";
  std::string out =
      "<h2 id=\"alert-rules\">Alert rules</h2>\n<div class=\"card scroll alert-rules\"><table><thead><tr>"
      "<th scope=\"col\">Rule</th><th scope=\"col\">Expression</th><th scope=\"col\">State</th></tr></thead><tbody>\n";
  for (const AlertRuleTimeline& rule : rules) {
    const std::string missing = fmt::format("{}", fmt::join(rule.missing, ", "));
    out += fmt::format(
        "<tr><th scope=\"row\">{}</th><td><code>{}</code>{}</td><td>{}</td></tr>\n", escape_markup(rule.name),
        escape_markup(rule.expression),
        missing.empty() ? "" : fmt::format("<p class=\"fail\">Never existed: {}</p>", escape_markup(missing)),
        rule_state_bar(rule, timeline));
  }
  return out + "</tbody></table></div>\n";
}

}  // namespace chamber
