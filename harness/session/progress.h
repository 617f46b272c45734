// Progress while a cell starts and a scenario runs: faults and failures, and with --verbose every task. A
// terminal also gets a live display of the pending tasks or the workloads. Programs get one JSON object per line.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "harness/base/clock.h"

namespace chamber {

enum class ProgressStyle { kTerminal, kPlain, kJson, kQuiet };

// Terminal when standard error is one and CI isn't set.
[[nodiscard]] ProgressStyle default_progress_style();

// One thread. Writes to standard error; JSON goes to standard output.
class Progress {
 public:
  explicit Progress(ProgressStyle style, bool verbose = false);
  ~Progress();
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  // Lines have no time until a run begins, and then that of its history and its report.
  void await_run_clock() { has_clock_ = false; }
  // A message of the cell, see cell_host.h.
  void event(const nlohmann::json& event);
  // A line of our own.
  void line(const std::string& text);
  // A line that only --verbose shows.
  void detail(const std::string& text);
  // The duration of a bring-up, and with --verbose its critical path.
  void brought_up(const nlohmann::json& bring_up);

 private:
  void task(const nlohmann::json& event);
  void load(const nlohmann::json& event);
  void live();
  void clear();
  [[nodiscard]] std::string time() const;

  ProgressStyle style_;
  bool verbose_;
  Instant begin_;
  bool has_clock_ = true;
  std::map<std::string, Instant> running_;
  int done_ = 0;
  std::optional<Instant> cluster_began_;
  std::string block_;     // of the load, as it is to be shown
  int shown_ = 0;         // lines of the live part that stand on the terminal
  double plain_after_s_;  // of the load: when its next plain line is due
};

}  // namespace chamber
