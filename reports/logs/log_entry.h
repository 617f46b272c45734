// Reads the text of any program as entries with a level and a pattern. It knows formats of logs, and no message.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "reports/logs/log_line.h"

namespace chamber {

enum class LogLevel : std::uint8_t { kInfo, kWarning, kError };
[[nodiscard]] std::string_view to_string(LogLevel level);

// A line, with the lines that continue it.
struct LogEntry {
  std::string line;
  std::string ending = {};  // the exception of a traceback, or PostgreSQL's DETAIL
  std::uint64_t pattern = 0;
  std::optional<LogLevel> level = {};  // none: it states none
  std::optional<LogStamp> stamp = {};
  std::uint64_t offset = 0;  // as given to EntryReader::add()

  // Without a stated level, a word such as "failed" makes it an error.
  [[nodiscard]] LogLevel likely_level() const;
  // Its message and error on one line, without credentials.
  [[nodiscard]] std::string message() const;
};

[[nodiscard]] LogLevel level_of_line(std::string_view line);

// The same for texts that differ only in numbers, addresses and IDs.
[[nodiscard]] std::uint64_t pattern_of(std::string_view text, std::uint64_t seed = 0);

// One line without colours and credentials. A longer one loses its middle, because a cause usually comes last.
[[nodiscard]] std::string quotable(std::string_view text, std::size_t bytes);

class EntryReader {
 public:
  explicit EntryReader(std::function<void(const LogEntry&)> take) : take_(std::move(take)) {}

  void add(std::string_view line, std::uint64_t offset = 0);
  // Hands over the last entry.
  void finish();

 private:
  enum class Previous : std::uint8_t { kText, kIndented, kBlank };
  enum class Traceback : std::uint8_t { kNone, kOpen, kEnded };

  bool is_private_key(std::string_view line);
  bool continues_entry(std::string_view line, Previous previous);

  std::function<void(const LogEntry&)> take_;
  LogEntry entry_;
  bool has_entry_ = false;
  bool is_in_key_ = false;
  Previous previous_ = Previous::kText;
  Traceback traceback_ = Traceback::kNone;
};

}  // namespace chamber
