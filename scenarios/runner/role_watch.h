// Polls the roles that one node has at a time, and records each change.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "fixtures/platform/platform.h"
#include "harness/history/recorder.h"
#include "scenarios/language/plan.h"
#include "scenarios/runner/events/event_board.h"

namespace chamber {

// Turns the polls of one role into events. A holder that does not answer keeps the role, and the time is noted as
// unknown (harness/check/roles.h). The nodes in `faulted` are silent for a reason, so they have no role.
class RoleTracker {
 public:
  explicit RoleTracker(std::string role) : role_(std::move(role)) {}
  [[nodiscard]] std::vector<Event> see(RolePoll poll, const std::set<std::string>& faulted);
  [[nodiscard]] bool has_one_holder() const { return holders_ && holders_->size() == 1; }
  // The nodes that have taken the role from others since the last call. A holder that returns is none of them.
  [[nodiscard]] std::vector<std::string> take_successors() { return std::exchange(successors_, {}); }

 private:
  void note_holders(const std::vector<std::string>& holders);

  std::string role_;
  std::vector<std::string> last_holders_;  // before any vacancy
  std::vector<std::string> successors_;
  std::optional<std::vector<std::string>> holders_;
  std::vector<std::string> silent_;
};

// Each poll of Patroni costs it a TLS handshake and a query. A role is therefore polled often only while it may move:
// around a fault, and while it is vacant. One that a fault waits for is always polled often.
class RoleWatch {
 public:
  // One thread for each role, until this is destroyed.
  RoleWatch(Platform& platform, Recorder& recorder, const language::Plan& plan);

  // From before a fault is applied until its nodes have recovered. Any thread.
  void fault_begins(const language::FaultEntry& fault, const std::vector<std::string>& nodes);
  void fault_ends(const language::FaultEntry& fault);
  // It has the role changes, and takes the events of faults too.
  [[nodiscard]] EventBoard& board() { return board_; }

 private:
  void watch(Component& component, const std::string& role, bool is_at_stake, const std::stop_token& stop);
  [[nodiscard]] bool is_calm() const;
  [[nodiscard]] std::set<std::string> faulted_nodes() const;

  Recorder& recorder_;
  EventBoard board_;
  std::set<std::string> awaited_;  // roles in a `when` or an `until`
  mutable std::mutex mutex_;
  std::map<const language::FaultEntry*, std::vector<std::string>> faults_;
  Instant calm_from_;
  std::vector<std::jthread> threads_;  // after what they use
};

}  // namespace chamber
