// What each command's --help says besides its options. ci/docs-test runs the examples.
#pragma once

#include <array>
#include <string_view>
#include <vector>

namespace chamber {

struct ExitCode {
  std::string_view code;
  std::string_view meaning;
};

struct CommandHelp {
  std::string_view name;  // "matrix run"
  std::string_view job;   // its heading in `chamber --help`; empty for a subcommand
  std::array<std::string_view, 2> examples;
  std::vector<ExitCode> exit_codes = {};  // where they say more than general_exit_codes()
};

// In the order of `chamber --help`.
[[nodiscard]] const std::vector<CommandHelp>& command_helps();

[[nodiscard]] const std::vector<ExitCode>& general_exit_codes();

}  // namespace chamber
