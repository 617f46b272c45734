#include "harness/process/log_pipe.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>

namespace chamber {

Result<std::unique_ptr<LogPipe>> LogPipe::open(MaskedLogOptions options, Fd& input) {
  CHAMBER_CHECK(options.append(options.path, ""));
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return fail_errno(errno, "making a pipe");
  input.reset(ends[1]);
  std::unique_ptr<LogPipe> made(new LogPipe(std::move(options), Fd(ends[0])));
  Fd wake(eventfd(0, EFD_CLOEXEC));
  // A process of another user may open /dev/stdout.
  if (!wake.valid() || fcntl(ends[0], F_SETFL, O_NONBLOCK) != 0 || fchmod(ends[1], 0622) != 0)
    return fail_errno(errno, "making a pipe");
  made->copier_ = std::jthread(
      [self = made.get(), wake = std::move(wake)](const std::stop_token& stop) { self->copy_until(stop, wake); });
  return made;
}

void LogPipe::copy_until(const std::stop_token& stop, const Fd& wake) {
  constexpr int kReviewEveryMs = 500;
  const std::stop_callback on_stop(stop, [&wake] { eventfd_write(wake.get(), 1); });
  std::array readable{pollfd{output_.get(), POLLIN, 0}, pollfd{wake.get(), POLLIN, 0}};
  for (bool is_last = false; !is_last;) {
    // An unfinished line may be the last words of a server that hangs.
    const bool is_silent = poll(readable.data(), readable.size(), kReviewEveryMs) == 0;
    is_last = stop.stop_requested();
    const std::lock_guard lock(mutex_);
    if (!copy()) readable.front().fd = -1;
    if (is_silent || is_last || readable.front().fd < 0) keep_first_error(log_.flush());
    keep_first_error(log_.review());
  }
}

bool LogPipe::copy() {
  std::array<char, 65536> buffer{};  // all that a pipe holds
  const ssize_t got = read(output_.get(), buffer.data(), buffer.size());
  if (got > 0) keep_first_error(log_.add({buffer.data(), static_cast<std::size_t>(got)}));
  return got != 0;
}

void LogPipe::keep_first_error(Result<void> result) {
  if (written_) written_ = std::move(result);
}

Result<void> LogPipe::flush() {
  const std::lock_guard lock(mutex_);
  copy();
  keep_first_error(log_.flush());
  return std::exchange(written_, Result<void>());
}

}  // namespace chamber
