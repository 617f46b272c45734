// What a gate judges: the cases of all results that it was given, each run once. The same folder may be given twice, a
// matrix beside its own shards or runs, or shards that nobody merged.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/base/result.h"
#include "matrix/result.h"
#include "reports/gate/regression.h"
#include "reports/gate/versions.h"

namespace chamber {

struct GivenResult {
  std::string name;  // of its file
  matrix::MatrixResult result;
  bool single = false;  // of a run that belongs to no matrix: its one case is that run
};

// The baseline of `no_regression`: the latest earlier release that passed the gate.
struct EarlierRelease {
  std::string release;  // empty: there is none
  std::vector<Measured> figures;
  VersionSets versions = {};
};

struct Evidence {
  std::vector<matrix::CaseResult> cases;  // a required case that `--only` removed is among them, as not run
  std::vector<std::string> sources;  // of what the cases are, and from when: one line for each result that was given
  std::vector<std::string> notes;    // what these results can't show
  std::optional<EarlierRelease> earlier = {};  // none: nobody said where results are kept
  std::vector<std::string> left_out = {};      // the combinations that are not cases, by matrix and reason
};

// kInput when shards are missing that no other result makes up for, or when two results tell different things of the
// same run.
[[nodiscard]] Result<Evidence> evidence_of(const std::vector<GivenResult>& given);

}  // namespace chamber
