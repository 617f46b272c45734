// The cause of a finding, in the words of the team's files. Each component lists its causes in causes.yaml.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "reports/assess/findings.h"

namespace chamber {

struct Report;

// An entry of causes.yaml. The first one that fits a finding explains it.
struct CauseRule {
  // Kinds of findings. "warning" stands for none: the entry is a warning wherever the run's setup quotes its first key.
  std::vector<std::string> findings;
  // With neither `failures` nor `logs`, the run's report must have blamed it. Otherwise the finding gets it.
  std::string setting = {};
  std::vector<std::string> failures = {};  // as patterns
  std::vector<std::string> logs = {};      // a server logged one of these after the failure began
  std::vector<std::string> when = {};      // the plan has one of these: "stack.postgres.fsync=false"
  std::vector<std::string> written = {};   // as patterns; the files have the first key with such a value
  bool at_least = false;                   // the finding's figure must be a lower bound
  std::vector<std::string> keys = {};      // as the component's reader of files quotes them
  std::string because = {};

  std::string component = {};  // whose file has it
};

[[nodiscard]] Result<std::vector<CauseRule>> cause_rules();

// Whether a server logged one of the texts.
using LogSearch = std::function<bool(const std::vector<std::string>&)>;
// The report must outlive the result.
[[nodiscard]] LogSearch logs_since_fault(const std::filesystem::path& folder, const Report& report);

// Gives the outcome's findings their causes, and adds the warnings of causes.yaml.
void add_causes(FailureOutcome& outcome, const RunSetup& setup, const LogSearch& was_logged);

// "patroni.yml:17 has `ttl: 30`.", or "patroni.yml has no `synchronous_mode`." Keys of one line share a sentence.
[[nodiscard]] std::string key_sentences(const std::vector<WrittenKey>& keys);

}  // namespace chamber
