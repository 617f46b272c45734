#include "scenarios/runner/events/prepared_faults.h"

#include "harness/base/eventually.h"

namespace chamber {

PreparedFaults::PreparedFaults(Candidates candidates, Make make)
    : candidates_(std::move(candidates)), make_(std::move(make)), thread_([this](const std::stop_token& stop) {
        do {
          prepare_all(stop);
        } while (sleep_until(now() + std::chrono::seconds(1), stop));
      }) {}

void PreparedFaults::prepare_all(const std::stop_token& stop) {
  std::map<Ends, std::unique_ptr<Fault>> fresh;
  for (const ActionRequest& request : candidates_()) {
    if (stop.stop_requested()) return;
    // After an error the fault is made at its start, which reports the error if it is still there.
    auto fault = make_(request);
    if (fault && (*fault)->prepare()) fresh[{request.targets, request.others}] = std::move(*fault);
  }
  const std::lock_guard lock(mutex_);
  ready_ = std::move(fresh);
}

std::unique_ptr<Fault> PreparedFaults::take(const ActionRequest& request) {
  thread_.request_stop();
  const std::lock_guard lock(mutex_);
  return std::move(ready_[{request.targets, request.others}]);
}

}  // namespace chamber
