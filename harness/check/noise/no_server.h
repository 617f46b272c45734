// Time in which a workload had no server at all: a fault had ended or stopped every node of its component or every load
// balancer before it, and that was proven. What was not served then would not have been with any number of processors.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>

#include "harness/history/history.h"

namespace chamber {

// How it stands in a history: a note of this subject with the workload behind it, whose detail is the fault's subject.
// It holds until the undoing of that fault begins.
inline constexpr std::string_view kNoServerFor = "no server for ";

class NoServer {
 public:
  NoServer() = default;
  explicit NoServer(const History& history);

  // Whether it began and ended in such a time. Never of a credential that is presented: another server may take it.
  [[nodiscard]] bool throughout(const Operation& operation) const;

 private:
  std::map<std::uint16_t, std::map<Instant, Instant>> times_;  // by workload: from when, until when
};

}  // namespace chamber
