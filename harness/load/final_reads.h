// The time limits of the final reads. They go on while they make progress, however many there are, and each attempt has
// its whole timeout. A read that stays unanswered is therefore the server's doing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <stop_token>
#include <string>

#include "harness/base/clock.h"
#include "harness/base/result.h"
#include "harness/load/workload.h"

namespace chamber::load {

struct FinalAttempt {
  enum class State : std::uint8_t { kDone, kPartlyDone, kNoProgress };
  State state = State::kNoProgress;
  std::string problem = {};  // empty when the server answered
};

// Attempts reads 0 to `count` - 1 until each is done. One that is not done is tried again after the others, so that one
// bad key does not leave the rest unverified. kTimeout when none has made progress for `patience`.
Result<void> run_final_reads(std::size_t count, Duration patience, const std::stop_token& stop,
                             const std::function<FinalAttempt(std::size_t read, Deadline deadline)>& attempt);

// The attempt of a read that only needs an answer.
[[nodiscard]] FinalAttempt done_if(bool is_answered, const Reply& reply);

}  // namespace chamber::load
