// Replication lag as a time: for how long the leader has had a log entry that a replica has not applied. The history
// has the nodes' log positions, so the result needs no server's clock and means the same for every server.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/history/history.h"
#include "harness/history/notes.h"

namespace chamber {

// The subject of a note whose detail is LogPosition::text(), or why the node has stopped answering.
[[nodiscard]] std::string log_position_subject(std::string_view component, std::string_view node);

struct LogPosition {
  bool leads = false;
  std::uint64_t applied = 0;  // a Raft index, or a position in the WAL

  [[nodiscard]] std::string text() const;
  [[nodiscard]] static std::optional<LogPosition> parse(std::string_view text);
};

struct LagSample {
  const Event* note = nullptr;  // in the history
  bool answered = false;
  std::optional<Duration> lag = {};  // none for a leader, and while there is no leader
};

struct ComponentLag {
  std::map<std::string, std::vector<LagSample>> nodes;
  bool log_grew = false;
};

// By component. The time between two leaders does not count, and neither do entries that the new leader lacks.
[[nodiscard]] std::map<std::string, ComponentLag> lag_samples(const History& history);

}  // namespace chamber
