#pragma once
// The outcome of each run of `chamber assess`, and the findings that follow from it.

#include <filesystem>
#include <map>

#include "harness/document/written_key.h"
#include "harness/history/events.h"
#include "harness/result/run_record.h"
#include "matrix/result.h"
#include "reports/assess/tested_system.h"

namespace chamber {

struct FindingCause {
  std::string because = {};           // whole sentences, with keys in backticks; empty: the run shows no cause
  std::vector<WrittenKey> keys = {};  // the most important first
};

struct AssessFinding {
  // In the order of their rank.
  enum class Kind : std::uint8_t { kData, kStayedDown, kFailingBefore, kStall, kNoAlert, kOutage, kLimit };

  Kind kind = Kind::kOutage;
  std::string failure;       // "postgres-dies"
  std::string text;          // the failure, and its effect on clients
  double size = 0;           // writes or seconds
  std::string setting = {};  // behind it, for programs and never for people: "stack.postgres.ttl"; may be empty
  std::string value = {};
  bool is_accepted = false;  // a loss that an RPO covers
  FindingCause cause = {};
  bool is_loss = false;                   // it is about lost writes
  bool is_outage = false;                 // it is about the run's longest outage
  std::optional<Weakness> weakness = {};  // of the team's platform, which it confirms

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
  std::vector<AssessFinding> findings = {};
  std::vector<std::string> warnings = {};            // about the team's files, which no failure can measure
  std::map<std::string, std::string> settings = {};  // of its plan
  std::vector<OutagePart> parts = {};                // of its longest outage
  bool loss_is_lower_bound = false;
  ClientPath path = {};                                 // of its load
  std::vector<RunRecord::Platform::Fact> remarks = {};  // the warnings about its platform
  std::vector<std::string> not_tested = {};             // the alerts that it could not test
  std::vector<ClientLimit> client_limits = {};
  std::string operator_work = {};  // see OperatorWork::text

  // "at least 31 s", "no verdict"
  [[nodiscard]] std::string down_text() const;
  // "at least 41", "not known"
  [[nodiscard]] std::string lost_text() const;
};

// "Clients were not served for at least 31 s"
[[nodiscard]] std::string what_clients_saw(const OutageSpan& outage, bool is_lower_bound);

// `folder` is the matrix's.
[[nodiscard]] std::vector<FailureOutcome> outcomes_of(const matrix::MatrixResult& result,
                                                      const std::filesystem::path& folder);

// The gravest first. Of those with one kind and one setting, only the largest stays.
[[nodiscard]] std::vector<AssessFinding> ranked_findings(const std::vector<FailureOutcome>& outcomes);

// Each once, in the order of the outcomes.
[[nodiscard]] std::vector<std::string> distinct_warnings(const std::vector<FailureOutcome>& outcomes);

}  // namespace chamber
