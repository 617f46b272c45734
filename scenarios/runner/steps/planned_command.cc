#include "scenarios/runner/steps/planned_command.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "harness/base/text.h"
#include "scenarios/language/steps/commands.h"

namespace chamber {

PlannedCommand::PlannedCommand(language::Located<std::string> command, const document::Parameters& keys)
    : text(std::move(command)),
      timeout(keys.get<Duration>("timeout").value_or(kOwnCommandTimeout)),
      retry_for(keys.get<Duration>("retry_for").value_or(Duration::zero())),
      variables(language::variables_of(keys)),
      records_output(keys.get<bool>("record").value_or(false)) {}

CommandRun PlannedCommand::stored_part(const CommandRun& run, bool is_last_try) const {
  const bool has_failed = run.exit_code != 0 && is_last_try && !is_proof;
  return records_output || has_failed ? run : run.without_standard_output();
}

std::string last_lines_of(std::string_view output) {
  constexpr std::size_t kMostLines = 20;
  constexpr std::size_t kMostBytes = 200;  // of a line
  std::vector<std::string> lines;
  output = text::trim_end(output, " \t\r\n");
  while (!output.empty() && lines.size() < kMostLines) {
    const std::size_t start = output.rfind('\n') + 1;
    lines.insert(lines.begin(), printable(output.substr(start), kMostBytes));
    output = output.substr(0, std::max<std::size_t>(start, 1) - 1);
  }
  return fmt::format("{}{}", output.empty() ? "" : "…\n", fmt::join(lines, "\n"));
}

}  // namespace chamber
