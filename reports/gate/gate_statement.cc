// The gate's verdict as an in-toto statement: spec/v1/statement.md and spec/predicates/test-result.md of
// in-toto/attestation.
#include <nlohmann/json.hpp>
#include <set>

#include "reports/gate/gate_record.h"

namespace chamber {
namespace {

nlohmann::ordered_json resource_descriptor(const std::string& name, const char* algorithm, const std::string& digest) {
  return {{"name", name}, {"digest", {{algorithm, digest}}}};
}

// Empty unless every run tested the same clean commit. A verifier would take the statement to cover all of its subject.
std::string commit_of_all_runs(const Evidence& evidence) {
  std::set<std::string> commits;
  for (const matrix::CaseResult& test : evidence.cases) {
    for (const matrix::Attempt& attempt : test.attempts) {
      const std::optional<RunOrigin>& origin = attempt.facts.origin;
      if (attempt.facts.engines.empty()) continue;  // it did not get as far as a run
      commits.insert(origin && origin->git_clean.value_or(false) ? origin->git_commit : "");
    }
  }
  return commits.size() == 1 ? *commits.begin() : "";
}

}  // namespace

std::string render_gate_statement(const Evidence& evidence, const GateResult& result, const GateInputs& inputs) {
  using Json = nlohmann::ordered_json;
  Json subject = Json::array();
  if (const std::string commit = commit_of_all_runs(evidence); !commit.empty())
    subject.push_back(resource_descriptor("project", "gitCommit", commit));
  std::set<std::string> named;
  for (const FileDigest& file : inputs.results) {
    if (named.insert(file.path).second) subject.push_back(resource_descriptor(file.path, "sha256", file.sha256));
  }
  const auto rules_with = [&](RuleVerdict verdict) {
    Json names = Json::array();
    for (const RuleResult& rule : result.rules) {
      if (rule.verdict == verdict) names.push_back(rule.rule);
    }
    return names;
  };
  const Json waived = rules_with(RuleVerdict::kWaived);
  const char* const passed = waived.empty() ? "PASSED" : "WARNED";
  Json predicate{
      {"result", result.pass ? passed : "FAILED"},
      {"configuration", Json::array({resource_descriptor(inputs.rules.path, "sha256", inputs.rules.sha256)})}};
  // A file that differs between runs is there with each of its digests.
  std::set<std::pair<std::string, std::string>> files;
  for (const matrix::CaseResult& test : evidence.cases) {
    for (const matrix::Attempt& attempt : test.attempts) {
      for (const FileDigest& file : attempt.facts.origin.value_or(RunOrigin()).files)
        files.emplace(file.path, file.sha256);
    }
  }
  for (const auto& [path, sha256] : files)
    predicate["configuration"].push_back(resource_descriptor(path, "sha256", sha256));
  if (!inputs.ci_job.empty()) predicate["url"] = inputs.ci_job;
  predicate["passedTests"] = rules_with(RuleVerdict::kPass);
  predicate["warnedTests"] = waived;
  predicate["failedTests"] = rules_with(RuleVerdict::kFail);
  const Json statement{{"_type", "https://in-toto.io/Statement/v1"},
                       {"subject", subject},
                       {"predicateType", "https://in-toto.io/attestation/test-result/v0.1"},
                       {"predicate", predicate}};
  return statement.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace chamber
