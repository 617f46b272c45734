// Starts the faults of a plan at their times or on their events, each in its own thread, and resolves their targets.
#pragma once

#include <atomic>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <thread>
#include <vector>

#include "harness/base/random.h"
#include "harness/history/recorder.h"
#include "scenarios/runner/fault_injection.h"
#include "scenarios/runner/nodes/attendant.h"
#include "scenarios/runner/role_watch.h"
#include "scenarios/runner/runner.h"
#include "scenarios/runner/steps/step_sequence.h"

namespace chamber {

// What the fault with this index draws from, first of all its target.
[[nodiscard]] Random fault_random(const language::Plan& plan, std::size_t index);

class FaultSchedule {
 public:
  // Times count from `begin`. Stopping ends every fault at once; undoing is never skipped. A failed entry of
  // `steps` calls `end_run`, which must make request.stop true.
  FaultSchedule(const RunRequest& request, Recorder& recorder, RoleWatch& roles, Instant begin, Duration healing_time,
                Steps* steps = nullptr, std::function<void()> end_run = nullptr);
  // Waits for the last to be undone and its nodes to do their work again. kHarness names what could not be undone.
  Result<std::vector<FaultOutcome>> finish();
  // The nodes that did not recover from a fault. After finish().
  [[nodiscard]] std::set<std::string> given_up() const { return states_.given_up(); }
  // What is on now, for people. Any thread.
  [[nodiscard]] std::vector<std::string> under_way() const;
  // How long the scenario's clock has stood still so far (FaultSpec::stops_clock, or for the guard). Any thread.
  [[nodiscard]] Duration postponed() const;
  // How much longer than the plan's duration the load must last. While steps run it is far ahead. Any thread.
  [[nodiscard]] Duration load_extension() const;
  // The same as an estimate, for people. Any thread.
  [[nodiscard]] Duration expected_extension() const;
  // When the latest fault has had its time to recover. None without a fault. Any thread.
  [[nodiscard]] std::optional<Instant> recovery_deadline() const;
  // The name of the failed step at which the run was ended. Empty if it was not.
  [[nodiscard]] std::string ended_at_step() const { return sequence_.ended_at(); }

 private:
  // A fault that is being carried out, or was.
  struct Running {
    std::size_t index = 0;
    std::atomic<bool> ended = false;
    std::jthread thread;
  };
  // Whom it hurts, and with what is drawn after them.
  struct Chosen {
    std::vector<std::string> nodes;
    Random random;
  };

  using Admitted = std::map<std::size_t, Result<Chosen>>;  // by index

  void start_each();
  void start_steps();
  Result<void> recover(const std::string& node, const std::stop_token& cancelled) const;
  void note_end(std::size_t index, bool has_worked);
  // A time of this fault, which may start later than its estimate.
  [[nodiscard]] Instant time_for(const language::FaultEntry& entry, Duration since_begin) const;
  void starts_at(std::size_t index, Instant start);
  // Asks the guard about the first of these faults, and about those that soon follow it on other components.
  void admit_ahead(std::span<const std::size_t> coming, Admitted& admitted);
  Result<Chosen> admit(const language::FaultEntry& entry, Result<Chosen> chosen, Instant latest) const;
  // When the scenario's clock shows this time, unless it is stopped before.
  [[nodiscard]] Instant time_of(Duration since_begin) const { return begin_ + postponed() + since_begin; }
  void stop_clock_for(const std::function<void()>& work);
  // For the fault's own thread. A fault with `when` listens from this call on.
  std::function<Result<void>()> work_for(std::size_t index);
  Result<void> await_event(std::size_t index, EventListener& listener);
  std::vector<ActionRequest> candidates(std::size_t index);
  Result<void> carry_out(const language::FaultEntry& entry, std::size_t index, const FaultCue& cue = {});
  Result<void> inject(std::size_t index, Result<Chosen> admitted, const InjectionContext& context,
                      const FaultCue& cue = {});
  // After this a fault that has to wait is not worth starting.
  [[nodiscard]] Instant latest_start(const language::FaultEntry& entry) const;
  // Resolved anew at each call, with the same draws.
  Result<Chosen> resolve(const language::FaultEntry& entry, std::size_t index,
                         const std::vector<std::string>& event_nodes);
  // Waits until the nodes can take the fault, and enters it in their states.
  Result<Chosen> choose(const language::FaultEntry& entry, std::size_t index, const FaultCue& cue = {});
  // After each fault, since the last one on a node recovers it for the earlier ones too.
  void post_recoveries(const language::FaultEntry& ended);
  void tell(const std::string& text);
  void show(const std::string& subject, bool is_on);

  const RunRequest& request_;
  Recorder& recorder_;
  RoleWatch& roles_;
  Instant begin_;
  Duration healing_time_;
  StepSequence sequence_;
  RunAttendant attendant_;  // it outlives the recoveries
  NodeStates states_;
  InjectionContext context_;
  mutable std::mutex mutex_;
  std::vector<std::string> under_way_;
  std::map<std::string, std::vector<std::string>> recovering_;  // the nodes of removed faults, by `as`
  mutable std::mutex clock_mutex_;
  Duration postponed_{};
  std::optional<Instant> stopped_since_;
  std::vector<Duration> late_;  // by index, under the clock's mutex as the next two
  Duration latest_late_{};
  std::optional<Instant> last_removal_;
  std::vector<FaultOutcome> outcomes_;
  std::vector<Result<void>> ends_;
  std::list<Running> running_;
  std::jthread starter_;  // after what they use
  std::jthread step_starter_;
};

}  // namespace chamber
