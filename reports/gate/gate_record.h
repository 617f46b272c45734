// The record of a release, for a reader who does not know chamber and for the team's signing tools.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "harness/result/run_origin.h"
#include "reports/gate/gate.h"

namespace chamber {

// An objective beside what was measured. Each figure is the worst of its runs.
struct GateObjective {
  std::string kind;  // "RTO", "RPO", "Availability"
  std::string scenario;
  std::string workload;
  std::string objective;    // "at most 30 s"; empty: none is stated
  std::string measured;     // "13.8 s"
  std::string previous;     // in the previous release; empty: not measured
  std::optional<bool> met;  // none: there is no objective, or no figure
  std::size_t runs = 0;
  std::string about = {};                  // of the scenario; may be empty
  std::set<std::string> differences = {};  // from the team's platform, that can change the figure
  std::set<std::string> missed_by = {};    // the IDs of cases, or for a sum the workload
};

[[nodiscard]] std::vector<GateObjective> objectives_of(const Gate& gate, const Evidence& evidence);

// What the command was given.
struct GateInputs {
  FileDigest rules;
  std::vector<FileDigest> results;
  std::string release = {};  // may be empty, like the next
  std::string ci_job = {};
};

// One page that needs nothing but itself, and prints well.
[[nodiscard]] std::string render_gate_html(const Gate& gate, const Evidence& evidence, const GateResult& result,
                                           const GateInputs& inputs);

// An unsigned in-toto Statement v1 with the predicate Test Result v0.1. Each rule is one test.
[[nodiscard]] std::string render_gate_statement(const Evidence& evidence, const GateResult& result,
                                                const GateInputs& inputs);

}  // namespace chamber
