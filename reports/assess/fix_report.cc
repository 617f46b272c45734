#include "reports/assess/fix_report.h"

#include <fmt/ranges.h>

#include <array>
#include <nlohmann/json.hpp>
#include <ranges>
#include <set>

#include "harness/base/text.h"
#include "harness/base/whole_file.h"
#include "matrix/measure/statistics.h"
#include "reports/format/figures.h"
#include "scenarios/language/steps/shell_word.h"

namespace chamber {
namespace {

std::string trial_side_text(TrialMeasure measure, const TrialFigure::Side& side) {
  if (side.values.empty()) return "no verdict";
  const std::size_t some = side.above_zero();
  const std::string share = some == side.values.size() ? "" : fmt::format(" in {} of {}", some, side.values.size());
  switch (measure) {
    case TrialMeasure::kLoss: {
      std::vector<double> losses = side.values;
      std::erase(losses, 0);
      if (some == 0) return "none lost";
      return fmt::format("{}{} lost{}", side.bounds() > 0 ? "at least " : "",
                         plural(static_cast<std::uint64_t>(median(losses)), "write"), share);
    }
    case TrialMeasure::kStayedDown:
      return some == 0 ? "came back" : "stayed down" + share;
    case TrialMeasure::kFailover:
      return some == 0 ? "no failover" : "a failover" + share;
    case TrialMeasure::kOutage:
      break;
  }
  if (some == 0) return "no outage";
  const double usual = median(side.values);
  const double most = std::ranges::max(side.values);
  return fmt::format("{}{}{}", side.bounds() > 0 ? "at least " : "", usual == 0 ? "0 s" : seconds_text(usual),
                     most > 1.5 * usual + 1 ? ", up to " + seconds_text(most) : "");
}

// The figure that a fix is for, or else that failure's outage.
const TrialFigure* leading_figure(const FixTrial& trial) {
  const TrialRow* const row = trial.row(trial.fix.failure);
  if (row == nullptr || row->figures.empty()) return nullptr;
  return &*std::ranges::find_if(row->figures.begin(), row->figures.end() - 1,
                                [](const TrialFigure& one) { return one.without.above_zero() > 0; });
}

std::string about_trial_row(const TrialRow& row) {
  return row.without.empty() ? row.failure : std::string(text::trim_end(row.without.front().about, "."));
}

void add_trial_table(Document& document, const FixTrial& trial) {
  std::vector<const TrialRow*> rows;
  for (const TrialRow& row : trial.rows) rows.push_back(&row);
  std::ranges::stable_sort(rows, {}, [&](const TrialRow* row) {
    return std::tuple(row->failure != trial.fix.failure, !row->has(FixEffect::kBetter), !row->has(FixEffect::kWorse));
  });
  std::size_t same = 0;
  document.table({"Failure", "Now", "With it", "Effect", "Runs"});
  for (const TrialRow* const row : rows) {
    Phrase about(about_trial_row(*row));
    if (const FailureOutcome* const run = row->typical_with()) about.link = run->link;
    const bool lacks_all = std::ranges::all_of(row->figures, [](const auto& one) { return one.with.values.empty(); });
    bool is_shown = false;
    for (const TrialFigure& one : row->figures) {
      if ((one.effect == FixEffect::kSame && &one != leading_figure(trial)) ||
          (lacks_all && &one != &row->figures.back()))
        continue;
      constexpr std::array kStyles{Phrase::kPlain, Phrase::kPass,  Phrase::kFail,
                                   Phrase::kDoubt, Phrase::kDoubt, Phrase::kDoubt};
      document.row({is_shown ? Lines() : Lines({about}),
                    trial_side_text(one.measure, one.without),
                    trial_side_text(one.measure, one.with),
                    {Phrase(std::string(to_string(one.effect)), kStyles.at(std::to_underlying(one.effect)))},
                    fmt::format("{} + {}", one.without.values.size(), one.with.values.size())});
      is_shown = true;
    }
    if (!is_shown) ++same;
  }
  if (same > 0) document.text(fmt::format("It made no difference to {}.", plural(same, "other failure")));
}

// Each reason once.
std::vector<std::string> trial_gaps(const FixTrial& trial) {
  std::map<std::string, std::set<std::string>> failures;
  for (const TrialRow& row : trial.rows) {
    for (const FailureOutcome& run : row.with) {
      if (!run.no_verdict.empty()) failures[run.no_verdict].insert(row.failure);
    }
  }
  std::vector<std::string> lines;
  if (!trial.is_complete) lines.emplace_back("The trial was interrupted.");
  for (const auto& [why, names] : failures)
    lines.push_back(fmt::format("With it, a run of {} was {}", fmt::join(names, ", "), why));
  return lines;
}

std::vector<std::string> commands_of_instruction(const FixProposal::Instruction& step, const FixProposal& fix) {
  std::vector<std::string> commands = step.commands;
  if (!step.names_patch || fix.patch_file.empty()) return commands;
  const std::string directory = fix.patch_directory.empty() ? "" : " -C " + shell_word(fix.patch_directory);
  commands.insert(commands.begin(),
                  fmt::format("git{} apply --unidiff-zero {}", directory, shell_word(fix.patch_file)));
  return commands;
}

// `commands` counts those of the page, which need ids.
void add_one_trial(Document& document, const FixTrial& trial, int& commands) {
  const FixProposal& fix = trial.fix;
  const FixVerdict verdict = trial.verdict();
  std::string word(to_string(verdict));
  word.front() = static_cast<char>(std::toupper(word.front()));
  if (verdict == FixVerdict::kRecommended && !fix.not_tried.empty()) word += " as far as it was tried";
  document.subheading(fmt::format("{}: {}", word, fix.title));
  add_trial_table(document, trial);
  if (!fix.not_tried.empty()) {
    document.pair("Not tried", fmt::format("It may have a cost at {}. Assess all failures before you apply it.",
                                           fmt::join(fix.not_tried, ", ")));
  }
  document.pair("No verdict", Lines().add(trial_gaps(trial), Phrase::kPlain));
  if (verdict == FixVerdict::kDidNotHelp || verdict == FixVerdict::kNoVerdict) return;
  for (const FixProposal::Instruction& step : fix.instructions) {
    document.pair(step.label, {{step.text, Phrase::kProse}, {step.snippet, Phrase::kOutput}});
    for (const std::string& command : commands_of_instruction(step, fix))
      document.command(fmt::format("fix-command-{}", ++commands), command);
  }
}

}  // namespace

void add_trials(Document& document, const Assessment& all) {
  if (!all.trials) return;
  document.heading("fixes", "Fixes that were measured");
  if (all.trials->empty()) document.text("chamber knows no change to try for these findings.");
  int commands = 0;
  for (const FixTrial& trial : *all.trials) add_one_trial(document, trial, commands);
}

nlohmann::json trials_json(const std::vector<FixTrial>& trials) {
  constexpr std::array kMeasures{"lost_writes", "stayed_down", "failover", "down_s"};
  nlohmann::json all = nlohmann::json::array();
  for (const FixTrial& trial : trials) {
    const TrialFigure none;
    const TrialFigure& leading = leading_figure(trial) == nullptr ? none : *leading_figure(trial);
    nlohmann::json& one = all.emplace_back(
        nlohmann::json{{"set", trial.fix.set},
                       {"failure", trial.fix.failure},
                       {"recommended", trial.verdict() == FixVerdict::kRecommended && trial.fix.not_tried.empty()},
                       {"with", leading.with.values},
                       {"without", leading.without.values},
                       {"title", trial.fix.title},
                       {"verdict", to_string(trial.verdict())},
                       {"not_tried", trial.fix.not_tried},
                       {"no_verdict", trial_gaps(trial)},
                       {"patch", trial.fix.patch_file},
                       {"instructions", nlohmann::json::array()},
                       {"figures", nlohmann::json::array()}});
    for (const FixProposal::Instruction& step : trial.fix.instructions)
      one["instructions"].push_back({{"label", step.label},
                                     {"text", step.text},
                                     {"commands", commands_of_instruction(step, trial.fix)},
                                     {"snippet", step.snippet}});
    for (const TrialRow& row : trial.rows) {
      for (const TrialFigure& figure : row.figures) {
        one["figures"].push_back({{"failure", row.failure},
                                  {"measure", kMeasures.at(std::to_underlying(figure.measure))},
                                  {"effect", to_string(figure.effect)},
                                  {"with", figure.with.values},
                                  {"with_at_least", figure.with.is_bound},
                                  {"without", figure.without.values},
                                  {"without_at_least", figure.without.is_bound}});
      }
    }
  }
  return all;
}

Result<void> try_proposals(Assessment& all, const std::filesystem::path& folder, const TrialRunner& runner) {
  for (const auto& [index, fix] : std::views::enumerate(all.fixes)) {
    if (fix.patch.empty()) continue;
    const std::filesystem::path file = folder / "fixes" / fmt::format("{}.patch", index + 1);
    std::error_code reported_below;
    std::filesystem::create_directories(file.parent_path(), reported_below);
    CHAMBER_CHECK(write_whole(file, fix.patch));
    fix.patch_file = file;
  }
  all.trials = CHAMBER_TRY(run_trials(all.fixes, all.outcomes, runner));
  return {};
}

}  // namespace chamber
