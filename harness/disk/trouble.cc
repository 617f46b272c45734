#include "harness/disk/trouble.h"

#include <algorithm>
#include <utility>

namespace chamber {

Result<void> Troubles::begin(const DiskTrouble& trouble, Call at_end) {
  const std::lock_guard one(thread_mutex_);
  if (lasts_) return fail(ErrorKind::kInput, "the disk is in trouble already");
  {
    const std::lock_guard lock(mutex_);
    trouble_ = trouble;
    at_end_ = std::move(at_end);
    random_ = Random(trouble.seed);
    until_ = now() + trouble.time_to_live;
    seen_ = {};
  }
  no_room_ = 0;
  lasts_ = true;
  thread_ = std::jthread([this](const std::stop_token& stop) { serve(stop); });
  return {};
}

void Troubles::end() {
  const std::lock_guard one(thread_mutex_);
  if (!thread_.joinable()) return;
  thread_.request_stop();
  thread_.join();
}

DiskTroubleSeen Troubles::seen() const {
  const std::lock_guard lock(mutex_);
  DiskTroubleSeen seen = seen_;
  seen.no_room = no_room_;
  seen.waiting = waiting_.size();
  return seen;
}

Troubles::Fate Troubles::meet(DiskCall kind, const std::function<Call()>& later) {
  if (!lasts_) return Fate::kGoesOn;
  const std::lock_guard lock(mutex_);
  if (!lasts_ || !trouble_.calls.contains(kind)) return Fate::kGoesOn;
  if (trouble_.fails > 0 && random_.chance(trouble_.fails)) {
    ++seen_.failed;
    return Fate::kFails;
  }
  if (!trouble_.hangs && trouble_.add == Duration::zero()) return Fate::kGoesOn;
  Waiting& waiting = waiting_.emplace_back();
  waiting.until = trouble_.hangs ? until_ : std::min(until_, now() + trouble_.add);
  waiting.call = later();
  changed_.notify_one();
  return Fate::kWaits;
}

void Troubles::serve(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (!stop.stop_requested() && now() < until_) {
    const Instant next = waiting_.empty() ? until_ : std::min(until_, waiting_.front().until);
    if (now() < next) {
      const std::size_t before = waiting_.size();
      changed_.wait_for(lock, stop, next - now(), [&] { return waiting_.size() != before; });
      continue;
    }
    const Call call = std::move(waiting_.front().call);
    waiting_.pop_front();
    ++seen_.waited;
    lock.unlock();
    call();
    lock.lock();
  }
  lasts_ = false;  // what comes now goes on at once
  const std::deque<Waiting> left = std::exchange(waiting_, {});
  seen_.waited += left.size();
  const Call at_end = std::exchange(at_end_, nullptr);
  lock.unlock();
  if (at_end) at_end();
  for (const Waiting& one : left) one.call();
}

}  // namespace chamber
