#pragma once
// What the runs of `chamber assess` showed, and the findings that follow from it.

#include <filesystem>
#include <map>

#include "matrix/result.h"

namespace chamber {

struct AssessFinding {
  // In the order of their rank.
  enum class Kind : std::uint8_t { kData, kStayedDown, kFailingBefore, kStall, kNoAlert, kOutage };

  Kind kind = Kind::kOutage;
  std::string failure;  // "postgres-dies"
  std::string text;
  double size = 0;           // writes or seconds
  std::string setting = {};  // behind it: "stack.postgres.ttl"; may be empty
  std::string value = {};
  bool is_accepted = false;  // a loss that an RPO covers

  // As CandidateFix::finding.
  [[nodiscard]] std::string_view kind_name() const;
};

// One run of one standard failure.
struct FailureOutcome {
  std::string failure;
  std::string about;
  std::string link = {};        // to its report
  std::string no_verdict = {};  // why there is none
  std::optional<double> down_s = {};
  bool is_lower_bound = false;
  std::optional<std::uint64_t> lost = {};  // none: not known
  std::string alert = {};                  // empty: there are no rules
  std::optional<double> median_ms = {};
  std::vector<AssessFinding> findings = {};
  std::vector<std::string> warnings = {};            // about the platform
  std::map<std::string, std::string> settings = {};  // of its plan
};

// `folder` is the matrix's.
[[nodiscard]] std::vector<FailureOutcome> outcomes_of(const matrix::MatrixResult& result,
                                                      const std::filesystem::path& folder);

// The gravest first. Of those with one kind and one setting, only the largest stays.
[[nodiscard]] std::vector<AssessFinding> ranked_findings(const std::vector<FailureOutcome>& outcomes);

}  // namespace chamber
