#pragma once
// The report of `chamber assess`.

#include "matrix/result.h"
#include "reports/assess/findings.h"
#include "reports/assess/fix_trial.h"
#include "reports/assess/next_commands.h"
#include "reports/tested/tested.h"

namespace chamber {

struct Assessment {
  std::vector<FailureOutcome> outcomes;
  WhatWasTested tested;
  matrix::MatrixResult result;  // it alone has the verdict
  std::vector<std::string> not_tested = {};
  std::vector<FixProposal> fixes = {};  // that apply to the findings
  std::optional<std::vector<FixTrial>> trials = {};
  std::map<std::string, std::string> places = {};  // of the settings: see places_of_settings()
  std::map<std::string, std::string> files = {};   // the team's, by kind
  NextCommands commands = {};
};

// From the stored runs alone, which are in or beside `folder`.
[[nodiscard]] Assessment stored_assessment(const matrix::MatrixResult& result, const std::filesystem::path& folder);

// The finding's cause and its keys, as sentences. Empty if the run shows none.
[[nodiscard]] std::string cause_text(const AssessFinding& finding, const Assessment& all);

[[nodiscard]] Document assessment_document(const Assessment& assessment, bool is_brief);
[[nodiscard]] std::string render_assessment_json(const Assessment& assessment);
// assess.html and assess.md.
Result<void> write_assessment(const Assessment& assessment, const std::filesystem::path& folder);

}  // namespace chamber
