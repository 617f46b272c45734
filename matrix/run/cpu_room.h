// Staggers the starts of cases by the CPU time that is measured to be free. A cell needs CPU to start and little
// afterwards, so many can run side by side if they do not start together. Internal to this folder.
#pragma once

#include <deque>
#include <optional>

#include "harness/base/clock.h"

namespace chamber::matrix {

struct CpuReading {
  Instant at;
  double own_s = 0;              // that all cases have used so far
  std::optional<double> idle_s;  // of the whole machine, which may have more CPUs than the cases may use
};

class CpuRoom {
 public:
  explicit CpuRoom(int cpus) : cpus_(cpus) {}

  void note(const CpuReading& reading);
  void started(Instant at);
  // Whether another case may start. `starting` is the number of those whose servers are not up yet.
  [[nodiscard]] bool has_room(Instant at, int starting) const;

 private:
  [[nodiscard]] double free_cores() const;

  int cpus_;
  std::deque<CpuReading> readings_;
  std::deque<Instant> starts_;
};

}  // namespace chamber::matrix
