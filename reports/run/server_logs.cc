#include "reports/run/server_logs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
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

bool is_free_of_secrets(const RunRecord& record, const std::filesystem::path& log) {
  const std::string name = "logs/" + log.filename().string();
  return record.secrets && std::ranges::none_of(record.secrets->found,
                                                [&](const std::string& finding) { return finding.ends_with(name); });
}

constexpr std::size_t kMostWarningBytes = 160;

// The warnings of one file. A server can log one for each request, so close repetitions are only counted.
class WarningCollector {
 public:
  explicit WarningCollector(std::vector<LoggedWarning>& into) : into_(into), first_(into.size()) {}

  void add(double at_s, const std::string& source, std::string_view line) {
    constexpr double kRepetitionS = 0.5;
    constexpr std::size_t kMostWarnings = 50'000;  // bounds the memory
    if (into_.size() - first_ == kMostWarnings) return;
    const std::string message = warning_message(utf8::prefix(line, 20 * kMostLogLineBytes));
    if (message.empty()) return;
    const std::size_t pattern = std::hash<std::string>()(log_pattern(utf8::prefix(message, kMostWarningBytes)));
    const auto [last, is_new] = last_.try_emplace(pattern, into_.size());
    if (!is_new && std::abs(at_s - into_[last->second].at_s) < kRepetitionS) {
      ++into_[last->second].count;
      return;
    }
    last->second = into_.size();
    into_.push_back({at_s, source, std::string(utf8::prefix(message, 10 * kMostWarningBytes)), pattern});
  }

 private:
  std::vector<LoggedWarning>& into_;
  std::size_t first_;
  std::map<std::size_t, std::size_t> last_;  // by pattern, its index
};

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
    return no_logs(
        "The run directory has no server logs. After a run with --in on kind, they are in the cell's directory.");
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
    if (!is_free_of_secrets(record, path)) {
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

std::string quoted_warning(const LoggedWarning& warning) {
  return utf8::shortened(redact_credentials(warning.message), kMostWarningBytes);
}

FoundLogLines find_log_lines(const std::filesystem::path& folder, const RunRecord& record,
                             const std::string& origin_wall, double until_s, const std::vector<std::string>& wanted,
                             const std::set<std::string>& nodes) {
  const std::optional<LogStamp> origin = log_stamp(origin_wall);
  if (!origin) return {};
  const LogPeriod period = log_period(record, *origin, 0, until_s);
  FoundLogLines found;
  for (const std::filesystem::path& path : log_paths(folder / "logs")) {
    const std::string source = path.stem().string();
    const bool may_quote = is_free_of_secrets(record, path);
    if (may_quote) found.quotable.insert(source);
    const bool wants_ordinary = may_quote && nodes.contains(source.substr(0, source.find('.')));
    WarningCollector warnings(found.warnings);
    WarningCollector ordinary(found.ordinary);
    std::ifstream file(path, std::ios::binary);
    std::optional<double> zone;
    for (std::string line; std::getline(file, line);) {
      const std::optional<double> at = unix_time_of(line, period, zone);
      if (!at || *at < period.from || *at > period.until) continue;
      if (std::ranges::any_of(wanted, [&](const std::string& text) { return line.find(text) != std::string::npos; }))
        found.wanted.push_back({*at - period.origin, source, line});
      if (may_quote && reads_as_warning(line)) warnings.add(*at - period.origin, source, line);
      if (wants_ordinary && reads_as_information(line)) ordinary.add(*at - period.origin, source, line);
    }
  }
  std::ranges::stable_sort(found.wanted, {}, &ServerLogs::Line::at_s);
  std::ranges::stable_sort(found.warnings, {}, &LoggedWarning::at_s);
  std::ranges::stable_sort(found.ordinary, {}, &LoggedWarning::at_s);
  return found;
}

}  // namespace chamber
