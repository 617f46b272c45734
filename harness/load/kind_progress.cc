#include "harness/load/kind_progress.h"

#include <algorithm>

namespace chamber::load {

void KindProgress::Kind::note(Instant intended, const Reply& reply) {
  const bool was_served = is_served(reply.outcome, reply.error);
  is_tried.store(true, std::memory_order_relaxed);
  has_failed.store(!was_served, std::memory_order_relaxed);
  if (reply.outcome == Outcome::kOk) {
    conflicts.store(0, std::memory_order_relaxed);
    succeeded.store(intended, std::memory_order_relaxed);
  } else if (was_served) {
    ++conflicts;
  }
}

bool KindProgress::Kind::works_since(Instant since) const {
  constexpr std::uint32_t kRunOfConflicts = 5;
  return !is_tried || (!has_failed && conflicts < kRunOfConflicts && succeeded.load() >= since);
}

void KindProgress::note(Function function, Instant intended, const Reply& reply) {
  functions_.at(static_cast<std::size_t>(function)).note(intended, reply);
  if (reply.label.empty()) return;
  const std::lock_guard lock(mutex_);
  named_[reply.label].note(intended, reply);
}

bool KindProgress::all_work_since(Instant since) const {
  const std::lock_guard lock(mutex_);
  return std::ranges::all_of(functions_, [&](const Kind& kind) { return kind.works_since(since); }) &&
         std::ranges::all_of(named_, [&](const auto& named) { return named.second.works_since(since); });
}

}  // namespace chamber::load
