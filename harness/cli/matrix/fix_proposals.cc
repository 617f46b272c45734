#include "harness/cli/matrix/fix_proposals.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ranges>

#include "fixtures/platform/files/team_files.h"
#include "harness/base/text.h"
#include "harness/cell/substrates.h"
#include "matrix/assess/fix_edits.h"
#include "matrix/environments/server_files.h"
#include "reports/assess/chart_fixes.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

struct FindingToCure {
  const matrix::CandidateFix* fix;
  const FailureOutcome* outcome;
  const AssessFinding* finding;
};

std::optional<FindingToCure> finding_for(const matrix::CandidateFix& fix, const std::vector<FailureOutcome>& outcomes) {
  for (const std::string& failure : fix.failures) {
    const auto outcome = std::ranges::find(outcomes, failure, &FailureOutcome::failure);
    if (outcome == outcomes.end()) continue;
    for (const AssessFinding& finding : outcome->findings) {
      if (std::ranges::contains(fix.findings, finding.kind_name()) &&
          (fix.causes.empty() || std::ranges::contains(fix.causes, finding.setting)))
        return FindingToCure{&fix, &*outcome, &finding};
    }
  }
  return std::nullopt;
}

// Makes the `setup` of a trial's runs and the report's instructions from the same steps.
class RolloutWriter {
 public:
  RolloutWriter(const FindingToCure& cure, const matrix::FixEdits& edits) : cure_(cure), edits_(edits) {}

  void add(const matrix::FixRollout& rollout, const std::vector<matrix::FixChange>& changes) {
    std::vector<std::string> arguments;
    std::vector<std::string> pairs;
    for (const matrix::FixChange& one : changes) {
      arguments.push_back(text::replaced(text::replaced(rollout.each, "{key}", one.key), "{value}", one.value));
      pairs.push_back(one.key + "=" + one.value);
    }
    changes_ = fmt::to_string(fmt::join(pairs, " "));
    if (!rollout.edit.empty()) add_step({.on = cure_.fix->component + ".all", .run = rollout.edit});
    for (matrix::FixStep step : rollout.steps) {
      for (std::string& command : step.commands)
        command = text::replaced(command, "{changes}", fmt::to_string(fmt::join(arguments, " ")));
      add_step(step);
      if (!step.commands.empty()) running_.push_back({"To apply it", step.text, step.commands});
    }
    if (!rollout.edit.empty() || label_.empty()) label_ = rollout.label;
    needs_edit_ = needs_edit_ || !rollout.edit.empty();
  }

  void add_step(const matrix::FixStep& step) {
    const std::string& component = cure_.fix->component;
    const auto count = cure_.outcome->settings.find(fmt::format("stack.{}.nodes", component));
    std::vector<std::string> nodes;
    while (count != cure_.outcome->settings.end() && std::ssize(nodes) < text::number<int>(count->second).value_or(0))
      nodes.push_back(fmt::format("{}-{}", component, nodes.size()));
    std::string script;
    for (const std::string& command : step.commands) script += command + "\n";
    nlohmann::json& entry = setup_.emplace_back(nlohmann::json{
        {"run", script + step.run},
        {"timeout", "2m"},
        {"env",
         {{"CHANGES", changes_}, {"NODES", fmt::to_string(fmt::join(nodes, " "))}, {"BACKEND", edits_.backend}}}});
    if (!step.on.empty()) entry["on"] = text::split(step.on, ',');
    if (!step.retry_for.empty()) entry["retry_for"] = step.retry_for;
  }

  [[nodiscard]] bool needs_edit() const { return needs_edit_; }
  [[nodiscard]] std::string setup() const { return "setup=" + setup_.dump(); }

  [[nodiscard]] std::vector<FixProposal::Instruction> instructions() const {
    std::vector<std::string> sentences = edits_.described;
    if (!edits_.patched.empty())
      sentences.push_back(fmt::format("The patch changes {}:", fmt::join(edits_.patched, ", ")));
    std::vector<FixProposal::Instruction> all = running_;
    if (!sentences.empty()) {
      all.insert(needs_edit_ ? all.begin() : all.end(),
                 {.label = label_, .text = fmt::to_string(fmt::join(sentences, " ")), .names_patch = true});
    }
    return all;
  }

 private:
  const FindingToCure& cure_;
  const matrix::FixEdits& edits_;
  nlohmann::json setup_ = nlohmann::json::array();
  std::vector<FixProposal::Instruction> running_;
  std::string changes_;
  std::string label_;
  bool needs_edit_ = false;
};

Result<std::optional<FixProposal>> proposal_for(const FindingToCure& cure, const TeamHosts& team,
                                                const matrix::AssessRequest& request) {
  const matrix::CandidateFix& fix = *cure.fix;
  const std::vector<matrix::FixChange> changes = matrix::changes_to_make(fix, cure.outcome->settings);
  const matrix::FixEdits edits = CHAMBER_TRY(matrix::edits_for(fix, changes, team, request.environment.directory));
  if (edits.rollouts.empty()) return std::optional<FixProposal>();
  RolloutWriter writer(cure, edits);
  for (const matrix::FixRollout& rollout : CHAMBER_TRY(matrix::rollouts_of(fix.component))) {
    if (edits.rollouts.contains(rollout.name)) writer.add(rollout, edits.rollouts.at(rollout.name));
  }
  for (const matrix::FixStep& step : fix.read_back) writer.add_step(step);
  // A pod lacks the programs that edit its file.
  if (writer.needs_edit() && request.on != "local") return std::optional<FixProposal>();
  return std::optional(
      FixProposal{.title = edits.title,
                  .failure = cure.outcome->failure,
                  .may_cause = fix.may_cause,
                  .set = changes | std::views::transform(&matrix::FixChange::set) | std::ranges::to<std::vector>(),
                  .instructions = writer.instructions(),
                  .patch = edits.patch,
                  .patch_directory = edits.directory,
                  .overrides = {writer.setup()}});
}

}  // namespace

Result<std::vector<FixProposal>> proposals_for(const std::vector<FailureOutcome>& outcomes,
                                               const matrix::AssessRequest& request,
                                               const std::vector<std::string>& fitting) {
  if (names_platform(request.on)) return chart_fixes(outcomes, fitting);
  std::vector<FixProposal> proposals;
  const std::vector<matrix::CandidateFix> candidates = CHAMBER_TRY(matrix::candidate_fixes());
  std::vector<FindingToCure> cures;
  for (const matrix::CandidateFix& fix : candidates) {
    if (const std::optional<FindingToCure> cure = finding_for(fix, outcomes)) cures.push_back(*cure);
  }
  std::ranges::stable_sort(cures, {},
                           [](const FindingToCure& one) { return std::pair(one.finding->kind, -one.finding->size); });
  const TeamHosts team = CHAMBER_TRY(
      with_contents(request.environment.directory,
                    CHAMBER_TRY(matrix::read_files_of(request.environment, language::standard_vocabulary())).team));
  for (const FindingToCure& cure : cures) {
    std::optional<FixProposal> proposal = CHAMBER_TRY(proposal_for(cure, team, request));
    if (!proposal) continue;
    const auto is_of_server = [&](const std::string& failure) {
      return failure.starts_with(cure.fix->server + "-") || std::ranges::contains(cure.fix->failures, failure);
    };
    std::ranges::copy_if(outcomes | std::views::transform(&FailureOutcome::failure),
                         std::back_inserter(proposal->failures), is_of_server);
    std::ranges::copy_if(fitting, std::back_inserter(proposal->not_tried), [&](const std::string& failure) {
      return is_of_server(failure) && !std::ranges::contains(proposal->failures, failure);
    });
    proposals.push_back(*std::move(proposal));
  }
  return proposals;
}

}  // namespace chamber
