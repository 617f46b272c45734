#include "harness/load/final_reads.h"

#include <algorithm>
#include <deque>
#include <numeric>

#include "harness/base/eventually.h"

namespace chamber::load {

Result<void> run_final_reads(std::size_t count, Duration patience, const std::stop_token& stop,
                             const std::function<FinalAttempt(std::size_t read, Deadline deadline)>& attempt) {
  const Duration timeout = std::min<Duration>(patience, std::chrono::seconds(10));
  std::deque<std::size_t> left(count);
  std::iota(left.begin(), left.end(), 0);
  const auto advance = [&]() -> Result<void> {
    if (stop.stop_requested()) return fail(ErrorKind::kInterrupted, "{} are left", left.size());
    const FinalAttempt made = attempt(left.front(), Deadline::in(timeout));
    if (made.state != FinalAttempt::State::kDone) left.push_back(left.front());
    left.pop_front();
    if (made.state != FinalAttempt::State::kNoProgress) return {};
    return fail(ErrorKind::kUnavailable, "{} are left, and the last answer was: {}", left.size(), made.problem);
  };
  while (!left.empty()) CHAMBER_CHECK(eventually({"the final reads", Deadline::in(patience), stop}, advance));
  return {};
}

FinalAttempt done_if(bool is_answered, const Reply& reply) {
  if (is_answered) return {FinalAttempt::State::kDone};
  return {.problem = reply.node.empty() ? reply.error : fmt::format("{} from {}", reply.error, reply.node)};
}

}  // namespace chamber::load
