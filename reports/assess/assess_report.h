#pragma once
// The report of `chamber assess`.

#include "matrix/result.h"
#include "reports/assess/findings.h"
#include "reports/assess/fix_trial.h"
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
};

[[nodiscard]] Document assessment_document(const Assessment& assessment, bool is_brief);
[[nodiscard]] std::string render_assessment_json(const Assessment& assessment);
// assess.html and assess.md.
Result<void> write_assessment(const Assessment& assessment, const std::filesystem::path& folder);

}  // namespace chamber
