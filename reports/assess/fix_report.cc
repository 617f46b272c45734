#include "reports/assess/fix_report.h"

#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "reports/format/figures.h"

namespace chamber {
namespace {

std::string range_of_figures(const FixTrial& trial, const std::vector<FailureOutcome>& runs) {
  const std::vector<double> figures = trial.figures(runs);
  if (figures.empty()) return "a run without a verdict";
  if (trial.finding.kind == AssessFinding::Kind::kStall)
    return fmt::format("a failover in {} of {} runs", std::ranges::count(figures, 1.0), figures.size());
  const auto [least, most] = std::ranges::minmax(figures);
  if (trial.finding.kind == AssessFinding::Kind::kData)
    return least == most ? fmt::format("{} lost writes", most) : fmt::format("{} to {} lost writes", least, most);
  return most == 0 ? "no outage" : fmt::format("an outage of {:.1f} to {:.1f} s", least, most);
}

std::string cost_of_trial(const FixTrial& trial) {
  const auto latency = [](const std::vector<FailureOutcome>& runs) {
    std::vector<double> medians;
    for (const FailureOutcome& run : runs) {
      if (run.median_ms) medians.push_back(*run.median_ms);
    }
    std::ranges::sort(medians);
    return medians.empty() ? "not measured" : milliseconds_text(medians[medians.size() / 2]);
  };
  std::string text =
      fmt::format("The median latency was {} with it, and {} without.", latency(trial.after), latency(trial.before));
  for (const FailureOutcome& stall : trial.stalls) {
    const bool moved = std::ranges::contains(stall.findings, AssessFinding::Kind::kStall, &AssessFinding::kind);
    text += !stall.no_verdict.empty() ? " The stall of 2 s got no verdict."
            : moved                   ? " With it, a stall of 2 s caused a failover."
                                      : " With it, a stall of 2 s caused no failover.";
    for (const AssessFinding& one : stall.findings) {
      if (one.kind <= AssessFinding::Kind::kStayedDown) text += " " + one.text;
    }
  }
  return text;
}

std::string instruction_for(const matrix::CandidateFix& fix, const Assessment& all) {
  const std::string file = all.files.contains(fix.file) ? all.files.at(fix.file) : "";
  const std::string place = all.places.contains(fix.setting()) ? all.places.at(fix.setting()) : file;
  if (!file.empty() && place.starts_with(file)) return fmt::format("In {}, write {}.", place, fix.write);
  const std::string text = fmt::format("In your {} configuration, write {}.", fix.file, fix.write);
  return place.empty() ? text : fmt::format("{} {} describes it, and needs {}.", text, place, fmt::join(fix.set, ", "));
}

}  // namespace

void add_trials(Document& document, const Assessment& all) {
  document.heading("fixes", "Fixes that were measured");
  if (all.trials->empty()) document.text("chamber knows no change to try for these findings.");
  for (const FixTrial& trial : *all.trials) {
    const bool helps = trial.is_recommended();
    document.pair(helps ? Phrase("recommended", Phrase::kPass) : Phrase("not proven", Phrase::kDoubt),
                  {{helps ? instruction_for(trial.fix, all) : trial.fix.write, Phrase::kBold},
                   fmt::format("{} With it: {}. Without: {}. Each side had {}.", trial.before.front().about,
                               range_of_figures(trial, trial.after), range_of_figures(trial, trial.before),
                               plural(trial.after.size(), "run")),
                   {cost_of_trial(trial), Phrase::kSoft}});
  }
}

bool has_fix_to_try(const Assessment& all) {
  return std::ranges::any_of(ranked_findings(all.outcomes), [&](const AssessFinding& finding) {
    return std::ranges::any_of(all.fixes, [&](const matrix::CandidateFix& fix) { return is_for(fix, finding); });
  });
}

nlohmann::json trials_json(const std::vector<FixTrial>& trials) {
  nlohmann::json all = nlohmann::json::array();
  for (const FixTrial& one : trials) {
    all.push_back({{"set", one.fix.set},
                   {"failure", one.finding.failure},
                   {"recommended", one.is_recommended()},
                   {"with", one.figures(one.after)},
                   {"without", one.figures(one.before)}});
  }
  return all;
}

}  // namespace chamber
