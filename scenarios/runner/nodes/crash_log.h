// Finds the line that reports a crash in a server's output.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace chamber {

class CrashLog {
 public:
  static constexpr std::size_t kLongestLine = 4096;  // the rest of a line is ignored

  // It knows the Go runtime's reports. `texts` are Definition::crash_texts.
  explicit CrashLog(std::vector<std::string> texts) : texts_(std::move(texts)) {}

  // Takes the next bytes, cut anywhere. Returns the first report that they complete, or "".
  [[nodiscard]] std::string add(std::string_view bytes);

 private:
  [[nodiscard]] std::string end_line();

  std::vector<std::string> texts_;
  std::string line_;
  std::string panic_;   // it counts once a stack trace follows
  int lines_left_ = 0;  // for that
};

}  // namespace chamber
