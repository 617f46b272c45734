#include "harness/session/attach/line_channel.h"

#include <fcntl.h>
#include <poll.h>

#include <array>
#include <cerrno>

namespace chamber {
namespace {

bool becomes_ready(const Fd& file, short events, Deadline deadline) {
  pollfd waiting{file.get(), events, 0};
  while (poll(&waiting, 1, deadline.remaining_ms()) <= 0) {
    if (deadline.expired()) return false;
  }
  return true;
}

}  // namespace

LineChannel::LineChannel(Fd input, Fd output) : input_(std::move(input)), output_(std::move(output)) {
  for (const int fd : {input_.get(), output_.get()}) fcntl(fd, F_SETFL, fcntl(fd, F_GETFL) | O_NONBLOCK);
}

Result<void> LineChannel::send(const nlohmann::json& message, Deadline deadline) {
  const std::string line = message.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  const std::lock_guard lock(sending_);
  for (std::string_view left = line; !is_broken_ && becomes_ready(output_, POLLOUT, deadline);) {
    const ssize_t written = write(output_.get(), left.data(), left.size());
    if (written < 0 && errno != EAGAIN && errno != EINTR) break;
    if (written > 0) left.remove_prefix(static_cast<std::size_t>(written));
    if (left.empty()) return {};
  }
  is_broken_ = true;
  return fail(ErrorKind::kUnavailable, "the other side takes no more messages");
}

Result<nlohmann::json> LineChannel::receive(Deadline deadline) {
  std::array<char, std::size_t{64} << 10> block{};
  while (true) {
    if (const std::size_t end = received_.find('\n', searched_); end != std::string::npos) {
      nlohmann::json message = nlohmann::json::parse(std::string_view(received_).substr(0, end), nullptr, false);
      received_.erase(0, end + 1);
      searched_ = 0;
      if (message.is_object()) return message;
      return fail(ErrorKind::kUnavailable, "the stream has a line that is no JSON object");
    }
    searched_ = received_.size();
    if (searched_ > kLongestLine) return fail(ErrorKind::kUnavailable, "the stream has a line that is too long");
    if (!becomes_ready(input_, POLLIN, deadline)) return fail(ErrorKind::kTimeout, "no message came");
    const ssize_t got = read(input_.get(), block.data(), block.size());
    if (got == 0 || (got < 0 && errno != EAGAIN && errno != EINTR))
      return fail(ErrorKind::kUnavailable, "the stream has ended");
    if (got > 0) received_.append(block.data(), static_cast<std::size_t>(got));
  }
}

}  // namespace chamber
