// The help of the command line, and its advice after a mistake.
#pragma once

#include <string>
#include <vector>

#include "harness/base/result.h"

namespace CLI {
class App;
}

namespace chamber {

// After all commands were added: groups them by job, and gives each its examples, exit codes and the global options.
void add_help(CLI::App& app);

// For `chamber help matrix run`. kInput if the words name no command.
[[nodiscard]] Result<std::string> help_of(const CLI::App& app, const std::vector<std::string>& words);

// After a parse error: what to write in place of the first word that no command took. Empty if there is no advice.
[[nodiscard]] std::string usage_advice(const CLI::App& app);

// After a successful parse: options that are valid, but hardly do what was meant.
[[nodiscard]] std::vector<std::string> usage_warnings(const CLI::App& app);

}  // namespace chamber
