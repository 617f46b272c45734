// Marks an error of Fault::undo() after which the fault itself is gone, and only a server has not started.
#pragma once

#include "harness/base/result.h"

namespace chamber {

struct StartFailure {};

inline Result<void> as_start_failure(Result<void> started) {
  if (started) return started;
  return std::unexpected(started.error().context("starting a node again").because(StartFailure{}));
}

[[nodiscard]] inline bool is_start_failure(const Error& error) {
  return error.cause<StartFailure>() != nullptr;
}

}  // namespace chamber
