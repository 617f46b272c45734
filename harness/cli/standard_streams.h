// Standard output has a command's result, so a failure to write it is an error. Standard error has only progress and
// messages, so a failure to write those changes nothing.
#pragma once

#include <functional>

namespace chamber {

// Runs the command, and returns the program's exit code. That is 3 if the command's output was not written, or if a
// system call ended it with an exception. A reader that has left, as `head` does, is no error.
[[nodiscard]] int with_standard_streams(const std::function<int()>& command);

}  // namespace chamber
