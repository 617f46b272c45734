#include "reports/run/server_logs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <fstream>
#include <functional>
#include <map>
#include <optional>

#include "harness/base/utf8.h"
#include "reports/run/log_line.h"

namespace chamber {
namespace {

// Unix times.
struct LogPeriod {
  double started = 0;  // of the bring-up
  double origin = 0;
  double from = 0;
  double until = 0;
};

struct LogFile {
  std::vector<ServerLogs::Line> lines;  // warnings first, then by time
  std::size_t in_period = 0;
  bool lacks_stamps = false;
};

bool reads_as_warning(std::string_view line) {
  constexpr std::array<std::string_view, 9> kLevels = {"WARN",      "ERROR",      "FATAL",      "PANIC",    "CRITICAL",
                                                       ":\"warn\"", ":\"error\"", ":\"fatal\"", "level=err"};
  return std::ranges::any_of(kLevels,
                             [&](std::string_view level) { return line.find(level) != std::string_view::npos; });
}

// The line without its numbers and hexadecimal ids. The number in a node's name ("vault-1") stays.
std::string log_pattern(std::string_view line) {
  std::string pattern;
  while (!line.empty()) {
    const std::size_t length = std::min(line.find_first_not_of("0123456789abcdef"), line.size());
    const std::string_view run = line.substr(0, std::max<std::size_t>(length, 1));
    const bool is_node = length == 1 && pattern.ends_with('-');
    if (is_node || run.find_first_of("0123456789") == std::string_view::npos) pattern += run;
    line.remove_prefix(run.size());
  }
  return pattern;
}

// Patroni writes local time without a zone. A server's first line comes soon after the start of the run, which gives
// the zone: all of them are a multiple of 15 minutes from UTC.
double zone_of_first_line(double stamp, const LogPeriod& period) {
  constexpr double kZoneStepS = 15 * 60;
  constexpr double kToleranceS = 60;
  const double earliest = period.started - kToleranceS;
  if (stamp >= earliest && stamp <= period.until) return 0;
  return std::floor((stamp - earliest) / kZoneStepS) * kZoneStepS;
}

// `zone` is the file's. Its first line without one sets it.
std::optional<double> unix_time_of(std::string_view line, const LogPeriod& period, std::optional<double>& zone) {
  const std::optional<LogStamp> stamp = log_stamp(line);
  if (!stamp) return std::nullopt;
  if (stamp->has_zone) return stamp->unix_s;
  if (!zone) zone = zone_of_first_line(stamp->unix_s, period);
  return stamp->unix_s - *zone;
}

LogPeriod log_period(const RunRecord& record, const LogStamp& origin, double from_s, double until_s) {
  return {.started = log_stamp(record.started).value_or(origin).unix_s,
          .origin = origin.unix_s,
          .from = origin.unix_s + from_s,
          .until = origin.unix_s + until_s};
}

LogFile read_log(std::istream& text, const std::string& source, const LogPeriod& period) {
  constexpr std::size_t kMostDistinct = 2000;  // bounds the memory
  LogFile file;
  std::map<std::string, std::size_t> by_pattern;
  std::optional<double> zone;
  bool any_text = false;
  bool any_stamp = false;
  for (std::string line; std::getline(text, line);) {
    any_text = true;
    const std::optional<double> stamp = unix_time_of(line, period, zone);
    if (!stamp) continue;
    any_stamp = true;
    const double at = *stamp;
    if (at < period.from || at > period.until) continue;
    ++file.in_period;
    // Redacted before it is cut, because a cut credential may no longer look like one.
    std::string shown =
        utf8::shortened(redact_credentials(utf8::prefix(line, 10 * kMostLogLineBytes)), kMostLogLineBytes);
    std::string pattern = log_pattern(shown);
    if (const auto seen = by_pattern.find(pattern); seen != by_pattern.end()) {
      ++file.lines[seen->second].count;
    } else if (file.lines.size() < kMostDistinct) {
      by_pattern.emplace(std::move(pattern), file.lines.size());
      file.lines.push_back({at - period.origin, source, std::move(shown), reads_as_warning(line)});
    }
  }
  std::stable_partition(file.lines.begin(), file.lines.end(), std::mem_fn(&ServerLogs::Line::is_warning));
  file.lacks_stamps = any_text && !any_stamp;
  return file;
}

std::vector<std::filesystem::path> log_paths(const std::filesystem::path& directory) {
  std::vector<std::filesystem::path> paths;
  std::error_code problem;
  for (const auto& entry : std::filesystem::directory_iterator(directory, problem)) {
    // The search for secrets does not follow links.
    const bool regular = std::filesystem::is_regular_file(entry.symlink_status(problem));
    if (regular && entry.path().extension() == ".log") paths.push_back(entry.path());
  }
  std::ranges::sort(paths);
  return paths;
}

// One line of each file in turn.
void share_lines(const std::vector<LogFile>& files, ServerLogs& logs) {
  for (const LogFile& file : files) logs.omitted += file.in_period;
  for (std::size_t turn = 0; turn < kMostLogLines; ++turn) {
    for (const LogFile& file : files) {
      if (turn >= file.lines.size() || logs.lines.size() == kMostLogLines) continue;
      logs.lines.push_back(file.lines[turn]);
      logs.omitted -= file.lines[turn].count;
    }
  }
  std::ranges::stable_sort(logs.lines, {}, &ServerLogs::Line::at_s);
}

ServerLogs no_logs(std::string why) {
  ServerLogs logs;
  logs.notes.push_back(std::move(why));
  return logs;
}

}  // namespace

ServerLogs load_server_logs(const std::filesystem::path& folder, const RunRecord& record,
                            const std::string& origin_wall, double from_s, double until_s) {
  const std::vector<std::filesystem::path> paths = log_paths(folder / "logs");
  if (paths.empty()) {
    return no_logs("The run directory has no server logs. After a run with --in, they are in the cell's directory.");
  }
  if (!record.secrets) return no_logs("The logs were not searched for secrets, so they are not quoted. See logs/.");
  const std::optional<LogStamp> origin = log_stamp(origin_wall);
  if (!origin) return no_logs("The history has no wall-clock time to match the logs with. See logs/.");
  const LogPeriod period = log_period(record, *origin, from_s, until_s);
  ServerLogs logs;
  std::vector<LogFile> files;
  std::vector<std::string> without_stamps;
  for (const std::filesystem::path& path : paths) {
    const std::string name = "logs/" + path.filename().string();
    const auto is_in_file = [&](const std::string& finding) { return finding.ends_with(name); };
    if (std::ranges::any_of(record.secrets->found, is_in_file)) {
      logs.notes.push_back(name + " contains a secret, so it is not quoted.");
      continue;
    }
    std::ifstream text(path, std::ios::binary);
    files.push_back(read_log(text, path.stem().string(), period));
    if (!text.eof()) logs.notes.push_back(name + " could not be read.");
    if (files.back().lacks_stamps) without_stamps.push_back(path.stem().string());
  }
  if (!without_stamps.empty()) {
    logs.notes.push_back(
        fmt::format("These logs have no timestamps and are not quoted: {}.", fmt::join(without_stamps, ", ")));
  }
  share_lines(files, logs);
  return logs;
}

std::vector<ServerLogs::Line> find_log_lines(const std::filesystem::path& folder, const RunRecord& record,
                                             const std::string& origin_wall, double until_s,
                                             const std::vector<std::string>& wanted) {
  const std::optional<LogStamp> origin = log_stamp(origin_wall);
  if (!origin || wanted.empty()) return {};
  const LogPeriod period = log_period(record, *origin, 0, until_s);
  std::vector<ServerLogs::Line> found;
  for (const std::filesystem::path& path : log_paths(folder / "logs")) {
    std::ifstream file(path, std::ios::binary);
    std::optional<double> zone;
    for (std::string line; std::getline(file, line);) {
      const std::optional<double> at = unix_time_of(line, period, zone);
      if (!at || *at < period.from || *at > period.until) continue;
      if (std::ranges::any_of(wanted, [&](const std::string& text) { return line.find(text) != std::string::npos; }))
        found.push_back({*at - period.origin, path.stem().string(), line});
    }
  }
  std::ranges::stable_sort(found, {}, &ServerLogs::Line::at_s);
  return found;
}

}  // namespace chamber
