#pragma once
// The trial of a fix: its runs of each failure, with the fix and without it, and the judgement of them. Pure.

#include <cstdint>
#include <string>
#include <vector>

#include "reports/assess/findings.h"

namespace chamber {

// A change that may cure a finding, with the instructions that the report prints.
struct FixProposal {
  struct Instruction {
    std::string label;  // "On the running cluster"
    std::string text;
    std::vector<std::string> commands = {};  // of one line each
    std::string snippet = {};                // lines to put into a file
    bool names_patch = false;                // the command that applies the patch comes first
  };

  std::string title;                           // in the team's words: "synchronous_mode: true"
  std::string failure;                         // the one that it is for
  std::vector<std::string> failures = {};      // all that the trial runs, also that one
  std::vector<std::string> not_tried = {};     // the server's other failures, which --only or a shard left out
  std::vector<std::string> may_cause = {};     // failures at which it may do harm in only some runs
  std::vector<std::string> set = {};           // the change as for --set, or as a chart's values
  std::vector<Instruction> instructions = {};  //
  std::string patch = {};                      // for `git apply --unidiff-zero`; may be empty
  std::string patch_directory = {};            // from which it applies; empty: the current one
  std::string patch_file = {};                 // where it was written
  std::vector<std::string> overrides = {};     // as for --set: they make a run apply the fix
};

// The two "maybe" are undecided. kNoVerdict: one side has no run that shows anything.
enum class FixEffect : std::uint8_t { kSame, kBetter, kWorse, kMaybeBetter, kMaybeWorse, kNoVerdict };
[[nodiscard]] std::string_view to_string(FixEffect effect);

enum class TrialMeasure : std::uint8_t { kLoss, kStayedDown, kFailover, kOutage };

// One measure of one failure.
struct TrialFigure {
  struct Side {
    std::vector<double> values;  // of each run with a verdict: lost writes, 1 for yes, or seconds
    std::vector<bool> is_bound;  // whether the test limited that value

    [[nodiscard]] std::size_t above_zero() const;
    [[nodiscard]] std::size_t bounds() const;
  };

  TrialMeasure measure = TrialMeasure::kOutage;
  Side without = {};
  Side with = {};
  FixEffect effect = FixEffect::kSame;
};

struct TrialRow {
  std::string failure;
  std::vector<FailureOutcome> without = {};  // the first is the assessment's own run
  std::vector<FailureOutcome> with = {};
  std::vector<TrialFigure> figures = {};  // from judge(); those that neither side has a run for are left out

  [[nodiscard]] bool has(FixEffect effect) const;
  // The run with the fix whose outage is the median, for a chart. Null if none has one.
  [[nodiscard]] const FailureOutcome* typical_with() const;
};

enum class FixVerdict : std::uint8_t { kRecommended, kTradeOff, kDidNotHelp, kUndecided, kNoVerdict };
[[nodiscard]] std::string_view to_string(FixVerdict verdict);

struct FixTrial {
  FixProposal fix;
  std::vector<TrialRow> rows = {};  // one for each of `fix.failures`
  bool is_complete = true;          // false: it was interrupted

  // Fills the rows' figures.
  void judge();
  [[nodiscard]] bool has(FixEffect effect) const;
  [[nodiscard]] FixVerdict verdict() const;
  // Null if the trial did not run it.
  [[nodiscard]] const TrialRow* row(std::string_view failure) const;
};

}  // namespace chamber
