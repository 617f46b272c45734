// Builds the timeline of a run from its history.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/history/history.h"
#include "harness/load/histogram.h"
#include "harness/result/timeline.h"
#include "reports/outage/parts.h"

namespace chamber {

// Collects operations in any order. Memory is bounded by bins, not by operations: bins begin 10 ms wide and widen when
// the run is longer than 4096 of them.
class TimelineBuilder {
 public:
  void add(const Operation& operation);
  // `about` needs names, events and origin; its operations are not looked at.
  [[nodiscard]] Timeline finish(const History& about) const;

 private:
  struct Bin {
    std::uint64_t fail = 0;
    std::uint64_t unknown = 0;
    load::Histogram ok;
    Duration wait = Duration::min();
    Instant failing_from = Instant::max();
    void merge(const Bin& other);
  };
  struct Errors {
    std::uint64_t count = 0;
    Instant first = Instant::max();
    Instant last = Instant::min();
  };
  struct Workload {
    std::vector<Bin> bins;  // bins[i] is bin number first_bin + i
    std::int64_t first_bin = 0;
    std::uint64_t final_operations = 0;
    std::map<std::pair<std::uint16_t, Outcome>, Errors> errors;
  };

  Bin& bin_at(Workload& workload, Instant at);
  // The bins of a workload, `join` by `join`.
  [[nodiscard]] static std::vector<Bin> joined(const std::vector<Bin>& bins, std::int64_t join);
  void widen();
  [[nodiscard]] WorkloadTimeline series(const Workload& workload, const History& about) const;

  std::int64_t width_ns_ = 10'000'000;
  bool last_step_was_two_ = false;
  std::map<std::uint16_t, Workload> workloads_;
};

}  // namespace chamber
