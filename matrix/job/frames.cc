#include "matrix/job/frames.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>

#include "harness/base/fd.h"
#include "harness/base/whole_file.h"
#include "harness/document/mistakes.h"

namespace chamber::matrix {
namespace {

constexpr Duration kLongestSilence = std::chrono::minutes(1);
constexpr std::size_t kPieceBytes = 256U << 10U;

}  // namespace

std::string Frame::text(const char* key) const {
  return head.contains(key) && head[key].is_string() ? head[key].get<std::string>() : "";
}

std::uint64_t Frame::number(const char* key) const {
  return head.contains(key) && head[key].is_number_integer() ? head[key].get<std::uint64_t>() : 0;
}

bool Frame::flag(const char* key) const {
  return head.contains(key) && head[key] == true;
}

std::string encode(const Frame& frame) {
  nlohmann::json head = frame.head;
  head["size"] = frame.body.size();
  return head.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n" + frame.body;
}

Result<std::optional<Frame>> FrameParser::next() {
  const std::size_t end = pending_.find('\n');
  if (std::min(end, pending_.size()) > kLongestFrameHead) return fail(ErrorKind::kSystem, "a message is too long");
  if (end == std::string::npos) return std::optional<Frame>();
  const std::string line = pending_.substr(0, end);
  Frame frame{nlohmann::json::parse(line, nullptr, false)};
  if (!frame.head.contains("size") || !frame.head["size"].is_number_unsigned()) {
    return fail(ErrorKind::kSystem, "expected a message of chamber, found {}", document::quote(line));
  }
  const std::uint64_t size = frame.number("size");
  if (size > kLongestFrameBody) return fail(ErrorKind::kSystem, "a message of {} bytes is too long", size);
  if (pending_.size() - end - 1 < size) return std::optional<Frame>();
  frame.head.erase("size");
  frame.body = pending_.substr(end + 1, size);
  pending_.erase(0, end + 1 + size);
  return std::optional(std::move(frame));
}

FrameLink::FrameLink(int input, int output, std::function<bool()> stop)
    : input_(input), output_(output), stop_(std::move(stop)) {
  fcntl(output_, F_SETFL, fcntl(output_, F_GETFL) | O_NONBLOCK);
}

Result<bool> FrameLink::ready(int fd, short events, Deadline deadline) const {
  do {
    if (stop_()) return fail(ErrorKind::kInterrupted, "interrupted");
    pollfd item{fd, events, 0};
    if (poll(&item, 1, deadline.within(std::chrono::milliseconds(200)).remaining_ms()) > 0) return true;
  } while (!deadline.expired());
  return false;
}

Result<void> FrameLink::send(const Frame& frame) {
  const std::string bytes = encode(frame);
  for (std::string_view rest = bytes; !rest.empty();) {
    if (!CHAMBER_TRY(ready(output_, POLLOUT, Deadline::in(kLongestSilence)))) {
      return fail(ErrorKind::kUnavailable, "the connection is stuck");
    }
    const ssize_t written = write(output_, rest.data(), rest.size());
    if (written < 0 && errno != EAGAIN && errno != EINTR) return fail(ErrorKind::kUnavailable, "the connection closed");
    if (written > 0) rest.remove_prefix(static_cast<std::size_t>(written));
  }
  return {};
}

Result<std::optional<Frame>> FrameLink::receive_within(Duration longest) {
  std::array<char, 64U << 10U> space{};
  while (true) {
    if (std::optional<Frame> frame = CHAMBER_TRY(parser_.next())) return frame;
    if (!CHAMBER_TRY(ready(input_, POLLIN, Deadline::in(longest)))) return std::optional<Frame>();
    const ssize_t got = read(input_, space.data(), space.size());
    if (got < 0 && (errno == EAGAIN || errno == EINTR)) continue;
    if (got <= 0) return fail(ErrorKind::kUnavailable, "the connection closed");
    parser_.feed({space.data(), static_cast<std::size_t>(got)});
  }
}

Result<Frame> FrameLink::receive() {
  std::optional<Frame> frame = CHAMBER_TRY(receive_within(kLongestSilence));
  if (!frame) return fail(ErrorKind::kUnavailable, "the connection was silent for {}", human(kLongestSilence));
  return *std::move(frame);
}

Result<void> send_file(const std::filesystem::path& file, const std::string& path, const FrameSink& send) {
  const Fd source(open(file.c_str(), O_RDONLY | O_CLOEXEC));
  struct stat facts {};
  if (!source.valid() || fstat(source.get(), &facts) != 0) return fail_errno(errno, "reading {}", file.string());
  Frame piece{{{"is", "file"}, {"path", path}, {"executable", (facts.st_mode & S_IXUSR) != 0}}};
  for (std::uint64_t at = 0;; at += piece.body.size()) {
    piece.body.resize(kPieceBytes);
    const ssize_t got = read(source.get(), piece.body.data(), piece.body.size());
    if (got < 0) return fail_errno(errno, "reading {}", file.string());
    if (got == 0 && at > 0) return {};
    piece.body.resize(static_cast<std::size_t>(got));
    piece.head["at"] = at;
    CHAMBER_CHECK(send(piece));
    if (got == 0) return {};
  }
}

bool stays_below(std::string_view path) {
  if (path.find('\0') != std::string_view::npos) return false;
  for (std::size_t from = 0; from <= path.size();) {
    const std::size_t slash = std::min(path.find('/', from), path.size());
    const std::string_view part = path.substr(from, slash - from);
    if (part.empty() || part == "." || part == "..") return false;
    from = slash + 1;
  }
  return true;
}

Result<void> store_piece(const std::filesystem::path& folder, const Frame& piece) {
  const std::string path = piece.text("path");
  if (!stays_below(path)) return fail(ErrorKind::kSystem, "the path {} leaves its directory", document::quote(path));
  const std::filesystem::path file = folder / path;
  std::error_code problem;
  std::filesystem::create_directories(file.parent_path(), problem);
  if (problem) return fail(ErrorKind::kHarness, "creating {}: {}", file.parent_path().string(), problem.message());
  const std::uint64_t at = piece.number("at");
  const int flags = O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC | (at == 0 ? O_TRUNC : 0);
  const Fd target(open(file.c_str(), flags, piece.flag("executable") ? 0755 : 0644));
  if (!target.valid()) return fail_errno(errno, "creating {}", file.string());
  if (static_cast<std::uint64_t>(lseek(target.get(), 0, SEEK_END)) != at) {
    return fail(ErrorKind::kSystem, "a piece of {} is out of order", document::quote(path));
  }
  return write_bytes(target.get(), piece.body, file.string());
}

}  // namespace chamber::matrix
