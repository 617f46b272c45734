// A command of a scenario as it runs, and the part of its output that a run stores.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "fixtures/platform/commands/command_run.h"
#include "fixtures/platform/commands/live_output.h"
#include "scenarios/language/plan.h"

namespace chamber {

inline constexpr Duration kOwnCommandTimeout = std::chrono::seconds(30);

// A command of the plan, with the keys that say how it runs.
struct PlannedCommand {
  PlannedCommand(language::Located<std::string> command, const document::Parameters& keys);

  language::Located<std::string> text;
  Duration timeout;
  Duration retry_for;
  std::map<std::string, std::string> variables = {};
  // Whether a try needs no other. Null: its exit code is 0.
  std::function<bool(const CommandRun&)> is_good = nullptr;
  bool records_output = false;      // its standard output is stored even if it succeeds
  bool is_proof = false;            // it is also expected to fail
  bool may_leave_processes = true;  // in the background, until the run ends
  LiveOutput* live = nullptr;
  std::string title = "A command";

  // What may be stored of a try. Standard output has secrets that no mask recognises.
  [[nodiscard]] CommandRun stored_part(const CommandRun& run, bool is_last_try = true) const;
};

// Short enough for a report. The log has the rest.
[[nodiscard]] std::string last_lines_of(std::string_view output);

}  // namespace chamber
