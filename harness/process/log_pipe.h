// Copies what processes write to a pipe into a masked log.
#pragma once

#include <memory>
#include <mutex>
#include <stop_token>
#include <thread>
#include <utility>

#include "harness/base/fd.h"
#include "harness/base/masked_log.h"
#include "harness/base/result.h"

namespace chamber {

// Thread-safe. It goes on reading when the log cannot be written, so that no process waits for a full disk.
class LogPipe {
 public:
  // Creates the log, and sets `input` to the end that the processes write to.
  [[nodiscard]] static Result<std::unique_ptr<LogPipe>> open(MaskedLogOptions options, Fd& input);

  // Copies what is in the pipe now, also an unfinished line. The error is the first one since the last flush.
  Result<void> flush();

 private:
  LogPipe(MaskedLogOptions options, Fd output) : log_(std::move(options)), output_(std::move(output)) {}
  void copy_until(const std::stop_token& stop, const Fd& wake);
  // These two need the mutex.
  bool copy();  // false when the pipe has ended
  void keep_first_error(Result<void> result);

  std::mutex mutex_;
  MaskedLog log_;
  Fd output_;
  Result<void> written_;
  std::jthread copier_;
};

}  // namespace chamber
