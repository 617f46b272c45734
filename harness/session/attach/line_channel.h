// JSON messages, one to a line, over a stream such as that of `kubectl exec`.
#pragma once

#include <mutex>
#include <nlohmann/json.hpp>
#include <string>

#include "harness/base/clock.h"
#include "harness/base/fd.h"
#include "harness/base/result.h"

namespace chamber {

class LineChannel {
 public:
  static constexpr std::size_t kLongestLine = std::size_t{32} << 20;

  // It makes both descriptors non-blocking.
  LineChannel(Fd input, Fd output);

  // Any thread. After an error or a timeout the channel sends nothing more, because half a line may have left.
  Result<void> send(const nlohmann::json& message, Deadline deadline);
  // One thread. An object; kTimeout at the deadline, and kUnavailable when the stream has ended or is not such lines.
  Result<nlohmann::json> receive(Deadline deadline);

 private:
  Fd input_;
  Fd output_;
  std::string received_;
  std::size_t searched_ = 0;  // bytes of it that have no end of a line
  std::mutex sending_;
  bool is_broken_ = false;
};

}  // namespace chamber
