// An excerpt of the server logs in a run directory, for the report of a failed run.
#pragma once

#include <cstddef>
#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "harness/result/run_record.h"

namespace chamber {

inline constexpr std::size_t kMostLogLines = 120;
inline constexpr std::size_t kMostLogLineBytes = 400;

struct ServerLogs {
  struct Line {
    double at_s = 0;     // on the run's clock
    std::string source;  // "vault-0.vault"
    std::string text;
    bool is_warning = false;  // or an error
    std::size_t count = 1;    // with the later lines that differ from it only in numbers
  };
  std::vector<Line> lines;         // by time
  std::size_t omitted = 0;         // lines of the period that exceed kMostLogLines
  std::vector<std::string> notes;  // why logs are missing; one sentence each
};

// The lines of `folder`/logs with a timestamp from `from_s` to `until_s` after `origin_wall` (RFC 3339). If there are
// too many, every file gets the same share, and warnings and errors come first.
//
// The run's secrets are unknown here. A file is therefore quoted only if the run searched it for them and found none.
// Missing or unreadable logs are a note, not an error.
[[nodiscard]] ServerLogs load_server_logs(const std::filesystem::path& folder, const RunRecord& record,
                                          const std::string& origin_wall, double from_s, double until_s);

struct LoggedWarning {
  double at_s = 0;
  std::string source;
  std::string message;      // may hold credentials; show quoted_warning()
  std::size_t pattern = 0;  // the same for messages that differ only in numbers
  std::size_t count = 1;    // with its close repetitions
};

// Its message, redacted and shortened. That is too slow to do for each line of a long run.
[[nodiscard]] std::string quoted_warning(const LoggedWarning& warning);

// Each by time.
struct FoundLogLines {
  std::vector<ServerLogs::Line> wanted;  // not redacted, so they must not be shown
  std::vector<LoggedWarning> warnings;   // only from files that may be quoted
  std::vector<LoggedWarning> ordinary;   // likewise
  std::set<std::string> quotable;        // the sources of those files
};

// The warnings up to `until_s`, the lines that contain one of the texts, and the ordinary lines of `nodes`.
[[nodiscard]] FoundLogLines find_log_lines(const std::filesystem::path& folder, const RunRecord& record,
                                           const std::string& origin_wall, double until_s,
                                           const std::vector<std::string>& wanted,
                                           const std::set<std::string>& nodes = {});

}  // namespace chamber
