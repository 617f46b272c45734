#include "harness/session/attach/stop_conditions.h"

#include <optional>

#include "harness/base/eventually.h"

namespace chamber {

Result<void> StopConditions::watch(Condition condition, Duration failing_for) {
  CHAMBER_CHECK(condition());
  const std::lock_guard lock(mutex_);
  threads_.emplace_back([this, condition = std::move(condition), failing_for](const std::stop_token& ended) {
    std::optional<Instant> met_since;
    while (sleep_until(now() + interval_, ended)) {
      const Instant asked = now();
      const Result<void> answer = condition();
      if (answer) {
        met_since.reset();
        continue;
      }
      if (!met_since) met_since = asked;
      if (now() - *met_since >= failing_for) stop(answer.error().message());
    }
  });
  return {};
}

void StopConditions::stop(const std::string& why) {
  {
    const std::lock_guard lock(mutex_);
    if (why_.empty() && !run_.stop_requested()) why_ = why;
  }
  run_.request_stop();
}

std::string StopConditions::why_stopped() const {
  const std::lock_guard lock(mutex_);
  return why_;
}

void StopConditions::end() {
  std::list<std::jthread> ending;  // joined after the lock, which they may need
  const std::lock_guard lock(mutex_);
  ending.swap(threads_);
  for (std::jthread& thread : ending) thread.request_stop();
}

}  // namespace chamber
