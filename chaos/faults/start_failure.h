// Marks an error of Fault::undo() after which the fault itself is gone, and only a server has not started.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "harness/base/result.h"

namespace chamber {

inline constexpr std::string_view kStartFailure = "starting a node again";

inline Result<void> as_start_failure(Result<void> started) {
  return std::move(started).context(std::string(kStartFailure));
}

[[nodiscard]] inline bool is_start_failure(const Error& error) {
  return error.message().starts_with(kStartFailure);
}

}  // namespace chamber
