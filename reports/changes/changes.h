// "What changed": the patterns of log lines, output and errors that are new since a run's first fault.
// README.md has the rules.
#pragma once

#include <bitset>
#include <cstdint>
#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "harness/history/history.h"
#include "reports/logs/log_entry.h"

namespace chamber {

struct Report;

inline constexpr std::size_t kChangeStripBins = 60;

enum class ChangeSource : std::uint8_t { kLog, kCommand, kChamber };

struct ChangeRow {
  ChangeSource source = ChangeSource::kLog;
  std::set<std::string> nodes;  // or steps, or "chamber"
  LogLevel level = LogLevel::kInfo;
  std::uint64_t count = 0;   // since the first fault
  std::uint64_t before = 0;  // before it, with the bring-up
  double first_s = 0;
  double last_s = 0;
  std::bitset<kChangeStripBins> strip = {};  // when it came, from Changes::from_s to until_s
  std::string during = {};                   // at `first_s`: `during "restore"`, `after "restore"`; may be empty
  std::string message = {};                  // of an example; neither has credentials
  std::string example = {};                  // its whole line
  std::size_t patterns = 1;                  // that end in the same cause, and are counted together
  bool is_routine = false;                   // it also came with the bring-up
  bool is_aside = false;                     // routine, or from our own undo and examination, or far from the failure
};

struct Changes {
  std::vector<ChangeRow> rows = {};  // the most telling first
  std::size_t omitted = 0;           // rows after those
  double from_s = 0;
  double until_s = 0;
  std::vector<std::string> notes = {};  // what the table lacks; one sentence each
};

// The report needs its verdict, timeline, faults, steps and failed requests.
[[nodiscard]] Changes what_changed(const History& history, const std::filesystem::path& folder, const Report& report);

// The rows for the first screen.
[[nodiscard]] std::vector<const ChangeRow*> first_changes(const Changes& changes);

// "postgres-0, postgres-1"
[[nodiscard]] std::string nodes_text(const ChangeRow& change);
// `postgres-0 (error, 64 times, 21.3 s to 55.0 s, first after "resume"): could not restore …`
[[nodiscard]] std::string change_text(const ChangeRow& change);

}  // namespace chamber
