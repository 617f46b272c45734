// Gives a user's command text to the shell, unchanged. harness/docs/runbooks.md has the rules.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace chamber {

// When a command ends the shell, standard error has this line: "failed at line 3 (141 0): head -1". The numbers are the
// exit codes of a pipeline's members, and the command is the last of them.
inline constexpr std::string_view kFailedAtLine = "failed at line ";

// What to write instead, if the exit code or such a line of the output shows a death by SIGPIPE. Otherwise empty.
[[nodiscard]] std::string advice_on_closed_pipe(int exit_code, std::string_view output);

// An environment variable with the path of a file named psql that contains kPsqlWrapper. It gives ON_ERROR_STOP to a
// psql that another program starts. Without it, only a psql that the text itself starts has that.
inline constexpr const char* kPsqlWrapperVariable = "CHAMBER_PSQL";
inline constexpr const char* kPsqlWrapper =
    "#!/bin/sh\nPATH=${PATH#*\"${0%/*}\":}\nexec psql -v ON_ERROR_STOP=1 \"$@\"\n";

// The program and arguments that run the text. They need only /bin/sh, and use bash where PATH has it.
[[nodiscard]] std::vector<std::string> shell_arguments(const std::string& text);
// The same in the home directory and without any option, as sshd runs a command. An empty text is read from standard
// input.
[[nodiscard]] std::vector<std::string> plain_shell_arguments(const std::string& text);

// For a node that lacks the script `program`, with which the text begins. This variable must contain the script.
inline constexpr const char* kScriptVariable = "CHAMBER_SCRIPT";
[[nodiscard]] std::string with_script_inside(std::string_view text, std::string_view program, std::string_view script);

}  // namespace chamber
