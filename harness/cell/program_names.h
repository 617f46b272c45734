// The names by which a fault's `program` finds a process. The kernel names a Python program after the interpreter
// unless the script itself was executed, so the script or module counts as a name too.
#pragma once

#include <sys/types.h>

#include <string>
#include <string_view>

namespace chamber {

// The kernel's name for the process, followed by the Python script or module if that differs: "postgres",
// "python3 patroni".
[[nodiscard]] std::string program_names(pid_t process);

// Whether `program` is one of the names that program_names() returned.
[[nodiscard]] bool is_among_names(std::string_view program, std::string_view names);

// The script or module in the command line of a Python interpreter (arguments end with NUL, as in /proc), without
// directory and ".py". Empty for `-c`, for standard input and for an interactive interpreter.
[[nodiscard]] std::string python_program(std::string_view command_line);

}  // namespace chamber
