#include "harness/cli/standard_streams.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <system_error>

#include "harness/base/result.h"
#include "harness/cli/commands.h"

namespace chamber {
namespace {

// Otherwise the next file that is opened gets the number of a closed stream, and what is printed ends up in that file.
// The placeholder is read-only, so writes still fail.
Result<void> reserve_closed_streams() {
  for (const int number : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    if (fcntl(number, F_GETFD) < 0 && open("/dev/null", O_RDONLY) != number)
      return fail_errno(errno, "opening /dev/null");
  }
  return {};
}

ssize_t write_or_drop_message(void* /*cookie*/, const char* bytes, std::size_t size) {
  for (std::size_t done = 0; done < size;) {
    const ssize_t written = write(STDERR_FILENO, bytes + done, size - done);
    if (written <= 0 && errno != EINTR) break;  // there is no other place to report it
    if (written > 0) done += static_cast<std::size_t>(written);
  }
  return static_cast<ssize_t>(size);
}

// fmt::print throws if a write fails, which must not end a run or replace its exit code.
Result<void> make_messages_infallible() {
  std::FILE* const stream =
      fopencookie(nullptr, "w", {.read = nullptr, .write = write_or_drop_message, .seek = nullptr, .close = nullptr});
  if (stream == nullptr || std::setvbuf(stream, nullptr, _IONBF, 0) != 0)
    return fail_errno(errno, "opening standard error");
  stderr = stream;
  return {};
}

// An earlier write may have failed, whose errno is gone.
bool has_reader_of_output_left() {
  pollfd output{.fd = STDOUT_FILENO, .events = 0, .revents = 0};
  return poll(&output, 1, 0) == 1 && (output.revents & (POLLERR | POLLHUP)) != 0;
}

int report_unwritten_output() {
  return report_error(
      {ErrorKind::kHarness, "the result could not be written to standard output, which is full or closed"});
}

}  // namespace

int with_standard_streams(const std::function<int()>& command) try {
  if (const Result<void> reserved = reserve_closed_streams(); !reserved) return report_error(reserved.error());
  if (const Result<void> made = make_messages_infallible(); !made) return report_error(made.error());
  const int code = command();
  const bool is_written = std::fflush(stdout) == 0 && std::ferror(stdout) == 0;
  return is_written || has_reader_of_output_left() ? code : report_unwritten_output();
} catch (const std::system_error& problem) {
  // SIGPIPE is ignored, so fmt::print throws instead.
  if (problem.code() == std::errc::broken_pipe) return 128 + SIGPIPE;
  return std::ferror(stdout) != 0 ? report_unwritten_output() : report_error({ErrorKind::kHarness, problem.what()});
}

}  // namespace chamber
