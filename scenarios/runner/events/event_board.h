// The role changes of a run, and the starts and ends of its named faults.
#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "chaos/target.h"
#include "scenarios/language/scenario.h"

namespace chamber {

struct Occurrence {
  std::vector<std::string> nodes;
  Instant seen;
  Instant not_before;  // a log line came between these two
};

// Any thread.
class EventBoard {
 public:
  using Kind = language::Trigger::Kind;

  void post(Kind kind, const std::string& subject, std::vector<std::string> nodes);
  // Before the first fault. `last_trouble` says when a request of a load last failed or waited.
  void watch_loads(std::function<Instant(const std::string& load)> last_trouble) {
    last_trouble_ = std::move(last_trouble);
  }
  [[nodiscard]] std::optional<Occurrence> first_since(Instant since, Kind kind, const std::string& subject) const;

 private:
  std::function<Instant(const std::string&)> last_trouble_;
  mutable std::mutex mutex_;
  std::map<std::pair<Kind, std::string>, std::vector<Occurrence>> events_;
};

// Also resolves the targets of scenarios/language/events/relative_target.h. The board must outlive it.
[[nodiscard]] TargetContext with_relative_targets(TargetContext context, const EventBoard& board,
                                                  const std::vector<std::string>& event_nodes);

}  // namespace chamber
