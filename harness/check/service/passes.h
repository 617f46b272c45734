// Whether a team's own test command passed, judged from the rounds that the run recorded as notes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/check/verdict.h"
#include "harness/check/windows.h"
#include "harness/history/notes.h"

namespace chamber {

// The detail of kTestRoundNote, which has the round's start as its time.
struct TestRound {
  enum class Stage : std::uint8_t { kFirst, kRepeated, kLast };  // before the load, during it, after the final reads

  Stage stage = Stage::kRepeated;
  Duration took{};
  Judgement judgement = Judgement::kInconclusive;
  std::string summary = {};                 // "exit code 1"
  std::optional<std::uint64_t> cases = {};  // that ran; none: it wrote no JUnit report
  std::vector<std::string> failures = {};   // the first failed cases, each with its message

  // The note's detail.
  [[nodiscard]] std::string text() const;
};

struct PassesOptions {
  std::string test;  // "keys.smoke"
  When when = When::kAlways;
};

// fail: a round that counts failed. inconclusive: a round did not pass before the first fault; a round that counts is
// inconclusive; the first or last round is missing; with kDuringFault, no round ran during a proven fault.
[[nodiscard]] CheckResult check_passes(const History& history, const PassesOptions& options);

}  // namespace chamber
