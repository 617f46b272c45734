// The result of one run, as `result.json` stores it. Its schema is harness/schemas/result.json.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "harness/check/verdict.h"
#include "harness/result/run_record.h"
#include "harness/result/timeline.h"

namespace chamber {

inline constexpr const char* kResultFile = "result.json";

enum class DefectOutcome : std::uint8_t {
  kReproduced,      // one of its checks failed on an affected version
  kNotReproduced,   // it explains no failed check, although the version is affected
  kPassesOutside,   // the run passed on a version that is not affected
  kNotApplicable,   // the run did not pass, and its version is not affected
  kVersionUnknown,  // the server did not run, or the run does not record its version
};

struct DefectFinding {
  DefectOutcome outcome = DefectOutcome::kVersionUnknown;
  std::string text;  // one sentence for every report
};

struct RunResult {
  static constexpr std::string_view kFormat = "chamber-result/1";

  Judgement judgement = Judgement::kInconclusive;  // the verdict, made worse by `reasons`
  std::vector<std::string> reasons = {};           // beyond the checks; one line each
  RunRecord run = {};
  Verdict verdict = {};
  Timeline observed = {};
  std::string known_defect = {};  // the declared defects that explain every failed check
  std::vector<DefectFinding> known_defects = {};
  std::string headline = {};
  std::vector<std::string> notes = {};
};

// Whether it says that it is one. It may still be damaged.
[[nodiscard]] bool is_run_result(const nlohmann::json& value);
// kInput, also when its judgement is better than that of its checks. `name` stands for the file.
[[nodiscard]] Result<RunResult> run_result_from_json(const nlohmann::json& value, std::string_view name);
[[nodiscard]] nlohmann::json to_json(const RunResult& result);
[[nodiscard]] std::string result_schema();

}  // namespace chamber
