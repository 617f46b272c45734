#include "harness/cli/matrix/matrix_view.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "harness/base/utf8.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/matrix/measured.h"

namespace chamber {
namespace {

constexpr std::size_t kMostLines = 12;                          // of running cases
constexpr Duration kLongestSilence = std::chrono::seconds(50);  // without a terminal

std::size_t terminal_width() {
  winsize size{};
  return ioctl(STDERR_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 20 ? size.ws_col : 100;
}

std::string cut(const std::string& text, std::size_t width) {
  return utf8::length(text) <= width ? text : std::string(utf8::prefix(text, width - 1));
}

std::string_view colour(matrix::Status status) {
  switch (status) {
    case matrix::Status::kPassed:
      return "\x1b[32m";
    case matrix::Status::kFailed:
    case matrix::Status::kError:
      return "\x1b[31m";
    case matrix::Status::kInconclusive:
    case matrix::Status::kNotRun:
    case matrix::Status::kKnownDefect:
      break;
  }
  return "\x1b[33m";
}

}  // namespace

void MatrixView::clear() {
  for (; lines_ > 0; --lines_) std::fputs("\x1b[1A\x1b[2K", stderr);
}

void MatrixView::line(const std::string& text) {
  if (style_ == ProgressStyle::kQuiet || style_ == ProgressStyle::kJson) return;
  clear();
  last_line_ = now();
  std::fputs(fmt::format("{:7.1f}s  {}\n", seconds(now() - begin_), text).c_str(), stderr);
  draw();
}

void MatrixView::draw() {
  if (style_ != ProgressStyle::kTerminal) return;
  clear();
  const std::size_t width = terminal_width();
  const double share =
      progress_.total == 0 ? 1 : static_cast<double>(progress_.done) / static_cast<double>(progress_.total);
  constexpr std::size_t kBar = 24;
  const auto full = static_cast<std::size_t>(share * kBar);
  std::string bar(full, '#');
  bar.resize(kBar, '.');
  const std::string head = fmt::format("[{}] {} of {}, {} not passed, about {} left", bar, progress_.done,
                                       progress_.total, progress_.failed, seconds_text(progress_.remaining_s));
  std::fputs((cut(head, width) + "\n").c_str(), stderr);
  ++lines_;
  for (const matrix::RunningCase& test : progress_.running) {
    if (lines_ > kMostLines) break;
    const std::string again = test.attempt > 1 ? fmt::format(", attempt {}", test.attempt) : "";
    std::fputs((cut(fmt::format("  {:6.1f}s  {}{}", test.seconds, names_.of(test.id), again), width) + "\n").c_str(),
               stderr);
    ++lines_;
  }
  std::fflush(stderr);
}

void MatrixView::began(const matrix::Case& test, int attempt) {
  if (style_ != ProgressStyle::kPlain) return;
  line(fmt::format("begin         {}{}", names_.of(test.id), attempt > 1 ? fmt::format(" (attempt {})", attempt) : ""));
}

void MatrixView::retried(const matrix::Case& test, const matrix::Attempt& attempt) {
  line(fmt::format("{:13} {} ({}): {}; it is run again", to_string(attempt.status), names_.of(test.id),
                   seconds_text(attempt.seconds), escape_terminal(attempt.why)));
}

void MatrixView::ended(const matrix::CaseResult& test) {
  ++ended_;
  const matrix::Attempt* const telling = test.telling();
  const std::string& reason = telling == nullptr ? test.why : telling->why;
  const std::string why = reason.empty() ? "" : ": " + escape_terminal(reason);
  const std::string word = test.flaky() ? "flaky" : std::string(status_label(test));
  const bool colours = style_ == ProgressStyle::kTerminal;
  line(fmt::format("{}{:13}{} {} ({}){}", colours ? colour(test.status) : "", word, colours ? "\x1b[0m" : "",
                   names_.of(test.id), seconds_text(test.seconds()), why));
  if (!findings_of_ || style_ == ProgressStyle::kQuiet) return;
  for (const std::string& finding : findings_of_(test))
    line(fmt::format("{:13} {}", "  finding", escape_terminal(finding)));
}

void MatrixView::note(const std::string& text) {
  line(escape_terminal(text));
}

void MatrixView::look(const matrix::Progress& progress) {
  const bool is_new_step = !progress.preparing.empty() && progress.preparing != progress_.preparing;
  progress_ = progress;
  if (is_new_step) line(fmt::format("{:13} {}", "cluster", escape_terminal(progress.preparing)));
  if (style_ == ProgressStyle::kPlain && now() > last_line_ + kLongestSilence) {
    std::string doing = progress.preparing;
    if (!progress.running.empty()) doing = names_.of(progress.running.front().id);
    if (progress.running.size() > 1) doing += fmt::format(" and {} more", progress.running.size() - 1);
    line(fmt::format("{:13} {}{}{} of {} done, about {} left", "running", escape_terminal(doing),
                     doing.empty() ? "" : "; ", progress.done, progress.total, seconds_text(progress.remaining_s)));
  }
  draw();
}

}  // namespace chamber
