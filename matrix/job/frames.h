// The messages between `chamber matrix job` and a shard's pod, over the streams of `kubectl exec`. A frame is one line
// of JSON and then a body of `size` bytes. `is` names its kind:
//
//   pod       hello {started}                   whether the pod has its input already
//   command   file {path, at, executable} …     the plan, the project and the journal so far, unless it has
//   command   begin {lines, stored}             the journal lines that the command has, and those whose files it has
//   pod       line {number}                     one line of the journal, as soon as it is written
//   pod       file …, stored {lines}            the run directory of an attempt that has ended
//   pod       alive                             when there is nothing else to say
//   pod       end {whole}                       everything is sent; `whole` is false if the shard was cut short
//   command   received
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "harness/base/clock.h"
#include "harness/base/result.h"

namespace chamber::matrix {

inline constexpr std::size_t kLongestFrameHead = 8U << 10U;
inline constexpr std::size_t kLongestFrameBody = 8U << 20U;

struct Frame {
  nlohmann::json head;
  std::string body = {};

  // A member that is missing or of another type counts as empty, 0 or false.
  [[nodiscard]] std::string text(const char* key) const;
  [[nodiscard]] std::uint64_t number(const char* key) const;
  [[nodiscard]] bool flag(const char* key) const;
  [[nodiscard]] bool is(std::string_view kind) const { return text("is") == kind; }
};

[[nodiscard]] std::string encode(const Frame& frame);

class FrameParser {
 public:
  void feed(std::string_view bytes) { pending_ += bytes; }
  // Nothing until a frame is complete. kSystem when the bytes are no frame.
  Result<std::optional<Frame>> next();

 private:
  std::string pending_;
};

// One end of a connection. It borrows the descriptors. Errors are kUnavailable when the connection is closed or has
// been silent for a minute, and kInterrupted when `stop` returns true during a wait.
class FrameLink {
 public:
  FrameLink(int input, int output, std::function<bool()> stop);

  Result<void> send(const Frame& frame);
  Result<Frame> receive();
  // Nothing if no frame arrives in that time.
  Result<std::optional<Frame>> receive_within(Duration longest);

 private:
  Result<bool> ready(int fd, short events, Deadline deadline) const;

  int input_;
  int output_;
  std::function<bool()> stop_;
  FrameParser parser_;
};

using FrameSink = std::function<Result<void>(const Frame&)>;

// Sends a file in pieces, under the name `path`.
Result<void> send_file(const std::filesystem::path& file, const std::string& path, const FrameSink& send);

// True for a relative path without empty, "." or ".." parts.
[[nodiscard]] bool stays_below(std::string_view path);

// Writes one piece below `folder`, in which nobody else creates links. kSystem when the path would leave the folder or
// the piece does not continue its file.
Result<void> store_piece(const std::filesystem::path& folder, const Frame& piece);

}  // namespace chamber::matrix
