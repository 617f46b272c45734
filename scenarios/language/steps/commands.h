// A scenario's own commands: `setup`, the fault `run`, and the check `command`. A plan holds each as a shell text.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/net/auth/redact.h"
#include "scenarios/language/plan.h"

namespace chamber::language {

inline constexpr const char* kStep = "run";
inline constexpr const char* kCommandCheck = "command";
inline constexpr std::size_t kMostCommandBytes = 16 << 10;

// A text, or a list of arguments, which it quotes.
[[nodiscard]] document::Shape<std::string> command_shape();
// A text that may be empty. It is trimmed, and gets a newline.
[[nodiscard]] document::Shape<std::string> output_shape();
// Also without a byte order mark, and with LF for CRLF.
[[nodiscard]] std::string trimmed_output(std::string_view text);

// `on`, `timeout`, `retry_for` and `env`.
[[nodiscard]] std::vector<ParameterSpec> command_parameters(Duration timeout);
[[nodiscard]] std::map<std::string, std::string> variables_of(const Parameters& keys);
[[nodiscard]] document::Shape<SetupEntry> setup_shape(const Vocabulary& vocabulary);
[[nodiscard]] FaultSpec step_spec();
[[nodiscard]] CheckSpec command_check_spec();

[[nodiscard]] inline bool is_step(const FaultEntry& fault) {
  return *fault.kind == kStep;
}
// Whether it has `removes: true`.
[[nodiscard]] bool removes_target(const FaultEntry& fault);

struct WrittenCommand {
  std::string path;  // "faults[0].undo"
  Located<std::string> text;
  std::string on;  // empty: the operator's node

  // The program that it begins with. Empty when that is not a plain word.
  [[nodiscard]] std::string program() const;
};
[[nodiscard]] std::vector<WrittenCommand> commands_in(const Plan& plan);
[[nodiscard]] bool has_commands(const Plan& plan);

// Its first line, shortened.
[[nodiscard]] std::string start_of_command(const std::string& command,
                                           Substitutions substitutions = Substitutions::kShown);
// Its `as`, or the start of its command, or the kind and the target of another fault.
[[nodiscard]] std::string step_name(const FaultEntry& step);
// "command" and its `name` or the start of its command, with a number if an earlier check has the same. `check` is an
// element of `all`.
[[nodiscard]] std::string command_check_name(const CheckEntry& check, const std::vector<CheckEntry>& all,
                                             Substitutions substitutions = Substitutions::kShown);

// Every command in full, for a person to read before it runs. Empty when there is none.
[[nodiscard]] std::string commands_text(const Plan& plan);

}  // namespace chamber::language
