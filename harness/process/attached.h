// Runs a program on streams that somebody else holds, as a terminal or ssh does.
#pragma once

#include <array>

#include "harness/process/process.h"

namespace chamber {

// Waits for the program and returns ExitStatus::shell_code(). `streams` are its standard input, output and error. When
// its standard output is a socket or a terminal and the other end hangs up, its whole process group is killed.
[[nodiscard]] Result<int> run_attached(SpawnOptions options, const std::array<int, 3>& streams);

}  // namespace chamber
