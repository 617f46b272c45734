#include "reports/assess/pictures.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "harness/base/text.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/matrix/downtime_report.h"

namespace chamber {
namespace {

std::string tier_markup(const ClientPath::Tier& tier, const char* look) {
  std::string out = fmt::format(R"(<li class="{}"><b>{}</b><ul>)", look, escape_markup(tier.title));
  for (const std::string& host : tier.hosts) out += fmt::format("<li>{}</li>", escape_markup(host));
  return out + "</ul></li>";
}

struct FailureRow {
  const FailureOutcome* outcome;
  std::string fix = {};  // empty: the assessment's own run
};

std::vector<FailureRow> failure_rows(const Assessment& all, bool with_fixes) {
  std::vector<const FailureOutcome*> sorted;
  for (const FailureOutcome& one : all.outcomes) sorted.push_back(&one);
  std::ranges::stable_sort(sorted, std::greater(), [](const FailureOutcome* one) {
    return one->no_verdict.empty() ? one->down_s.value_or(-1) : -2;
  });
  std::vector<FailureRow> rows;
  for (const FailureOutcome* const one : sorted) {
    rows.push_back({one});
    if (!with_fixes || !all.trials) continue;
    for (const FixTrial& trial : *all.trials) {
      const TrialRow* const tried = trial.row(one->failure);
      if (tried == nullptr || tried->typical_with() == nullptr) continue;
      if (trial.fix.failure == one->failure || tried->has(FixEffect::kBetter) || tried->has(FixEffect::kWorse))
        rows.push_back({tried->typical_with(), trial.fix.title});
    }
  }
  return rows;
}

// Places are percentages, so that the texts keep their size at every width.
class OutageBars {
 public:
  explicit OutageBars(const std::vector<FailureRow>& rows) {
    double longest_s = 0;
    for (const FailureRow& row : rows) longest_s = std::max(longest_s, length_s(*row.outcome));
    axis_ = downtime_view::axis_up_to(longest_s);
  }

  [[nodiscard]] Phrase scale() const {
    std::string out = R"(<svg class="scale" role="img" aria-label="Seconds">)";
    for (int i = 0; i < axis_.steps; ++i)
      out +=
          fmt::format(R"(<text class="tick" x="{:.2f}%" y="12">{:g} s</text>)", x(i * axis_.step_s), i * axis_.step_s);
    return Phrase::chart(out + "</svg>");
  }

  Phrase bar(const FailureOutcome& outcome) {
    std::string out = fmt::format(R"(<svg class="parts" role="img" aria-label="{}">)", outcome.down_text());
    for (int i = 0; i <= axis_.steps; ++i)
      out += fmt::format(R"(<line class="grid" x1="{0:.2f}%" x2="{0:.2f}%" y2="100%"/>)", x(i * axis_.step_s));
    if (length_s(outcome) == 0) return Phrase::chart(out + "</svg>");
    std::vector<OutagePart> parts = outcome.parts;
    if (parts.empty()) parts.push_back({.end_s = length_s(outcome)});
    for (const OutagePart& part : parts) {
      phases_.insert(part.phase);
      out += fmt::format(
          R"(<rect class="part-{}" x="{:.2f}%" y="3" width="{:.2f}%" height="16"><title>{}: {}</title></rect>)",
          to_string(part.phase), x(part.start_s - parts.front().start_s), x(std::max(0.0, part.length_s())),
          escape_markup(phase_label(part.phase)), seconds_text(part.length_s()));
    }
    has_bound_ = has_bound_ || outcome.is_lower_bound;
    if (outcome.is_lower_bound)
      out += fmt::format(R"(<svg x="{:.2f}%"><path d="M2 3l11 8l-11 8z"/></svg>)", x(length_s(outcome)));
    return Phrase::chart(out + "</svg>");
  }

  // Of the bars that were drawn.
  [[nodiscard]] std::string legend() const {
    std::string out = R"(<ul class="legend">)";
    for (const OutagePhase phase : phases_)
      out += fmt::format(R"(<li><span class="key of-part part-{}"></span>{}</li>)", to_string(phase),
                         escape_markup(phase_label(phase)));
    if (has_bound_) out += R"(<li><span class="key bound"></span>a lower bound: the test ended the outage</li>)";
    return out + "</ul>";
  }

 private:
  static double length_s(const FailureOutcome& one) { return one.no_verdict.empty() ? one.down_s.value_or(0) : 0; }
  [[nodiscard]] double x(double time_s) const { return 100 * time_s / axis_.end_s(); }

  downtime_view::TimeAxis axis_;
  std::set<OutagePhase> phases_;
  bool has_bound_ = false;
};

}  // namespace

std::vector<ClientPath> client_paths(const std::vector<FailureOutcome>& outcomes) {
  std::vector<ClientPath> paths;
  for (const FailureOutcome& one : outcomes) {
    if (!one.path.service.empty() && !std::ranges::contains(paths, one.path.service, &ClientPath::service))
      paths.push_back(one.path);
  }
  return paths;
}

void add_system_picture(Document& document, const std::vector<FailureOutcome>& outcomes) {
  document.heading("system", "The tested system");
  for (const ClientPath& path : client_paths(outcomes)) {
    std::string out = R"(<ol class="path"><li class="clients"><b>Clients</b></li>)";
    for (const ClientPath::Tier& tier : path.tiers) out += tier_markup(tier, "passed");
    for (const ClientPath::Tier& tier : path.behind) out += tier_markup(tier, "needed");
    document.chart(out + "</ol>");
  }
}

void add_failure_table(Document& document, const Assessment& all, bool with_bars) {
  const bool has_rules =
      std::ranges::any_of(all.outcomes, [](const FailureOutcome& one) { return !one.alert.empty(); });
  const std::vector<FailureRow> rows = failure_rows(all, with_bars);
  OutageBars bars(rows);
  std::vector<Lines> heads{"Failure", "Down", "Lost writes"};
  if (with_bars) heads.insert(heads.begin() + 1, Lines{bars.scale()});
  if (has_rules) heads.emplace_back("Alert");
  document.heading("failures", "Failures");
  document.table(std::move(heads), "outages");
  for (const FailureRow& row : rows) {
    const FailureOutcome& one = *row.outcome;
    const Phrase title(row.fix.empty() ? std::string(text::trim_end(one.about, ".")) : "with " + row.fix,
                       row.fix.empty() ? Phrase::kPlain : Phrase::kItem, one.link);
    const bool is_marked = with_bars && one.lost.value_or(0) > 0;
    std::vector<Lines> cells{Lines{title}, one.down_text(),
                             Lines{Phrase(one.lost_text(), is_marked ? Phrase::kFail : Phrase::kPlain)}};
    if (with_bars) cells.insert(cells.begin() + 1, Lines{bars.bar(one)});
    if (has_rules) cells.emplace_back(one.alert);
    document.row(std::move(cells));
  }
  if (with_bars && !rows.empty()) document.chart(bars.legend());
}

}  // namespace chamber
