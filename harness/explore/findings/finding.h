// Confirms and shrinks the candidates of a search. Nothing here runs a trial: the investigation is replayed from the
// records, and stops at the first run that they lack.
#pragma once

#include "harness/explore/plan/space.h"

namespace chamber::explore {

enum class Standing : std::uint8_t { kConfirmed, kSeenOnce, kOpen, kNotRepeated, kShortTimeouts };
enum class Upstream : std::uint8_t { kNotNeeded, kNotTried, kFails, kPasses };

struct Finding {
  std::string name;
  Standing standing = Standing::kOpen;
  int candidate = 0;  // the trial that showed it first
  TrialSymptom symptom = {};
  Trial trial = {};  // the smallest that was confirmed
  int hits = 0;      // of that trial in new cells, with no other cell running
  int runs = 0;
  int shown_by = 0;  // the latest of those hits, or the candidate
  bool is_shrunk = false;
  std::vector<std::string> needed_settings = {};
  std::vector<std::string> untested_settings = {};
  Upstream upstream = Upstream::kNotNeeded;
  std::vector<std::string> versions = {};
  std::vector<int> duplicates = {};  // later trials with the same symptom
  std::optional<Record> next = {};   // the run that its investigation needs

  [[nodiscard]] bool is_dismissed() const { return standing > Standing::kOpen; }
};

// The confirmed ones first, and then the gravest.
[[nodiscard]] std::vector<Finding> findings_of(const Space& space, const Records& records);

}  // namespace chamber::explore
