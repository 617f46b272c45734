// What a check found, in a client's words. Counts are read from the check's summary, so this also works on the verdicts
// of earlier releases.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/check/verdict.h"

namespace chamber {

struct Symptom {
  // The gravest first. Those up to kWrongData are about data.
  enum class Kind : std::uint8_t { kLost, kDuplicated, kStale, kWrongData, kSafety, kDowntime, kSlow, kOther };

  const CheckResult* check = nullptr;  // points into the verdict
  Kind kind = Kind::kOther;
  std::string text = {};   // a sentence
  std::string cause = {};  // the usual one; empty when none is known
  std::string next = {};

  [[nodiscard]] bool is_of_data() const { return kind <= Kind::kWrongData; }
};

// Of the failed checks, the gravest first.
[[nodiscard]] std::vector<Symptom> symptoms_of(const Verdict& verdict);
// Of the checks that would have failed if they were enforced.
[[nodiscard]] std::vector<Symptom> tolerated_symptoms_of(const Verdict& verdict);

[[nodiscard]] bool is_check_of_kind(const CheckResult& check, std::string_view kind);
[[nodiscard]] bool is_check_of_data(const CheckResult& check);
// The workload, role or action: "vault.register" of "outage vault.register writes".
[[nodiscard]] std::string subject_of_check(const CheckResult& check);
// With a full stop, and short enough for the first screen.
[[nodiscard]] std::string as_sentence(std::string_view text);

}  // namespace chamber
