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
  std::optional<double> value = {};         // the number that a command printed

  // The note's detail.
  [[nodiscard]] std::string text() const;
};

struct RecordedRound : TestRound {
  Instant start;
  [[nodiscard]] Instant end() const { return start + took; }
};

// By start. It throws for a note that is no round, which makes a check inconclusive.
[[nodiscard]] std::vector<RecordedRound> rounds_of(const History& history, const std::string& test);

struct PassesOptions {
  std::string test;  // "keys.smoke"
  When when = When::kAlways;
  bool is_command = false;  // of the check `command`, which with kDuringFault may be false before a fault
  bool only_last = false;   // it has no other round
};

// fail: a round that counts failed. inconclusive: a round did not pass before the first fault; a round that counts is
// inconclusive; the first or last round is missing; with kDuringFault, no round began during a proven fault.
[[nodiscard]] CheckResult check_passes(const History& history, const PassesOptions& options);

}  // namespace chamber
