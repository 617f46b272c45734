#pragma once
// How a run's servers were set up, and how that differs from what the team deploys.

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/shape.h"
#include "harness/document/written_key.h"

namespace chamber {

struct SetupDifference {
  std::string source;            // "patroni.yml", "StatefulSet vault/vault"
  std::string text;              // "ignored: consul"
  std::string component = {};    // empty: any
  bool affects_figures = false;  // it can change a downtime or a loss, so the first screen shows it
  std::string warning = {};      // no change, but a weakness of the team's own; `text` has it behind a label
};

struct RunSetup {
  static constexpr const char* kNotFilled = "only what the load wrote";

  std::string environment = {};                       // empty: the scenario as it is written
  std::string tuning = {};                            // "fast" or "upstream"; empty with a `platform`
  std::string platform = {};                          // the platform or attach file
  std::map<std::string, std::string> overrides = {};  // of --set, by path
  std::string summary = {};                           // "upstream's timeouts and synchronous replication"
  std::vector<SetupDifference> differences = {};
  std::string data = {};                             // how much there was, and where
  std::map<std::string, std::int64_t> nodes = {};    // of each component; empty before 0.11.0
  std::map<std::string, std::string> of_files = {};  // the settings that the team's files give, by path; likewise
  std::vector<WrittenKey> keys = {};                 // of those files, that can explain a finding; likewise

  // Takes in "PATH=VALUE".
  void add_override(std::string_view assignment);
  // Whether the override only hands on a value of the team's files, as that of a matrix does.
  [[nodiscard]] bool repeats_files(const std::string& path) const;
  // What keeps a run from being compared with the plain scenario: "duration=30s, stack.tuning=upstream".
  [[nodiscard]] std::string variant() const;
  // The variant of a matrix's case, with upstream's tuning if the run had it.
  [[nodiscard]] std::string with_tuning(const std::string& case_variant) const;
};

[[nodiscard]] document::Shape<RunSetup> run_setup_shape();

// For a run from before 0.10.0, which recorded only its command.
[[nodiscard]] RunSetup setup_of_command(std::string_view command);

}  // namespace chamber
