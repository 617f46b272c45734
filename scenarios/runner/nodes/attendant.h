// Decides when chamber enters key shares during a run, and records that it did.
//
// People attend a planned operation, so there the shares are entered at once. A scenario with the check `self_heals`
// asks what happens without people. After an unplanned failure it holds the shares back until the downtime is known.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "fixtures/platform/attended_service.h"
#include "harness/history/recorder.h"
#include "scenarios/language/plan.h"
#include "scenarios/runner/events/event_board.h"

namespace chamber {

// Any thread.
class RunAttendant final : public Attendant {
 public:
  // `service` may be null. `patience` is the time that the servers get to recover by themselves.
  RunAttendant(const language::Plan& plan, AttendedService* service, Recorder& recorder, const EventBoard& board,
               Duration patience);
  ~RunAttendant() override;
  RunAttendant(const RunAttendant&) = delete;
  RunAttendant& operator=(const RunAttendant&) = delete;

  // A fault ends when its nodes have recovered.
  void fault_begins(const language::FaultEntry& fault);
  void fault_ends(const language::FaultEntry& fault);

  bool before_key_shares(const SealedNode& node, const std::stop_token& stop) override;
  void before_another_start(const std::string& node) override;

 private:
  // The start of the latest unplanned failure that is under way.
  [[nodiscard]] std::optional<Instant> failed_at() const;
  [[nodiscard]] bool are_clients_served() const;

  AttendedService* service_;
  Recorder& recorder_;
  const EventBoard& board_;
  Duration patience_;
  std::vector<std::string> self_healing_loads_;
  mutable std::mutex mutex_;
  std::map<const language::FaultEntry*, Instant> failures_;
  std::set<std::string> started_again_;
};

}  // namespace chamber
