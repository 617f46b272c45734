#include "harness/net/auth/secret_arguments.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace chamber::scanning {
namespace {

// A command substitution belongs to its word, whatever it contains.
std::size_t end_of_unquoted_word(std::string_view text, std::size_t at) {
  int depth = 0;
  bool is_in_backticks = false;
  for (; at < text.size() && text[at] != '\n'; ++at) {
    if (depth == 0 && !is_in_backticks && std::string_view(" \t\r;").contains(text[at])) break;
    if (text[at] == '`') is_in_backticks = !is_in_backticks;
    if (text[at] == '(' && (depth > 0 || text.substr(0, at).ends_with('$'))) ++depth;
    if (text[at] == ')' && depth > 0) --depth;
  }
  return at;
}

// The argument with this index, not counting flags and settings.
Stretch plain_argument(std::string_view text, const std::vector<Stretch>& arguments, std::size_t index) {
  static const std::set<std::string_view> kWithValue{
      "-address", "-method",   "-path",           "-namespace", "-ns",          "-format",     "-field",
      "--api",    "--path",    "-ca-cert",        "-ca-path",   "-client-cert", "-client-key", "-header",
      "-mfa",     "-wrap-ttl", "-tls-server-name"};
  std::string_view before;
  for (const Stretch& argument : arguments) {
    const std::string_view word = part_of(text, argument);
    const std::size_t name = end_of_run(word, 0, "_");
    const bool is_setting = word.substr(name).starts_with('=') && !has_letter(word.substr(0, name), Letter::kUpper);
    if (kWithValue.contains(std::exchange(before, word)) || word.starts_with('-') || is_setting) continue;
    if (index == 0) return argument;
    --index;
  }
  return {};
}

void add_redis_passwords(std::string_view text, std::vector<PositionalSecret>& found) {
  for (const std::string_view program : {"redis-cli ", "valkey-cli ", "redis-benchmark "}) {
    for (std::size_t at = text.find(program); at != kNowhere; at = text.find(program, at + 1)) {
      std::string_view before;
      for (const Stretch& argument : arguments_at(text, at)) {
        if (before == "-a" || before == "--pass")
          found.push_back({argument, "the password of `" + std::string(program) + "-a`"});
        before = part_of(text, argument);
      }
    }
  }
}

}  // namespace

std::vector<Stretch> arguments_at(std::string_view text, std::size_t at) {
  constexpr std::size_t kMostArguments = 64;
  std::vector<Stretch> all;
  while (all.size() < kMostArguments) {
    at = first_not_of(text, " \t", at);
    if (text.substr(at).starts_with("\\\n")) {
      at += 2;
      continue;
    }
    if (at == text.size() || std::string_view("\r\n;|&<>#)").contains(text[at]) || text.substr(at).starts_with("2>"))
      break;
    const bool is_quoted = text[at] == '"' || text[at] == '\'';
    const std::size_t end =
        is_quoted ? end_of_quoted(text, at + 1, text.substr(at, 1)) : end_of_unquoted_word(text, at);
    all.push_back(without_quotes(text, {at, end}));
    at = std::min(end + (is_quoted ? 1U : 0U), text.size());
  }
  return all;
}

std::vector<PositionalSecret> secret_arguments(std::string_view text) {
  using Command = std::pair<std::string_view, std::size_t>;
  static constexpr std::array kCommands{Command{"vault login ", 0},      Command{"bao login ", 0},
                                        Command{"operator unseal ", 0},  Command{" alias set ", 3},
                                        Command{" config host add ", 3}, Command{" admin user add ", 2}};
  std::vector<PositionalSecret> found;
  for (const auto& [command, index] : kCommands) {
    for (std::size_t at = text.find(command); at != kNowhere; at = text.find(command, at + 1)) {
      const Stretch argument = plain_argument(text, arguments_at(text, at + command.size()), index);
      // As in echo "vault login failed".
      const bool is_prose =
          line_before(text, at).ends_with("echo \"") && end_of_run(text, argument.first, "") == argument.second;
      if (!is_prose)
        found.push_back(
            {argument,
             "an argument of `" + std::string(part_of(command, without_quotes(command, {0, command.size()}))) + "`"});
    }
  }
  add_redis_passwords(text, found);
  return found;
}

}  // namespace chamber::scanning
