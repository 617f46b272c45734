#include "harness/check/noise/no_server.h"

#include <iterator>
#include <utility>
#include <vector>

namespace chamber {

NoServer::NoServer(const History& history) {
  std::map<std::string_view, std::vector<std::pair<std::uint16_t, Instant>>> begun;  // by fault
  for (const Event& event : history.events) {
    if (event.kind == EventKind::kNote && event.subject.starts_with(kNoServerFor)) {
      const auto workload = history.find_name(std::string_view(event.subject).substr(kNoServerFor.size()));
      if (workload) begun[event.detail].emplace_back(*workload, event.at);
    } else if (event.kind == EventKind::kFaultUndo) {
      for (const auto& [workload, from] : begun[event.subject]) times_[workload][from] = event.at;
      begun.erase(event.subject);
    }
  }
}

bool NoServer::throughout(const Operation& operation) const {
  const auto times = times_.find(operation.workload);
  if (times == times_.end() || operation.function == Function::kUse) return false;
  const auto later = times->second.upper_bound(operation.intended);
  return later != times->second.begin() && operation.end <= std::prev(later)->second;
}

}  // namespace chamber
