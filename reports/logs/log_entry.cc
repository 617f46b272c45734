#include "reports/logs/log_entry.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>

#include "harness/base/text.h"
#include "harness/base/utf8.h"
#include "harness/net/auth/masking.h"
#include "harness/net/auth/random_words.h"

namespace chamber {
namespace {

constexpr std::size_t kNotInLine = std::string_view::npos;

constexpr bool is_digit_byte(char c) {
  return c >= '0' && c <= '9';
}
constexpr char lower_byte(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
}
constexpr bool is_letter_byte(char c) {
  return lower_byte(c) >= 'a' && lower_byte(c) <= 'z';
}
constexpr bool is_word_byte(char c) {
  return is_letter_byte(c) || is_digit_byte(c) || static_cast<unsigned char>(c) >= 0x80;
}

bool is_any_of(std::string_view word, std::initializer_list<std::string_view> lower_case) {
  return std::ranges::any_of(lower_case, [&](std::string_view one) {
    return word.size() == one.size() && std::ranges::equal(word, one, {}, lower_byte);
  });
}

std::optional<LogLevel> level_named(std::string_view word) {
  if (is_any_of(word, {"info", "log", "notice", "debug", "trace"})) return LogLevel::kInfo;
  if (is_any_of(word, {"warn", "warning"})) return LogLevel::kWarning;
  if (is_any_of(word, {"error", "err", "fatal", "panic", "critical", "alert", "emerg", "severe"}))
    return LogLevel::kError;
  return std::nullopt;
}

// The views point into the line.
struct LineParts {
  std::string_view message = {};
  std::string_view error = {};
  std::optional<LogLevel> level = {};
  std::optional<LogStamp> stamp = {};
  bool has_fields = false;     // JSON or logfmt, whose texts have escapes
  bool is_supplement = false;  // of the entry before it
  bool is_detail = false;      // a supplement that explains it

  // Returns whether the field is one of those above.
  bool take_field(std::string_view key, std::string_view value) {
    if (key.starts_with('@')) key.remove_prefix(1);
    if (is_any_of(key, {"level", "severity", "levelname", "error_severity"})) {
      // CloudNativePG wraps PostgreSQL's entry in one of its own.
      level = std::max(level, level_named(value));
    } else if (is_any_of(key, {"msg", "message"})) {
      if (message.empty() || key.size() > 3) message = value;
    } else if (is_any_of(key, {"error", "err", "exception"})) {
      if (error.empty()) error = value;
    } else if (is_any_of(key, {"time", "ts", "timestamp"})) {
      if (!stamp) stamp = log_stamp(value);
    } else {
      return false;
    }
    return true;
  }
};

// `at` is its opening quote, and then the position after its closing one.
std::string_view quoted_at(std::string_view line, std::size_t& at) {
  const std::size_t begin = ++at;
  while (at < line.size() && line[at] != '"') at += line[at] == '\\' ? 2 : 1;
  const std::size_t end = std::min(at, line.size());
  at = std::min(end + 1, line.size());
  return line.substr(begin, end - begin);
}

// Those with a text as their value, at any depth. A JSON parser would take ten times as long.
template <typename Take>
void for_json_fields(std::string_view line, const Take& take) {
  for (std::size_t at = 0; (at = line.find('"', at)) != kNotInLine;) {
    const std::string_view key = quoted_at(line, at);
    if (at == line.size() || line[at] != ':') continue;
    at = line.find_first_not_of(' ', at + 1);
    if (at != kNotInLine && line[at] == '"') take(key, quoted_at(line, at));
  }
}

template <typename Take>
void for_logfmt_fields(std::string_view line, const Take& take) {
  for (std::size_t at = 0, sign = 0; (sign = line.find('=', at)) != kNotInLine;) {
    std::string_view key = line.substr(at, sign - at);
    key.remove_prefix(key.rfind(' ') + 1);
    at = sign + 1;
    if (at < line.size() && line[at] == '"') {
      take(key, quoted_at(line, at));
    } else {
      at = std::min(line.find(' ', at), line.size());
      take(key, line.substr(sign + 1, at - sign - 1));
    }
  }
}

template <typename Take>
void for_fields(std::string_view line, const Take& take) {
  constexpr std::size_t kLongestPrefix = 64;
  const std::string_view start = line.substr(0, kLongestPrefix);
  if (const std::size_t brace = line.ends_with('}') ? start.find('{') : kNotInLine; brace != kNotInLine) {
    for_json_fields(line.substr(brace), take);
  } else if (start.find("level=") != kNotInLine) {
    for_logfmt_fields(line, take);
  }
}

std::string_view take_token(std::string_view& text) {
  const std::string_view token = text.substr(0, text.find(' '));
  text.remove_prefix(std::min(text.find_first_not_of(' ', token.size()), text.size()));
  return token;
}

// Without a process ID or a separator at its start.
std::string_view from_first_word(std::string_view text) {
  std::string_view rest = text;
  while (!rest.empty()) {
    const std::string_view here = rest;
    if (std::ranges::any_of(take_token(rest), is_letter_byte)) return here;
  }
  return text;
}

// "2027-01-05 02:51:54.208 UTC [701] FATAL:  message"
LineParts parts_of_text(std::string_view line) {
  constexpr std::size_t kLongestStamp = 48;
  constexpr int kMostHeadTokens = 7;
  LineParts parts{.message = line, .stamp = log_stamp(line.substr(0, kLongestStamp))};
  std::string_view rest = line;
  if (parts.stamp && is_digit_byte(line.front())) {
    if (take_token(rest).find(':') == kNotInLine) take_token(rest);
    parts.message = rest;
    // chamber's own log has one letter.
    if (rest.size() > 2 && rest[1] == ' ' && std::string_view("DIWE").find(rest[0]) != kNotInLine) {
      parts.level = rest[0] == 'E' ? LogLevel::kError : rest[0] == 'W' ? LogLevel::kWarning : LogLevel::kInfo;
      parts.message = rest.substr(2);
      return parts;
    }
  }
  for (int i = 0; i < kMostHeadTokens && !rest.empty(); ++i) {
    std::string_view word = take_token(rest);
    if (word.starts_with('[')) word.remove_prefix(1);
    const std::size_t length = std::min(word.find_first_of(":]"), word.size());
    const bool is_whole = length + 1 >= word.size();
    const bool is_marked = length < word.size();
    word = word.substr(0, length);
    const bool is_capital = !word.empty() && lower_byte(word.back()) != word.back();
    if (!is_capital && !is_marked) continue;
    parts.is_detail = is_capital && is_marked && word == "DETAIL";
    parts.is_supplement =
        parts.is_detail || (is_capital && is_marked && is_any_of(word, {"hint", "statement", "context", "query"}));
    parts.level = level_named(word);
    if (!parts.level && !parts.is_supplement) continue;
    if (is_capital && is_whole) parts.message = from_first_word(rest);
    break;
  }
  return parts;
}

LineParts parts_of_line(std::string_view line) {
  LineParts parts{.has_fields = true};
  for_fields(line, [&](std::string_view key, std::string_view value) { parts.take_field(key, value); });
  if (parts.message.empty() && parts.error.empty()) return parts_of_text(line);
  return parts;
}

std::string unescaped_field(std::string_view text) {
  if (text.find('\\') == kNotInLine) return std::string(text);
  const auto value = nlohmann::json::parse('"' + std::string(text) + '"', nullptr, false);
  return value.is_string() ? value.get<std::string>() : std::string(text);
}

// They say what a message without an error is about.
std::string other_fields(std::string_view line) {
  constexpr std::size_t kMostBytes = 100;
  std::string text;
  LineParts known;
  for_fields(line, [&](std::string_view key, std::string_view value) {
    if (known.take_field(key, value) || value.empty() || key.starts_with('@')) return;
    if (is_any_of(key, {"caller", "logger", "source", "file"})) return;
    // With its quotes, so that a credential is redacted to its end.
    const char* const quote = value.find(' ') == kNotInLine ? "" : "\"";
    if (text.size() + key.size() + value.size() < kMostBytes)
      text.append(" ").append(key).append("=").append(quote).append(value).append(quote);
  });
  return text;
}

// The status of an HTTP answer tells a failure from a success, so its first digit is a part of the pattern.
bool is_http_status(std::string_view before, std::string_view word) {
  if (word.size() != 3) return false;
  before = text::trim_end(before, " :=");
  return before.ends_with('"') || before.ends_with("status") || before.ends_with("code") || before.ends_with("HTTP");
}

}  // namespace

std::string_view to_string(LogLevel level) {
  constexpr std::array<std::string_view, 3> kLevelNames = {"info", "warning", "error"};
  return kLevelNames.at(static_cast<std::size_t>(level));
}

// Hashes the words alone, with FNV-1a. A word with a digit is left out, and so are hexadecimal letters next to one.
std::uint64_t pattern_of(std::string_view text, std::uint64_t seed) {
  constexpr std::uint64_t kPrime = 0x100000001b3;
  std::uint64_t hash = seed ^ 0xcbf29ce484222325;
  std::size_t masked_until = kNotInLine;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t begin = at;
    std::uint64_t with_word = hash;
    bool has_digit = false;
    bool is_hex = true;
    for (; at < text.size() && is_word_byte(text[at]); ++at) {
      has_digit = has_digit || is_digit_byte(text[at]);
      is_hex = is_hex && lower_byte(text[at]) <= 'f';
      with_word = (with_word ^ static_cast<unsigned char>(text[at])) * kPrime;
    }
    if (at == begin) continue;
    const bool is_joined = begin > 0 && masked_until == begin - 1 && text[begin - 1] != ' ';
    if (!has_digit && !(is_hex && is_joined)) {
      hash = (with_word ^ ' ') * kPrime;
      continue;
    }
    masked_until = at;
    if (is_http_status(text.substr(0, begin), text.substr(begin, at - begin)))
      hash = (hash ^ static_cast<unsigned char>(text[begin])) * kPrime;
  }
  return hash;
}

std::string quotable(std::string_view text, std::size_t bytes) {
  std::string line;
  for (const char c : without_random_words(masked(text))) {
    const bool is_blank = static_cast<unsigned char>(c) <= ' ';
    if (!is_blank || (!line.empty() && line.back() != ' ')) line += is_blank ? ' ' : c;
  }
  if (line.ends_with(' ')) line.pop_back();
  if (line.size() <= bytes) return line;
  // Between words, if one ends nearby.
  constexpr std::size_t kLongestWord = 20;
  std::string_view head = utf8::prefix(line, bytes / 4);
  if (const std::size_t space = head.rfind(' '); space != kNotInLine && head.size() - space < kLongestWord)
    head = head.substr(0, space);
  std::size_t tail = line.size() - (bytes - head.size());
  if (const std::size_t space = line.find(' ', tail); space - tail < kLongestWord) tail = space + 1;
  while (tail < line.size() && utf8::continues(line[tail])) ++tail;
  return std::string(head) + " … " + line.substr(tail);
}

LogLevel LogEntry::likely_level() const {
  if (level) return *level;
  const auto has = [this](std::string_view word) { return !std::ranges::search(line, word, {}, lower_byte).empty(); };
  constexpr std::array<std::string_view, 5> kErrorWords = {"error", "exception", "fail", "traceback", "panic"};
  return std::ranges::any_of(kErrorWords, has) ? LogLevel::kError : LogLevel::kInfo;
}

LogLevel level_of_line(std::string_view line) {
  return LogEntry{.line = std::string(line), .level = parts_of_line(line).level}.likely_level();
}

std::string LogEntry::message() const {
  // First, because a credential is recognised by its key and its quotes.
  const std::string safe = masked(line);
  const LineParts parts = parts_of_line(safe);
  std::string text(parts.message);
  if (parts.has_fields) {
    text = unescaped_field(parts.message);
    text += parts.error.empty() ? other_fields(safe) : (text.empty() ? "" : ": ") + unescaped_field(parts.error);
  }
  if (!ending.empty()) text += (text.empty() || text.ends_with(':') ? " " : ": ") + ending;
  return quotable(text, SIZE_MAX);
}

// The lines of a key are redacted only when they are seen together.
bool EntryReader::is_private_key(std::string_view line) {
  const bool was_in_key = is_in_key_;
  if (line.find("PRIVATE KEY-----") != kNotInLine) is_in_key_ = line.find("-----END") == kNotInLine;
  // A key that was cut short must not hide the rest of the log.
  if (was_in_key && is_in_key_ && log_stamp(line)) return is_in_key_ = false;
  return was_in_key;
}

// For a line without a time that is not indented.
bool EntryReader::continues_entry(std::string_view line, Previous previous) {
  if (!has_entry_) return false;
  if (traceback_ == Traceback::kOpen) {
    entry_.ending = line;
    traceback_ = Traceback::kEnded;
    return true;
  }
  const bool is_chained = traceback_ == Traceback::kEnded && previous == Previous::kBlank;
  if (!line.starts_with("Traceback ")) return is_chained || (previous == Previous::kIndented && line.ends_with(')'));
  if (!is_chained && (traceback_ != Traceback::kNone || entry_.likely_level() == LogLevel::kInfo)) return false;
  traceback_ = Traceback::kOpen;
  return true;
}

void EntryReader::add(std::string_view line, std::uint64_t offset) {
  if (line.starts_with("\xEF\xBB\xBF")) line.remove_prefix(3);
  if (line.ends_with('\r')) line.remove_suffix(1);
  if (is_private_key(line)) return;
  const bool is_indented = !line.empty() && (line.front() == ' ' || line.front() == '\t');
  const Previous previous = previous_;
  previous_ = line.empty() ? Previous::kBlank : is_indented ? Previous::kIndented : Previous::kText;
  if (line.empty() || (is_indented && has_entry_)) return;
  const LineParts parts = parts_of_line(line);
  if (parts.is_supplement && has_entry_) {
    if (parts.is_detail && entry_.ending.empty()) entry_.ending = parts.message;
    return;
  }
  if (!parts.stamp && continues_entry(line, previous)) return;
  finish();
  entry_.line = line;
  entry_.ending.clear();
  entry_.pattern = pattern_of(parts.error, pattern_of(parts.message));
  entry_.level = parts.level;
  entry_.stamp = parts.stamp;
  entry_.offset = offset;
  has_entry_ = true;
  traceback_ = line.starts_with("Traceback ") ? Traceback::kOpen : Traceback::kNone;
}

void EntryReader::finish() {
  if (!std::exchange(has_entry_, false)) return;
  if (!entry_.ending.empty()) entry_.pattern = pattern_of(entry_.ending, entry_.pattern);
  take_(entry_);
}

}  // namespace chamber
