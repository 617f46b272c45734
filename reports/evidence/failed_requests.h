#pragma once
// The requests that failed or were slow, grouped by workload, node and class of error. The answer starts from them.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/history/history.h"

namespace chamber {

struct Report;

struct RequestGroup {
  std::string workload;              // or a check with rounds
  std::set<std::string> nodes = {};  // empty: not known
  double from_s = 0;
  double until_s = 0;
  std::string text = {};                    // "objectstore-1 refused 25 of 25 writes …"
  std::string answer = {};                  // to the first request with this class of error; may be empty
  bool is_partial = false;                  // other nodes served, or most requests were served
  std::optional<double> lost_after_s = {};  // if their connections ended: the longest wait until then
};

// The most telling first. The report needs its verdict, timeline and errors.
[[nodiscard]] std::vector<RequestGroup> failed_requests(const History& history, const Report& report);

// The last snapshot of the servers during the first group that has one. Empty if none has.
[[nodiscard]] std::string server_state(const History& history, const std::vector<RequestGroup>& groups);

}  // namespace chamber
