#include "harness/net/auth/redact.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <optional>
#include <vector>

#include "harness/base/text.h"
#include "harness/net/auth/secret_names.h"

namespace chamber {
namespace {

constexpr std::size_t kNowhere = std::string_view::npos;

struct Hidden {
  std::size_t begin = 0;
  std::size_t end = 0;
  Secrecy secrecy = Secrecy::kLikely;
};

std::size_t end_of_value(std::string_view line, std::size_t begin) {
  return std::min(line.find_first_of(" \t\"'\\", begin), line.size());
}

// The value after a key that ends at `at`: key=value, "key": "value", also with escaped quotes, or SQL's KEY 'value'.
std::optional<Hidden> value_after_key(std::string_view line, std::size_t at) {
  const std::size_t sign = line.find_first_not_of("\\\" ", at);
  if (sign == kNowhere) return std::nullopt;
  const bool sql = line.substr(at).starts_with(" '");
  if (!sql && line[sign] != '=' && line[sign] != ':') return std::nullopt;
  const std::size_t first = sql ? sign : line.find_first_not_of("\\ [", sign + 1);
  if (first == kNowhere) return std::nullopt;
  const char quote = line[first];
  if (quote != '"' && quote != '\'') {
    // "failed to renew token: permission denied" and "no token: 403" are prose, but "password: hunter2" is not.
    const bool prose = line.substr(at).starts_with(": ") && !line.substr(0, at).ends_with("password");
    const Hidden value{first, end_of_value(line, first)};
    const std::string_view written = text::trim_end(line.substr(first, value.end - first), ",.;)");
    const bool word = std::ranges::all_of(written, [](char c) { return c >= 'a'; }) ||
                      (written.size() <= 3 && text::number<int>(written));
    return prose && word ? std::nullopt : std::optional(value);
  }
  const bool escaped = line[first - 1] == '\\';
  std::size_t end = first + 1;
  while (end < line.size() && line[end] != quote) end += !escaped && line[end] == '\\' ? 2 : 1;
  return Hidden{first + 1, std::min(end, line.size())};
}

// On a command line: `--password VALUE`, and curl's `-u USER:VALUE`. A variable's name is no secret.
std::optional<Hidden> secret_argument_at(std::string_view line, std::size_t at) {
  if (line[at] != '-' || (at > 0 && line[at - 1] != ' ')) return std::nullopt;
  const std::size_t space = line.find(' ', at);
  const std::string_view option = line.substr(at, space - at);
  const bool has_user = option == "-u" || option == "--user";
  if (space == kNowhere || (!has_user && option != "--password" && option != "--token")) return std::nullopt;
  const std::size_t begin = std::min(line.find_first_not_of(" \"'", space), line.size());
  Hidden value{begin, end_of_value(line, begin)};
  if (has_user) value.begin = std::min(line.find(':', begin), value.end) + 1;
  if (value.begin >= value.end || line[value.begin] == '$' || line[value.begin] == '-') return std::nullopt;
  return value;
}

// The credential that starts at `at`, or that a key starting there introduces. `line` is in lower case.
std::optional<Hidden> credential_at(std::string_view line, std::size_t at) {
  constexpr std::array<std::string_view, 4> kTokens = {"hvs.", "hvb.", "hvr.", "eyj"};
  constexpr std::array<std::string_view, 3> kSchemes = {"bearer ", "basic ", "authorization: token "};
  const std::string_view rest = line.substr(at);
  if (rest.starts_with("private key-----") || rest.starts_with("cookie: ")) return Hidden{at, line.size()};
  if (rest.starts_with("://")) {
    const std::string_view authority = rest.substr(3, rest.find_first_of("/ \"", 3) - 3);
    const std::size_t colon = authority.find(':');
    const std::size_t host = authority.rfind('@');
    if (host != kNowhere && colon < host) return Hidden{at + 3 + colon + 1, at + 3 + host, Secrecy::kCertain};
  }
  const auto starts = [&](std::string_view word) { return rest.starts_with(word); };
  if (std::ranges::any_of(kTokens, starts)) return Hidden{at, end_of_value(line, at)};
  for (const std::string_view scheme : kSchemes) {
    if (starts(scheme)) return Hidden{at + scheme.size(), end_of_value(line, at + scheme.size())};
  }
  constexpr std::string_view kQuotedHeader = "authorization\"";  // of any scheme
  if (starts(kQuotedHeader)) return value_after_key(line, at + kQuotedHeader.size());
  if (const auto argument = secret_argument_at(line, at)) return argument;
  for (const std::size_t length : secret_names_at(rest)) {
    if (const auto value = value_after_key(line, at + length)) return value;
  }
  return std::nullopt;
}

// The value of a variable whose name starts at `at`, such as SMTP_PASS or ENCRYPTION_KEY, or of "Unseal Key 1".
std::optional<Hidden> secret_variable_at(std::string_view line, std::size_t at) {
  const auto is_of_name = [](char c) { return c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0; };
  if (at > 0 && is_of_name(line[at - 1])) return std::nullopt;
  const std::string_view rest = line.substr(at);
  if (rest.starts_with("Unseal Key ") || rest.starts_with("Recovery Key "))
    return value_after_key(line, std::min(line.find(':', at), line.size()));
  const std::string_view name(rest.begin(), std::ranges::find_if_not(rest, is_of_name));
  const auto value = text::has(name, "_") ? value_after_key(line, at + name.size()) : std::nullopt;
  const Secrecy secrecy = value ? secrecy_of(name) : Secrecy::kNone;
  // In lower case, such a name as primary_key is more often something else.
  if (secrecy < (name == text::upper(name) ? Secrecy::kPossible : Secrecy::kLikely)) return std::nullopt;
  return Hidden{value->begin, value->end, std::min(secrecy, Secrecy::kLikely)};
}

std::vector<Hidden> credentials_in(std::string_view line) {
  const std::string lower = text::lower(line);
  std::vector<Hidden> all;
  for (std::size_t at = 0; at < line.size();) {
    std::optional<Hidden> hidden = credential_at(lower, at);
    if (!hidden) hidden = secret_variable_at(line, at);
    at = hidden && hidden->begin < hidden->end ? all.emplace_back(*hidden).end : at + 1;
  }
  return all;
}

}  // namespace

std::string redact_credentials(std::string_view line) {
  std::string out;
  std::size_t copied = 0;
  for (const Hidden& hidden : credentials_in(line)) {
    out.append(line.substr(copied, hidden.begin - copied)).append(kRedacted);
    copied = hidden.end;
  }
  return out.append(line.substr(copied));
}

bool has_literal_credential(std::string_view line) {
  constexpr std::size_t kShortest = 6;
  return std::ranges::any_of(credentials_in(line), [line](const Hidden& hidden) {
    const std::string_view value = text::trim_end(line.substr(hidden.begin, hidden.end - hidden.begin), ";)");
    if (hidden.secrecy < Secrecy::kLikely || value.find_first_of("$`{%<*[") != kNowhere) return false;
    if (hidden.secrecy == Secrecy::kCertain) return true;
    const bool is_path = text::has(value, "/") && value == text::lower(value);
    // Not the next word of a sentence, as in "basic checks".
    const bool is_value = hidden.begin > 0 && text::has("=:\"'", line.substr(hidden.begin - 1, 1));
    const bool is_random = value.find_first_of("0123456789") != kNowhere && !text::has(value, " ");
    return value.size() >= kShortest && !text::has("-@~/", value.substr(0, 1)) && !is_path && (is_value || is_random);
  });
}

}  // namespace chamber
